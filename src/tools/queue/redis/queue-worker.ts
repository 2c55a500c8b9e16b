import { DelayedError, WaitingError, Worker, type Job } from 'bullmq'
import type { CampaignPlan, CampaignBatch, BatchResult } from '../../../contract/campaign.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { batchGuard } from '../contract/batch-guard.ts'
import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { buildId, releaseVersion } from '../../../platform/node/shipped.ts'
import type { CampaignCalls } from '../../../host/campaigns/campaign.worker.ts'
import { cellsOf, validatePlan, type Cell } from '../../../host/campaigns/cells.ts'
import { seedArguments } from '../../../host/campaigns/seed-result.ts'
import { startWorker } from '../../../host/campaigns/worker-pool.ts'
import { isCampaignRunning } from './campaign-presence.ts'
import { queueName } from './queue-pool.ts'
import { isReplyError, type RedisLink } from './redis-link.ts'

/** A worker that is silent for this long is presumed dead, and its jobs are requeued. */
const deadAfterMs = 15_000
const stalledCheckMs = 5_000
/** The number of times that a batch is requeued after its worker has died. */
const stalledCountMax = 10
/** The time by which a batch is postponed if its campaign is no longer running. */
const orphanDelayMs = 60_000

export interface WorkOptions {
  readonly threads: number
  readonly signal: AbortSignal | undefined
  readonly onRuns: (count: number) => void
}

/** Executes the campaigns' queued jobs until the signal aborts. */
export async function serveQueue(link: RedisLink, options: WorkOptions): Promise<void> {
  const { threads, signal } = options
  const pool = Array.from({ length: threads }, () => startWorker(signal))
  const idle = [...pool]
  let fail: (error: unknown) => void
  const failure = new Promise<never>((_, reject) => (fail = reject))
  const runJob = async (job: Job<CampaignBatch>, token?: string): Promise<BatchResult> => {
    const thread = idle.pop()!
    try {
      return await resultOf(job.name, job.data, thread.call, options)
    } catch (error) {
      if (error instanceof UserError && signal?.aborted !== true && !(await isCampaignAlive(job, link))) {
        await job.moveToDelayed(Date.now() + orphanDelayMs, token)
        throw new DelayedError()
      }
      fail(error)
      if (!(error instanceof UserError)) throw error
      // This worker has the wrong version or is stopping, so the batch is returned for another worker.
      await job.moveToWait(token)
      throw new WaitingError()
    } finally {
      idle.push(thread)
    }
  }
  const worker = new Worker(queueName, runJob, {
    connection: link.client,
    concurrency: threads,
    lockDuration: deadAfterMs,
    stalledInterval: stalledCheckMs,
    maxStalledCount: stalledCountMax,
  })
  // The link reports connection errors.
  worker.on('error', (error) => isReplyError(error) && fail(error))
  try {
    await link.guard(Promise.all([worker.waitUntilReady(), failure]), signal)
  } catch (error) {
    if (signal?.aborted !== true) throw error
  } finally {
    await link.awaitCleanup([worker.close(!link.isReady)])
    await Promise.all(pool.map(({ terminate }) => terminate()))
  }
}

async function resultOf(
  campaignVersion: string,
  batch: unknown,
  call: ReturnType<typeof startWorker>['call'],
  { onRuns }: WorkOptions,
): Promise<BatchResult> {
  const runs = runsOf(campaignVersion, batch)
  const startMs = performance.now()
  // Queue them all at once, so that the thread never waits for its next run.
  const results = await Promise.all(runs.map((run) => call('seed', ...run)))
  onRuns(results.length)
  return { results, ms: performance.now() - startMs }
}

/** A killed campaign leaves batches behind, possibly of a version that no worker has. */
function isCampaignAlive({ id = '' }: Job, link: RedisLink): Promise<boolean> {
  return isCampaignRunning(link, id.split('.')[0]!)
}

/** Caches the last plan, because the next batch usually has the same. */
let cached = { text: '', plan: null as CampaignPlan | null, cells: [] as readonly Cell[] }

/** The runs of a batch, if this version may execute them. */
function runsOf(campaignVersion: string, batch: unknown): Parameters<CampaignCalls['seed']>[] {
  if (campaignVersion !== releaseVersion())
    throw versionMismatchError(`Faultline ${campaignVersion}`, `Faultline ${releaseVersion()}`)
  const { plan, versions, places, baselines } = validateWith(batchGuard, batch)
  if (versions !== buildId()) throw versionMismatchError(versions, buildId())
  if (baselines.length !== places.length)
    throw new UserError(
      problemAt(
        'baselines',
        textFor('campaigns.wrongEntryCount', { count: baselines.length, runs: places.length }),
      ),
    )
  const text = JSON.stringify(plan)
  if (text !== cached.text) {
    const validated = validatePlan(plan)
    const cells = cellsOf(validated)
    cached = { text, plan: validated, cells }
  }
  return places.map((place, i) => seedArguments(cached.plan!, cached.cells, place, baselines[i]))
}

function versionMismatchError(campaignVersion: string, workerVersion: string): UserError {
  return new UserError(textFor('campaigns.workerVersionDiffers', { campaignVersion, workerVersion }))
}
