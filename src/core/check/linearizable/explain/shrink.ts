import type { CheckBudget } from '../../check-budget.ts'
import type { Decision } from '../decide/decision.ts'
import { BackgroundOperations, isMutation, sortByDistance } from '../register/background-operations.ts'
import { decide, type SequentialObject } from '../sequential-object.ts'
import type { TimedOperation } from '../timed-operation.ts'

/** A contradictory set of operations on one key. */
export interface ConflictCore {
  /** Operations that are contradictory regardless of all others, in call order. */
  readonly operations: readonly TimedOperation[]
  /** True if relaxing any one operation would remove the contradiction. False if a limit was reached first. */
  readonly isMinimal: boolean
  /**
   * If set, the contradiction holds for any history before this time (-Infinity means the initial value) and any subset
   * of the other operations since then. If omitted, the contradiction holds for any outcome and timing of all other
   * operations.
   */
  readonly since?: number
}

/** The step limits for one shrinking attempt, and for all attempts together. */
const stepsPerAttempt = 100_000
const stepsTotal = 1_000_000

/**
 * Returns a minimal contradictory set of operations, found by delta debugging (Zeller and Hildebrandt 2002). A removed
 * operation is relaxed, so that it may have happened at any time, once, or never. The rest is therefore contradictory
 * by itself, and no read in it is wrong only because its write was removed.
 */
export function shrink(
  object: SequentialObject,
  operations: readonly TimedOperation[],
  { core, blocked, needsWholeHistory }: Decision & { answer: 'illegal' },
  budget: CheckBudget,
): ConflictCore {
  if (needsWholeHistory === true && core !== null) return { operations: core, isMinimal: false }
  const shrinkBudget = budget.child(stepsTotal)
  const background = new BackgroundOperations(operations, object.kind)
  const decideSubset = (subset: readonly TimedOperation[]): Decision['answer'] => {
    if (shrinkBudget.stopped !== null) return 'unknown'
    const trial = [...subset, ...background.relevantTo(subset)]
    // Charge for the setup too, in case the attempt ends at once.
    shrinkBudget.spend(trial.length >> 3)
    return decide(object, trial, shrinkBudget.child(stepsPerAttempt)).answer
  }
  return minimize(initialCandidates(core, blocked, operations, decideSubset), decideSubset)
}

/** Minimizes a contradictory set by removing large chunks first, then single operations until none can be removed. */
export function minimize(
  contradictory: readonly TimedOperation[],
  decideSubset: (subset: readonly TimedOperation[]) => Decision['answer'],
): ConflictCore {
  // Reads are removed first: an acknowledged write makes a clearer counterexample where either would do.
  let subset = [...contradictory].sort((a, b) => Number(isMutation(a)) - Number(isMutation(b)))
  for (let size = Math.ceil(subset.length / 2); size > 1; size = Math.ceil(size / 2)) {
    subset = removeChunks(subset, size, (candidate) => decideSubset(candidate) === 'illegal')
  }
  let isMinimal = true
  for (let previousLength = -1; previousLength !== subset.length;) {
    previousLength = subset.length
    isMinimal = true
    subset = removeChunks(subset, 1, (candidate) => {
      const result = decideSubset(candidate)
      if (result === 'unknown') isMinimal = false
      return result === 'illegal'
    })
  }
  return { operations: subset.sort((a, b) => a.call - b.call || a.index - b.index), isMinimal }
}

/**
 * Returns the set to start shrinking from: the core that the algorithm found; else a small contradictory set of
 * operations near the blocked one; else all operations.
 */
function initialCandidates(
  core: readonly TimedOperation[] | null,
  blocked: TimedOperation | null,
  operations: readonly TimedOperation[],
  decideSubset: (subset: readonly TimedOperation[]) => Decision['answer'],
): readonly TimedOperation[] {
  if (core !== null) return decideSubset(core) === 'ok' ? operations : core
  if (blocked === null) return operations
  const nearest = sortByDistance(blocked, operations)
  for (let count = 4; count < nearest.length; count *= 2) {
    if (decideSubset(nearest.slice(0, count)) === 'illegal') return nearest.slice(0, count)
  }
  return operations
}

/** Makes one pass over the list and drops every chunk of `size` items without which the rest still fails. */
function removeChunks<T>(list: readonly T[], size: number, stillFails: (rest: readonly T[]) => boolean): T[] {
  let subset = [...list]
  for (let offset = 0; offset < subset.length;) {
    const rest = [...subset.slice(0, offset), ...subset.slice(offset + size)]
    if (rest.length > 0 && stillFails(rest)) subset = rest
    else offset += size
  }
  return subset
}
