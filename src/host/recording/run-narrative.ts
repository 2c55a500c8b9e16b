/** Builds the narrative summary of a finished run. */
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { historyOf, type HistoryOperation } from '../../core/trace/history.ts'
import { summarizeRun, type RunNarrative } from '../../core/narrative/run-summary.ts'
import { summaryEvents } from '../../core/narrative/summary-events.ts'
import type { CheckedRun, RunRecord } from './recorded-run.ts'

/** The summary of a headless run. */
export function narrativeOfRun({ record, summaryEvents: events, history }: CheckedRun): RunNarrative {
  return summarize(record, events, () => history)
}

/**
 * Summarizes a finished run. `majorEvents` must include the trace's `story` lane (cluster-level events), and
 * `operations` its `operations` lane.
 */
export function narrativeOfRecord(
  record: RunRecord,
  majorEvents: Iterable<TraceEvent>,
  operations: Iterable<TraceEvent>,
): RunNarrative {
  let history: readonly HistoryOperation[] | undefined
  return summarize(record, majorEvents, () => (history ??= historyOf(operations)))
}

function summarize(
  { experiment, measures, verdicts, durationUs: endUs }: RunRecord,
  events: Iterable<TraceEvent>,
  history: () => readonly HistoryOperation[],
): RunNarrative {
  const majorEvents = summaryEvents(protocolInfoOf(experiment), events)
  return summarizeRun({ experiment, narratedEvents: majorEvents, endUs, measures, verdicts, history })
}
