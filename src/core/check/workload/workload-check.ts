import type { Json } from '../../base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../history/recorded-history.ts'
import { toRecordedHistory } from '../../history/recorded-operation.ts'
import { checkInfoOf } from '../../model/results/check-table.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import { limitReached } from '../limit-messages.ts'
import { anomalyLocator, type LocateAnomalies } from '../anomaly-places.ts'
import { FaultPeriods } from '../fault-periods.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { HistoryCheck } from '../history/history-check.ts'
import { validateHistory } from '../linearizable/validate-history.ts'
import { ProcessTies, withTieReason, type Retimed } from '../process-ties.ts'
import { timeText } from '../time-text.ts'
import type { CheckResult } from '../finding-collector.ts'
import { undecided, type Undecided } from '../../model/results/finding.ts'

/** The input of a workload checker. An operation of unknown outcome returns at Infinity, whatever was recorded. */
export interface WorkloadInput {
  /** The operations in call order. */
  readonly operations: readonly RecordedOperation[]
  readonly initial: Json
  /** Formats a time of this history for a message. */
  readonly formatTime: (time: number) => string
  /**
   * Converts a time back to the recorded one, for durations. The operations' times may have been refined to order a
   * process's ties.
   */
  readonly toRecordedTime: (time: number) => number
  /** Whether a read may count as final: it is marked so, or it is a run's and no fault was in force. */
  readonly isSettled: (read: RecordedOperation) => boolean
  readonly locate: LocateAnomalies
  readonly budget: CheckBudget
}

/** Returns the result, or null if the budget ran out. */
export type WorkloadChecker = (input: WorkloadInput) => CheckResult | null

/**
 * Adapts a workload checker to any history. `needsTimes`: it depends on real-time order. If a history records none,
 * all operations count as concurrent, so a violation is still definite but any other result is unknown.
 */
export function workloadCheck(check: string, needsTimes: boolean, checker: WorkloadChecker): HistoryCheck {
  return ({ history, budget }) => {
    const isTimed = history.order === 'realtime'
    const verdict =
      isTimed && needsTimes
        ? checkWithTies(check, checker, history, budget)
        : runChecker(check, checker, needsTimes ? withoutTimes(history) : history, budget)
    if (isTimed || !needsTimes || verdict.answer !== 'ok') return verdict
    return { ...verdict, ...undecided('no-real-time', 'check.assumption.no-order') }
  }
}

/** Runs a workload checker on a Faultline run. The witness also lists the events of its operations. */
export function checkRunHistory(
  check: string,
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  checker: WorkloadChecker,
): Verdict {
  const problem = validateHistory(history)
  if (problem !== null) return { check, ...unknownResult(problem) }
  return withEvents(checkWithTies(check, checker, toRecordedHistory(history), budget), history)
}

/** Adds to the witness the trace events at which its operations began and ended. */
export function withEvents(verdict: Verdict, history: readonly HistoryOperation[]): Verdict {
  const chosen = new Set(verdict.witness.operations)
  const events = history.flatMap((op) =>
    chosen.has(op.index) ? op.events.filter((seq) => seq !== null) : [],
  )
  return { ...verdict, witness: { ...verdict.witness, events: events.sort((a, b) => a - b) } }
}

/** Runs the checker, and runs it again with refined times if a process returns and calls at the same recorded time. */
function checkWithTies(
  check: string,
  checker: WorkloadChecker,
  history: RecordedHistory,
  budget: CheckBudget,
): Verdict {
  let verdict = runChecker(check, checker, history, budget)
  const ties =
    verdict.answer === 'illegal' ? null : ProcessTies.of(history.operations, ({ process }) => process)
  if (ties === null || budget.stopped !== null) return verdict
  const checkRetimed = ({ operations, toRecordedTime }: Retimed<RecordedOperation>): Verdict =>
    runChecker(check, checker, history, budget, { operations, toRecordedTime })
  const isStrongerOk = !ties.isExact && checkRetimed(ties.stronger()).answer === 'ok'
  if (isStrongerOk && verdict.answer === 'ok') return verdict
  for (const timing of ties.weaker()) {
    const refinedVerdict = checkRetimed(timing)
    if (refinedVerdict.answer === 'illegal') return withTieReason(refinedVerdict)
    if (budget.stopped !== null) return refinedVerdict
    if (verdict.answer === 'unknown') verdict = refinedVerdict
  }
  const isUndecided =
    checkInfoOf(check).searchesOrder === true && !ties.isExact && !isStrongerOk && verdict.answer === 'ok'
  return isUndecided
    ? { check, ...unknownResult(undecided('inconclusive', 'check.process-order.undecided')) }
    : verdict
}

function runChecker(
  check: string,
  checker: WorkloadChecker,
  history: RecordedHistory,
  budget: CheckBudget,
  retimed: Retimed<RecordedOperation> = { operations: history.operations, toRecordedTime: (time) => time },
): Verdict {
  const { initial, clock } = history
  const { operations, toRecordedTime: recorded } = retimed
  const periods = new FaultPeriods(history)
  const input = {
    operations: operations.map((op) => (op.outcome === 'info' ? { ...op, return: Infinity } : op)),
    initial,
    formatTime: (time: number) => timeText(recorded(time), clock),
    toRecordedTime: recorded,
    isSettled: ({ isFinal, call }: RecordedOperation) =>
      isFinal ?? (history.hasFinalReads === true && !periods.isFaulty(recorded(call))),
    locate: history.order === 'realtime' ? anomalyLocator(history) : () => [],
    budget,
  }
  const result = budget.spend(Math.ceil(operations.length / 100)) ? checker(input) : null
  return { check, ...(result ?? unknownResult(limitReached(budget))) }
}

function withoutTimes(history: RecordedHistory): RecordedHistory {
  const operations = history.operations.map((op) => ({ ...op, call: -Infinity, return: Infinity }))
  return { ...history, operations }
}

/** Returns an `unknown` result with its reason. */
export function unknownResult(reason: Undecided): CheckResult {
  return { ...reason, witness: noWitness }
}
