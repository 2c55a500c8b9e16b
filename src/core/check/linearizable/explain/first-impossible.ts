import type { CheckBudget } from '../../check-budget.ts'
import { decide, type SequentialObject } from '../sequential-object.ts'
import { prefixAt, type TimedOperation } from '../timed-operation.ts'

/** The point at which a history stops being linearizable. */
export interface FirstImpossible {
  /** The first operation whose return no order explains; null if the budget ran out. */
  readonly blocked: TimedOperation | null
  /** An order that explains every earlier return, including the pending operations that it needs; null if unknown. */
  readonly order: readonly TimedOperation[] | null
  /** The history as known at that return: operations that returned later are pending. */
  readonly prefix: readonly TimedOperation[]
}

/**
 * Finds the first return that no order can explain, given that one exists. Operations that return later count as
 * pending, so linearizability is prefix-closed and binary search applies. `hint` is the most likely operation.
 * `operations` are in call order.
 */
export function findFirstImpossible(
  object: SequentialObject,
  operations: readonly TimedOperation[],
  hint: TimedOperation | null,
  budget: CheckBudget,
): FirstImpossible {
  const returned = operations.filter((op) => op.certain)
  returned.sort((a, b) => a.return - b.return || a.index - b.index)
  const rankOf = new Map(returned.map((op, rank) => [op, rank]))
  const prefixOf = (count: number): TimedOperation[] =>
    prefixAt(operations, returned[count - 1]!.return, (op) => rankOf.get(op)! < count)
  // Invariant: the first `good` returns can be explained, the first `bad` cannot.
  let good = 0
  let bad = returned.length
  let order: readonly TimedOperation[] | null = []
  const guess = hint === null ? 0 : (rankOf.get(hint) ?? 0)
  const guesses = [guess, guess + 1]
  while (bad - good > 1) {
    const count = guesses.shift() ?? (good + bad) >> 1
    if (count <= good || count >= bad) continue
    const decision = decide(object, prefixOf(count), budget.child(stepsPerGuess))
    if (decision.answer === 'unknown') return { blocked: null, order: null, prefix: prefixOf(bad) }
    if (decision.answer === 'illegal') bad = count
    else {
      good = count
      order = decision.order ?? null
    }
  }
  const byIndex = new Map(operations.map((op) => [op.index, op]))
  return {
    blocked: returned[bad - 1]!,
    order: order?.flatMap((op) => byIndex.get(op.index) ?? []) ?? null,
    prefix: prefixOf(bad),
  }
}

/** The step limit for each prefix. A linearizable prefix is normally decided quickly. */
const stepsPerGuess = 500_000
