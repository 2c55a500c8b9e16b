/** A pool that distributes a campaign's seeds to workers on any machine, through a Redis queue. */
import { randomUUID } from 'node:crypto'
import { Queue, QueueEvents } from 'bullmq'
import type { CampaignBatch, CellSeed } from '../../../contract/campaign.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { batchResultGuard } from '../contract/batch-guard.ts'
import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { buildId, releaseVersion } from '../../../platform/node/shipped.ts'
import type { SeedPool, SeedWork } from '../../../host/campaigns/campaign.ts'
import { mapOnWorkers } from '../../../host/campaigns/worker-pool.ts'
import { nullIfDenied, renewPresence } from './campaign-presence.ts'
import type { RedisLink } from './redis-link.ts'

type Baselines = Awaited<ReturnType<SeedWork['baselines']>>

/** The Redis queue of campaign batches. */
export const queueName = 'faultline-campaign'

/**
 * The target duration of a batch: much longer than its transport, but short enough that little work is lost if a worker
 * dies.
 */
const batchMs = 500
const runsMax = 500
/** The polling interval for batches for which no event has arrived. */
const pollMs = 10_000
/** Uncollected results expire after this time. */
const retentionSeconds = 3_600

export function queuePool(link: RedisLink, notify: (sentence: CatalogueText) => void): SeedPool {
  return async (work, { signal }) => {
    const [baselines = []] = await mapOnWorkers(work.cells, work.baselines, { signal })
    const retention = { age: retentionSeconds }
    const queue = new Queue<CampaignBatch>(queueName, {
      connection: link.client,
      defaultJobOptions: { removeOnComplete: retention, removeOnFail: retention },
      // Events carry the results, so the default of 10,000 would take a gigabyte.
      streams: { events: { maxLen: 1_000 } },
    })
    const events = new QueueEvents(queueName, {
      connection: link.client,
      lastEventId: `${link.openedAtSeconds}000`,
    })
    // The link reports connection errors.
    queue.on('error', () => undefined)
    events.on('error', () => undefined)
    const batches = new Batches(link.id, queue, work, baselines)
    events.on('completed', ({ jobId, returnvalue }) => batches.onResult(jobId, returnvalue))
    events.on('failed', ({ jobId, failedReason }) => batches.onFailure(jobId, failedReason))
    const pollTimer = setInterval(() => {
      // A server that rejects writes also rejects the next job, which reports the error.
      renewPresence(link).catch(() => undefined)
      batches.reconcile()
    }, pollMs)
    const begin = async (): Promise<void> => {
      await Promise.all([queue.waitUntilReady(), events.waitUntilReady(), renewPresence(link)])
      if ((await nullIfDenied(queue.getWorkersCount())) === 0)
        notify(textFor('campaigns.queueWithoutWorker', { queue: link.name }))
      batches.fill()
      await batches.finished
    }
    try {
      await link.guard(begin(), signal)
    } finally {
      clearInterval(pollTimer)
      const openIds = batches.close()
      // Withdraw the batches that have not started.
      const removed = Promise.allSettled(openIds.map((id) => queue.remove(id)))
      await link.awaitCleanup([removed.then(() => queue.close()), events.close()])
    }
  }
}

/** The batches of one campaign. Each stays open until its result is collected. */
class Batches {
  /** Settles when all runs are collected, or one fails. */
  readonly finished: Promise<void>
  #resolve!: () => void
  #reject!: (error: unknown) => void
  readonly #campaign: string
  readonly #queue: Queue<CampaignBatch>
  readonly #work: SeedWork
  readonly #baselines: Baselines
  readonly #remaining: Iterator<CellSeed>
  readonly #open = new Map<string, readonly CellSeed[]>()
  /** The number of runs in the next batch. The time per run is known after the first. */
  #size = 1

  constructor(campaign: string, queue: Queue<CampaignBatch>, work: SeedWork, baselines: Baselines) {
    this.#campaign = campaign
    this.#queue = queue
    this.#work = work
    this.#baselines = baselines
    this.#remaining = work.pendingRuns[Symbol.iterator]()
    this.finished = new Promise((resolve, reject) => {
      this.#resolve = resolve
      this.#reject = reject
    })
  }

  /**
   * Keeps slightly more batches waiting than are running, so that no worker idles and a killed campaign leaves few
   * behind.
   */
  fill(): void {
    this.#runOrFail(async () => {
      const { active = 0 } = await this.#queue.getJobCounts('active')
      while (this.#open.size < 2 * active + 4) {
        const cellSeeds = this.#next()
        if (cellSeeds.length === 0) break
        const id = `${this.#campaign}.${randomUUID()}`
        this.#open.set(id, cellSeeds)
        this.#runOrFail(() => this.#enqueue(id, cellSeeds))
      }
      if (this.#open.size === 0) this.#resolve()
    })
  }

  onResult(id: string, value: unknown): void {
    const cellSeeds = this.#open.get(id)
    if (cellSeeds === undefined) return
    this.#runOrFail(async () => {
      const { results, ms } = validateWith(batchResultGuard, value, 'result')
      if (results.length !== cellSeeds.length)
        throw new UserError(
          problemAt(
            'result',
            textFor('campaigns.wrongRunCount', { count: results.length, expected: cellSeeds.length }),
          ),
        )
      this.#open.delete(id)
      for (const [i, run] of cellSeeds.entries()) this.#work.onResult(results[i]!, run)
      this.#size = Math.max(1, Math.min(runsMax, Math.round((cellSeeds.length * batchMs) / ms)))
      this.fill()
      await this.#queue.remove(id)
    })
  }

  onFailure(id: string, reason: string): void {
    if (this.#open.has(id)) this.#reject(new UserError(textFor('campaigns.runCrashed', { reason })))
  }

  /**
   * Checks the open batches against the queue: events may have been missed, and a restarted Redis may have lost its
   * jobs.
   */
  reconcile(): void {
    this.#runOrFail(async () => {
      for (const [id, cellSeeds] of [...this.#open]) {
        const job = await this.#queue.getJob(id)
        if (!this.#open.has(id)) continue
        if (job === undefined) await this.#enqueue(id, cellSeeds)
        else if (job.failedReason !== undefined) this.onFailure(id, job.failedReason)
        else if (job.finishedOn !== undefined) this.onResult(id, job.returnvalue)
      }
    })
  }

  /** Stops adding and collecting batches, and returns the ids of the open ones. */
  close(): string[] {
    const ids = [...this.#open.keys()]
    this.#open.clear()
    this.#size = 0
    return ids
  }

  #runOrFail(work: () => Promise<void>): void {
    work().catch(this.#reject)
  }

  #next(): CellSeed[] {
    const cellSeeds: CellSeed[] = []
    while (cellSeeds.length < this.#size) {
      const next = this.#remaining.next()
      if (next.done === true) break
      cellSeeds.push(next.value)
    }
    return cellSeeds
  }

  /** Does nothing if the job already exists. */
  async #enqueue(id: string, cellSeeds: readonly CellSeed[]): Promise<void> {
    const { plan } = this.#work
    const baselines = cellSeeds.map(([cell]) => this.#baselines[cell]!)
    await this.#queue.add(
      releaseVersion(),
      { plan, versions: buildId(), places: cellSeeds, baselines },
      { jobId: id },
    )
  }
}
