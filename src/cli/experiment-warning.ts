import { existsSync } from 'node:fs'
import type { Language } from '../core/model/sentence.ts'
import { speak } from '../core/words/speak.ts'
import { clockFaultWarning } from '../host/shipped/experiment-text.ts'
import type { Experiment } from './experiment-source.ts'
import type { Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

/** Warns if an experiment file meant something else in an earlier release. Presets and links are unambiguous. */
export function warnOfChangedMeaning(
  { source, language }: { readonly source: string; readonly language: Language },
  experiment: Experiment,
  terminal: Terminal,
): void {
  const warning = existsSync(source) ? clockFaultWarning(experiment) : null
  if (warning !== null) terminal.tell(`faultline: ${visibleLine(`${source}: ${speak(warning, language)}`)}\n`)
}
