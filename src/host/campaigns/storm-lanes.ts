/** Runs the seeds of built-in protocols on worker threads, in the loop that tests users' protocols too. */
import { coreCount } from '#platform/threads.ts'
import { outcomesInOrder } from '../../core/campaign/seed-lanes.ts'
import type { StormSeed, StormSeedOutcome } from '../../core/campaign/storm-seed.ts'
import { throwIfAborted } from '../../platform/event-loop.ts'
import { startWorker, type CampaignWorker, type PoolOptions } from './worker-pool.ts'

export interface StormSeeds extends Omit<StormSeed, 'seed'> {
  readonly firstSeed: number
  /** Asked again after every outcome, so the range may grow. */
  readonly lastSeed: () => number
  readonly keepGoing: boolean
}

/** Yields the outcomes in seed order. */
export type StormOutcomes = (seeds: StormSeeds) => AsyncIterable<StormSeedOutcome>

/** The threads start on demand, and end with `use`. */
export async function withStormLanes<T>(
  { signal, workers = coreCount }: PoolOptions,
  use: (outcomesOf: StormOutcomes) => Promise<T>,
): Promise<T> {
  const threads = new Map<number, CampaignWorker>()
  const lanes = Array.from({ length: workers }, (_, lane) => async (seed: StormSeed) => {
    throwIfAborted(signal)
    return threads.getOrInsertComputed(lane, () => startWorker(signal)).call('storm', seed)
  })
  try {
    return await use(({ firstSeed, lastSeed, keepGoing, ...work }) =>
      outcomesInOrder(lanes, {
        firstSeed,
        lastSeed,
        keepGoing,
        auditedSeed: null,
        experimentOf: (seed) => ({ ...work, seed }),
      }),
    )
  } finally {
    await Promise.all([...threads.values()].map(({ terminate }) => terminate()))
  }
}
