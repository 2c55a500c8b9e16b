/** After a run with a stale read, finds the write that the read has missed, and why. The result is stored with the measures. */
import { nodeModelsOf } from '../../core/experiment/consistency-options.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { RunAssessment } from '../../core/experiment/run-checker.ts'
import { MissedWriteFollower } from '../../core/measure/missed-write/follow.ts'
import { wrongReadOf } from '../../core/measure/missed-write/identify.ts'
import type { MissedWrite } from '../../core/model/results/missed-write.ts'
import { dataAnswer } from '../../core/narrative/result/data-answer.ts'
import { contradictionOf, violatedChecks } from '../../core/narrative/summary-violations.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { HistoryFold, type HistoryOperation } from '../../core/trace/history.ts'
import { profiledEventsMax } from './run-waits.ts'

/**
 * Takes the check that the result blames for wrong or lost data, and finds in its counterexample a read and the write that
 * it missed. Null if there is no such pair, or if it lies beyond the first `profiledEventsMax` events. The trace is not
 * read if the data was safe.
 */
export function missedWriteOf(
  run: RunAssessment & { readonly experiment: Experiment },
  trace: Iterable<TraceEvent>,
): MissedWrite | null {
  const { state, checks } = dataAnswer({ ...run, narratedEvents: [] })
  if (state !== 'wrong' && state !== 'lost') return null
  // The models tell from the trace which writes each node has.
  const models = nodeModelsOf(run.experiment)
  if (models === null) return null
  const [blamedCheck] = checks
  const violations = violatedChecks(protocolInfoOf(run.experiment), run.verdicts)
  const verdict = violations.find((violation) => violation.verdict.check === blamedCheck)?.verdict
  // The witness gives the counterexample as indexes into the history.
  if (verdict === undefined || verdict.witness.operations.length === 0) return null
  const start = traceUpTo(verdict.witness.operations, trace)
  if (start === null) return null
  const counterexample = verdict.witness.operations.map((index) => start.history[index]!)
  // `seen` is the operation with the wrong answer, and `before` the earlier one that it contradicts.
  const { seen, before } = contradictionOf(verdict, violations, counterexample)
  const wrongRead = seen && before && wrongReadOf(seen, before, start.history)
  if (wrongRead === null) return null
  const follower = new MissedWriteFollower(wrongRead, models)
  for (const event of start.events) follower.observe(event)
  return follower.missedWrite
}

interface TraceStart {
  readonly events: readonly TraceEvent[]
  readonly history: readonly HistoryOperation[]
}

/** Reads the trace until the operations at those indexes have ended, or it has. Null if one has not even begun by then. */
function traceUpTo(operations: readonly number[], trace: Iterable<TraceEvent>): TraceStart | null {
  const events: TraceEvent[] = []
  const fold = new HistoryFold()
  const { history } = fold
  function hasEnded(index: number): boolean {
    const [_invocationSeq, completionSeq = null] = history[index]?.events ?? []
    return completionSeq !== null
  }
  for (const event of trace) {
    events.push(event)
    fold.observe(event)
    if (event.seq >= profiledEventsMax) break
    if (event.kind === 'completed' && operations.every(hasEnded)) break
  }
  return operations.every((index) => index < history.length) ? { events, history } : null
}
