/** The text files that Maelstrom writes for a test. */
import { renderEdn } from '../../core/report/edn.ts'
import { resultsEdn } from '../../core/report/maelstrom-results.ts'
import type { CheckedRun } from '../recording/recorded-run.ts'

/** By name, each in pieces. */
export function maelstromFiles({ record, history }: CheckedRun): {
  readonly [name: string]: Iterable<string>
} {
  return {
    'results.edn': [resultsEdn(record, history)],
    'history.edn': renderEdn(history, record.experiment.workload.kind === 'kv'),
  }
}
