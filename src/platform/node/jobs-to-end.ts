/** Chooses the jobs that give way when the memory budget is exceeded. */

export interface JobUse {
  readonly sizeMb: number
  /** Ending an `idle` job loses nothing, a `repeatable` one only time, and a `unique` one its result. */
  readonly kind: 'idle' | 'repeatable' | 'unique'
}

/**
 * Idle jobs go first. Then repeatable ones are postponed, the smallest first, because it has done the least work. The
 * last of them is never postponed, so that their queue advances. If that is not enough, the largest jobs fail.
 */
export function jobsToEnd<Job extends JobUse>(
  jobs: readonly Job[],
  availableMb: number,
): { readonly job: Job; readonly isPostponed: boolean }[] {
  const largestFirst = [...jobs].sort((a, b) => b.sizeMb - a.sizeMb)
  const ofKind = (kind: JobUse['kind']): Job[] => largestFirst.filter((job) => job.kind === kind)
  const postponable = [...ofKind('idle'), ...ofKind('repeatable').slice(1).reverse()]
  let usedMb = jobs.reduce((sum, { sizeMb }) => sum + sizeMb, 0)
  const ended = []
  for (const job of new Set([...postponable, ...largestFirst])) {
    if (usedMb <= availableMb) break
    usedMb -= job.sizeMb
    ended.push({ job, isPostponed: postponable.includes(job) })
  }
  return ended
}
