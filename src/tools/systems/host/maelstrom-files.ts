/** The text files that Maelstrom writes for a test. */
import { maelstromSettings } from '../../../core/model/external/maelstrom-settings.ts'
import { maelstromHistory } from '../core/report/maelstrom-history.ts'
import { resultsEdn } from '../core/report/maelstrom-results.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import type { CheckedRun } from '../../../host/recording/recorded-run.ts'

export { isHistoryEvent } from '../core/report/maelstrom-history.ts'

/** Returns the content of each file in chunks, by file name. `events` are those that pass `isHistoryEvent`. */
export function maelstromFiles(
  { record, history }: CheckedRun,
  events: readonly TraceEvent[],
): {
  readonly [name: string]: Iterable<string>
} {
  return {
    'results.edn': [resultsEdn(record, history)],
    'history.edn': maelstromHistory(maelstromSettings(record.experiment)!.workload, history, events),
  }
}
