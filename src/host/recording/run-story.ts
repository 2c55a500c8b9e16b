import { cardOf } from '../../core/protocol/card-of.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { historyOf } from '../../core/trace/history.ts'
import { storyOf, type Story } from '../../core/narrative/story.ts'
import { summaryEvents } from '../../core/narrative/summary-events.ts'
import type { RecordedRun, RunRecord } from './recorded-run.ts'

/** The summary of a run whose trace is in memory. */
export function storyOfRun(run: RecordedRun): Story {
  return storyOfRecord(run, run.events, run.events)
}

/** The summary of a finished run. `story` and `operations` contain at least those lanes of its trace. */
export function storyOfRecord(
  { experiment, measures, verdicts, durationUs: endUs }: RunRecord,
  story: Iterable<TraceEvent>,
  operations: Iterable<TraceEvent>,
): Story {
  return storyOf({
    experiment,
    story: summaryEvents(cardOf(experiment), story),
    endUs,
    measures,
    verdicts,
    history: () => historyOf(operations),
  })
}
