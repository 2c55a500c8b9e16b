import { existsSync } from 'node:fs'
import type { GridAxis } from '../../contract/campaign.ts'
import type { Language } from '../../core/text/language.ts'
import { problemAt } from '../../core/text/catalogue-text.ts'
import { clockFaultWarning, ineffectiveSettings } from '../../host/experiments/experiment-text.ts'
import type { Experiment } from '../run/experiment-source.ts'
import { warn } from './notice.ts'
import type { Terminal } from './terminal.ts'

/** Warns if an experiment file meant something else in an earlier release. Presets and links are unambiguous. */
export function warnOfAmbiguousFile(
  { source, language }: { readonly source: string; readonly language: Language },
  experiment: Experiment,
  terminal: Terminal,
): void {
  if (!existsSync(source) || source.toLowerCase().endsWith('.faultline')) return
  const warning = clockFaultWarning(experiment)
  if (warning !== null) warn(terminal, problemAt(source, warning), language)
}

/** Warns of settings without effect. `axes` are those of `--set` or `--grid`. */
export function warnOfIneffectiveSettings(
  experiment: Experiment,
  axes: readonly GridAxis[],
  language: Language,
  terminal: Terminal,
): void {
  const paths = axes.map(({ path }) => path)
  const varied = axes.filter(({ values }) => values.length > 1).map(({ path }) => path)
  for (const warning of ineffectiveSettings(experiment, paths, varied)) warn(terminal, warning, language)
}
