import type { CheckBudget } from '../../check-budget.ts'
import type { Decision } from '../decide/decision.ts'
import { shrinkRegister } from '../register/shrink-register.ts'
import { decide, type SequentialObject } from '../sequential-object.ts'
import { prefixAt, type TimedOperation } from '../timed-operation.ts'
import { findFirstImpossible, type FirstImpossible } from './first-impossible.ts'
import { shrink, type ConflictCore } from './shrink.ts'

/** The counterexample for one key: a small contradictory set of operations, and the longest linearizable prefix. */
export interface KeyCounterexample extends ConflictCore {
  readonly blocked: TimedOperation | null
  readonly order: readonly TimedOperation[] | null
}

/**
 * Finds a counterexample. With distinct values, a few operations contradict each other regardless of all others.
 * With repeated values, a stale value may come from many writes, so only the window before the first impossible
 * return gives a short explanation. If the history has several violations, the first is reported.
 */
export function findCounterexample(
  object: SequentialObject,
  operations: readonly TimedOperation[],
  decision: Decision & { answer: 'illegal' },
  budget: CheckBudget,
): KeyCounterexample {
  if (object.kind === 'register' && decision.core === null) {
    const found = decision.mayFailEarlier
      ? { prefix: prefixAt(operations, decision.blocked!.return), blocked: null, order: null }
      : findFirstImpossible(object, operations, decision.blocked, budget)
    const core = shrinkRegister(found.prefix, object.initial, budget)
    if (core !== null) return { ...core, blocked: found.blocked, order: found.order }
  }
  const core = shrink(object, operations, decision, budget)
  // The core's last operation is often the first impossible return, so it is tried first.
  const found = findFirstImpossible(
    object,
    operations,
    decision.blocked ?? lastReturned(core.operations),
    budget,
  )
  const earliestCore = core.operations.includes(found.blocked!)
    ? core
    : shrinkPrefix(object, operations, found, budget)
  return { ...(earliestCore ?? core), blocked: found.blocked, order: found.order }
}

/**
 * Returns a contradictory set that contains the first impossible return, drawn from the history up to that return, or
 * null.
 */
function shrinkPrefix(
  object: SequentialObject,
  operations: readonly TimedOperation[],
  { blocked, prefix }: FirstImpossible,
  budget: CheckBudget,
): ConflictCore | null {
  if (blocked === null) return null
  const decision = decide(object, prefix, budget.child(prefixStepsMax))
  if (decision.answer !== 'illegal') return null
  const prefixCore = shrink(object, prefix, decision, budget)
  // Operations that were still pending then are reported with their final outcome, which may allow a smaller set.
  const byIndex = new Map(operations.map((op) => [op.index, op]))
  const core = prefixCore.operations.map((op) => byIndex.get(op.index)!)
  const isUnchanged = core.every((op) => prefixCore.operations.includes(op))
  const finalCore = isUnchanged
    ? prefixCore
    : shrink(object, operations, { answer: 'illegal', core, blocked }, budget)
  return finalCore.operations.includes(blocked) ? finalCore : null
}

const prefixStepsMax = 500_000

/** Returns the operation of a counterexample that returned last. */
export function lastReturned(operations: readonly TimedOperation[]): TimedOperation {
  return operations.reduce((a, b) => (b.certain && b.return > a.return ? b : a))
}
