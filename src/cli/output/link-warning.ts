import { isDeepStrictEqual } from 'node:util'
import type { Language } from '../../core/text/language.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import type { RunRecord } from '../../host/recording/recorded-run.ts'
import { linkedFingerprint } from '../../host/experiments/experiment-link.ts'
import { resolveExperiment } from '../run/experiment-source.ts'
import { warn } from './notice.ts'
import type { Terminal } from './terminal.ts'

/** Warns if the unchanged experiment of a link produced a different run from the one that was shared. */
export async function warnOfDifferentRun(
  { source, language }: { readonly source: string; readonly language: Language },
  { experiment, fingerprint }: RunRecord,
  terminal: Terminal,
): Promise<void> {
  const shared = linkedFingerprint(source)
  if (shared === null || fingerprint.startsWith(shared)) return
  if (!isDeepStrictEqual(experiment, await resolveExperiment(source, [], {}))) return
  const warning = textFor('version.linkFingerprintDiffers', { shared, fingerprint })
  warn(terminal, warning, language)
}
