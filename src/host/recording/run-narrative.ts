/** Builds the narrative summary of a finished run. */
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { historyOf, type HistoryOperation } from '../../core/trace/history.ts'
import { summarizeRun, type RunNarrative } from '../../core/narrative/run-summary.ts'
import { summaryEvents } from '../../core/narrative/summary-events.ts'
import { periodsOf, type RunPeriod } from '../../core/report/periods/run-periods.ts'
import type { CheckedRun, RunRecord } from './recorded-run.ts'
import type { RunFile } from './run-file.ts'

export type NarratedRecord = Omit<CheckedRun, 'eventCount'>

/** A longer history would take too much memory for as long as its file is open. */
const keptOperationsMax = 50_000

export function historyOfFile({ derived, operationEvents }: RunFile): readonly HistoryOperation[] {
  const history = derived?.history ?? historyOf(operationEvents)
  if (derived !== undefined && history.length <= keptOperationsMax) derived.history = history
  return history
}

export function checkedRunOf(file: RunFile): NarratedRecord {
  const { record, majorEvents } = file
  return {
    record,
    summaryEvents: summaryEvents(protocolInfoOf(record.experiment), majorEvents),
    history: historyOfFile(file),
  }
}

export function periodsOfRun({ record, summaryEvents: events, history }: NarratedRecord): RunPeriod[] {
  return periodsOf({ ...record, events, history })
}

/** The summary of a headless run. */
export function narrativeOfRun({ record, summaryEvents: events, history }: NarratedRecord): RunNarrative {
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
  { experiment, measures, verdicts, moveRows, durationUs: endUs }: RunRecord,
  events: Iterable<TraceEvent>,
  history: () => readonly HistoryOperation[],
): RunNarrative {
  const majorEvents = summaryEvents(protocolInfoOf(experiment), events)
  return summarizeRun({
    experiment,
    narratedEvents: majorEvents,
    moveRows,
    endUs,
    measures,
    verdicts,
    history,
  })
}
