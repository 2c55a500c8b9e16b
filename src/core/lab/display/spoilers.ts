/** Keeps a lab's presentation from revealing its answers. */
import { hashOf } from '../../base/hash.ts'
import { isPrediction, type AttemptsByStep } from '../grading/answers.ts'
import type { Lab } from '../lab.ts'
import { gradedAttemptsMax } from '../checks/observation.ts'
import { isScored } from '../grading/score.ts'

/** The options in a pseudorandom order that depends only on the seed and their ids. */
export function shuffledOptions<T extends { readonly id: string }>(options: readonly T[], seed: string): T[] {
  // A single round leaves the hashes of similar ids correlated.
  const rank = ({ id }: T): string => hashOf(hashOf(`${id} ${seed}`))
  return [...options].sort((a, b) => (rank(a) < rank(b) ? -1 : 1))
}

/**
 * Returns the index of the first unanswered prediction or estimate, because later steps could reveal its answer. If all
 * are answered, returns the index of the last step.
 */
export function lastReadableStep(
  { steps }: Pick<Lab, 'steps'>,
  { passed }: { readonly passed: readonly string[] },
): number {
  const index = steps.findIndex((step) => isPrediction(step) && !passed.includes(step.id))
  return index === -1 ? steps.length - 1 : index
}

/**
 * The numbers of the steps before `index` that still need an answer, a run or a test. A run, a test or a play need not pass, so
 * that a learner who is stuck can read the explanation. Nor need an observation, once it can earn no more points.
 */
export function pendingSteps(
  { steps }: Pick<Lab, 'steps'>,
  index: number,
  {
    passed,
    runs,
    programs = {},
    plays = {},
    attempts = {},
  }: {
    readonly passed: readonly string[]
    readonly runs: object
    readonly programs?: object
    readonly plays?: object
    readonly attempts?: AttemptsByStep
  },
): number[] {
  return steps.slice(0, index).flatMap((step, position) => {
    const { id } = step
    if (step.kind === 'observation' && (attempts[id]?.count ?? 0) >= gradedAttemptsMax) return []
    if (id in plays) return []
    const isDone = !isScored(step) || passed.includes(id) || id in runs || id in programs
    return isDone ? [] : [position + 1]
  })
}
