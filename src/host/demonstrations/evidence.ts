/**
 * Reads from a demonstration's recording what it has shown. A demonstration is a scripted run that does harm without one
 * of the protocol's rules, and none with it. The nodes' reasons for their decisions are not recorded, so the run is
 * replayed to get them.
 */
import { checkRun } from '../../core/experiment/run-checker.ts'
import { harmOf, type Demonstration, type Statement } from '../../core/lab/board/demonstration.ts'
import { statementsOf, type TimedReason } from '../../core/lab/board/step-statements.ts'
import type { Reason } from '../../core/model/display/guide.ts'
import { Commentary } from '../../core/protocol/_parts/commentary.ts'
import { Replayer } from '../../core/replay/replayer.ts'
import type { CatalogueText } from '../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { historyOf } from '../../core/trace/history.ts'
import { recordedSetup } from '../replay/replay-setup.ts'
import type { WrittenRun } from '../replay/replayed-run.ts'

export interface Evidence {
  /** The violation that the script expects without the rule; null if the run does not have it. */
  readonly harm: CatalogueText | null
  /** The decision with which a node prevents that harm; null if none has made it. */
  readonly reason: Reason | null
  /** The sentences that say how the step has ended. */
  readonly statements: readonly Statement[]
}

/** `step` is the one that has just run, from 1. */
export function evidenceOf(demonstration: Demonstration, step: number, run: WrittenRun): Evidence {
  const events = [...run.after(0)]
  const { verdicts } = checkRun(run.record.experiment, events, { isUnfinished: true })
  const reasons = reasonsIn(events, run)
  const history = historyOf(events)
  const { reason } = demonstration
  return {
    harm: harmOf(demonstration, verdicts, history),
    reason: reasons.findLast(({ node, id }) => node === reason?.node && id === reason.id) ?? null,
    statements: statementsOf(demonstration, step, { reasons, history }),
  }
}

function reasonsIn(events: readonly TraceEvent[], { record }: WrittenRun): TimedReason[] {
  const setup = recordedSetup(record)
  const commentary = new Commentary(setup.protocol)
  const replayer = new Replayer({ ...setup, protocol: commentary.protocol }, null)
  return events.flatMap((event) => {
    if (replayer.difference === null) replayer.observe(event)
    return commentary.takeReasons().map((reason) => ({ ...reason, timeUs: event.timeUs }))
  })
}
