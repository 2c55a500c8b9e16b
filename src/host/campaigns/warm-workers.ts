/** Keeps the threads of a finished campaign for the next one. */
import { ThreadPool } from '../../platform/thread-pool.ts'
import type { CampaignCalls } from './campaign.worker.ts'
import { startWorker, type CampaignWorker } from './worker-pool.ts'

interface StoppableWorker extends CampaignWorker {
  readonly stop: () => void
  readonly isStopped: () => boolean
}

const idleMsMax = 300_000
/** After a signal, a thread has this long to finish its calls. Most seeds take less, and the thread then stays warm. */
const stopDelayMs = 200

export class WarmWorkers {
  readonly #pool = new ThreadPool(startStoppableWorker, idleMsMax)

  get hasThreads(): boolean {
    return this.#pool.hasThreads
  }

  /** Like `startWorker`, but `terminate` keeps the thread if none of its calls failed or is still pending. */
  take(signal: AbortSignal | undefined): CampaignWorker {
    const worker = this.#pool.take()
    let unfinishedCount = 0
    let stopTimer: ReturnType<typeof setTimeout> | undefined
    const stopSoon = (): void => void (stopTimer = setTimeout(worker.stop, stopDelayMs))
    signal?.addEventListener('abort', stopSoon)
    const call = async (name: 'seed', ...parameters: Parameters<CampaignCalls['seed']>): Promise<unknown> => {
      unfinishedCount++
      const result = await worker.call(name, ...parameters)
      unfinishedCount--
      return result
    }
    const terminate = (): Promise<void> => {
      signal?.removeEventListener('abort', stopSoon)
      clearTimeout(stopTimer)
      return this.#pool.release(worker, { isReusable: unfinishedCount === 0 && !worker.isStopped() })
    }
    return { call: call as CampaignWorker['call'], terminate }
  }

  /** Ends the idle threads. */
  close(): Promise<void> {
    return this.#pool.close()
  }
}

function startStoppableWorker(): StoppableWorker {
  const controller = new AbortController()
  return {
    ...startWorker(controller.signal),
    stop: () => controller.abort(),
    isStopped: () => controller.signal.aborted,
  }
}
