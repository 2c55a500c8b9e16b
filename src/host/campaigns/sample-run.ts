import { runSeed } from '../../core/campaign/seed-runner.ts'
import type { SampleRun } from '../../core/comparison/sample-run.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { faultPeriods } from '../../core/narrative/fault-periods.ts'
import { resultOf } from '../../core/narrative/run-summary.ts'
import { summaryFilter } from '../../core/narrative/summary-events.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { loadCode } from '../../drivers/code/load-code.ts'

/** Runs a seed of a campaign again, for its chart. */
export async function sampleRun(schedule: Experiment): Promise<SampleRun> {
  await loadCode(schedule)
  const isInSummary = summaryFilter(protocolInfoOf(schedule))
  const narratedEvents: TraceEvent[] = []
  const { outcome, verdicts, measures, moveRows } = runSeed(schedule, {
    fingerprinted: false,
    onEvent(event) {
      if (isInSummary(event)) narratedEvents.push(event)
    },
  })
  const run = { experiment: outcome.experiment, verdicts, measures }
  const { data, why } = resultOf({
    ...run,
    moveRows,
    narratedEvents,
    endUs: run.experiment.durationSeconds * 1_000_000,
  })
  return {
    ...run,
    data,
    why,
    periods: faultPeriods({ experiment: run.experiment, faults: measures.faults, narratedEvents }),
  }
}
