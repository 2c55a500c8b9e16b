/** Checks seeds on several threads at once, with the results that one thread would give. */
import type { Audit, SeedOutcome, SeedWork } from './code-seed.ts'
import { endsTest } from './seed-runner.ts'

/** Checks one seed. It is not called again before its promise has settled. */
export type SeedCheck<Work = SeedWork, Outcome = SeedOutcome> = (work: Work, audit: Audit) => Promise<Outcome>

interface SeedSource<Work> {
  readonly firstSeed: number
  /** Asked again after every outcome, so the range may grow. */
  readonly lastSeed: () => number
  readonly experimentOf: (seed: number) => Work
  /** The seed that is audited even if it passes. */
  readonly auditedSeed: number | null
  /** The seeds below this one all go to the first check. */
  readonly parallelFrom?: number
  /** Whether to continue after the first failing seed. */
  readonly keepGoing: boolean
}

/**
 * Gives the next seed to whichever check is free, and yields the outcomes in seed order. Audits the
 * lowest failing seed. When the iteration ends, checks of higher seeds may still be running; their results are dropped.
 */
export async function* outcomesInOrder<Work, Outcome extends SeedOutcome>(
  checks: readonly SeedCheck<Work, Outcome>[],
  { firstSeed, lastSeed, experimentOf, auditedSeed, parallelFrom = firstSeed, keepGoing }: SeedSource<Work>,
): AsyncGenerator<Outcome> {
  const idle = [...checks]
  const started = new Map<number, Promise<Outcome>>()
  let nextSeed = firstSeed
  /** Seeds start in order, so a failure is always lower than the next seed. */
  let hasFailed = false
  let isOver = false

  async function run(check: SeedCheck<Work, Outcome>, seed: number): Promise<Outcome> {
    const audit = seed === auditedSeed ? 'always' : hasFailed ? 'never' : 'on failure'
    const outcome = await check(experimentOf(seed), audit)
    hasFailed ||= outcome.verdict === 'illegal'
    idle.unshift(check)
    startSeeds()
    return outcome
  }

  function startSeeds(): void {
    if (isOver || (hasFailed && !keepGoing)) return
    while (idle.length > 0 && nextSeed <= lastSeed()) {
      if (nextSeed <= parallelFrom && idle.length < checks.length) return
      const outcome = run(idle.shift()!, nextSeed)
      // An error is thrown when its seed's turn comes, or never.
      outcome.catch(() => undefined)
      started.set(nextSeed++, outcome)
    }
  }

  try {
    for (let seed = firstSeed; seed <= lastSeed(); seed++) {
      startSeeds()
      const outcome = await started.get(seed)!
      started.delete(seed)
      yield outcome
      if (endsTest(outcome) && !keepGoing) return
    }
  } finally {
    isOver = true
  }
}
