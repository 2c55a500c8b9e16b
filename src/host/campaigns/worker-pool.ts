/** A pool of worker threads for CPU-bound work. */
import { coreCount, startThread } from '#platform/threads.ts'
import { campaignMeasures } from '../../core/measure/metric-keys.ts'
import type { SeedResult } from '../../contract/campaign.ts'
import { UserError } from '../../contract/user-error.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { problemAt } from '../../core/text/catalogue-text.ts'
import { OverBudget } from '../../platform/thread.ts'
import { StalledError } from '../../platform/watchdog.ts'
import type { Caller } from '../../platform/worker-call.ts'
import type { CampaignCalls } from './campaign.worker.ts'
import { RepeatingCaller } from './repeating-caller.ts'

export interface PoolOptions {
  readonly signal?: AbortSignal | undefined
  /** The number of threads; the default is one per core. */
  readonly workers?: number | undefined
  /** The source of threads; the default is `startWorker`. */
  readonly takeWorker?: typeof startWorker | undefined
}

export interface PoolProgressOptions extends PoolOptions {
  readonly progress?: (done: number, total: number) => void
}

export interface CampaignWorker {
  readonly call: Caller<CampaignCalls>
  readonly terminate: () => Promise<void>
}

/**
 * Starts a thread that handles one call at a time. A signal terminates it and rejects the current call with a
 * `UserError`. If the watchdog terminates it inside a user's protocol, that seed fails and a new thread takes over.
 */
export function startWorker(signal?: AbortSignal): CampaignWorker {
  let worker = startCampaignThread(signal)
  let isStopped = false
  let previous: Promise<unknown> = Promise.resolve()
  async function runUserCodeSeed(...run: Parameters<CampaignCalls['seed']>): Promise<SeedResult> {
    try {
      return await worker.call('seed', ...run)
    } catch (error) {
      if (!(error instanceof StalledError) || isStopped || signal?.aborted === true) throw error
      void worker.terminate()
      worker = startCampaignThread(signal)
      return stalledSeed(run[0], error)
    }
  }
  const call = (
    name: keyof CampaignCalls,
    ...parameters: Parameters<CampaignCalls['seed']>
  ): Promise<unknown> => {
    if (name !== 'seed' || parameters[0].code === undefined) return worker.call(name as 'seed', ...parameters)
    // Seeds of user code are queued here rather than in the thread, so that terminating a stuck thread loses only the
    // stuck seed.
    const next = (): Promise<SeedResult> => runUserCodeSeed(...parameters)
    return (previous = previous.then(next, next))
  }
  return {
    call: call as Caller<CampaignCalls>,
    terminate() {
      isStopped = true
      return worker.terminate()
    },
  }
}

/** The result of a run that never finished, and so has no metrics. */
function stalledSeed({ code }: Experiment, stalled: StalledError): SeedResult {
  const sentence = problemAt(code!.file, stalled.sentence)
  return {
    answer: 'illegal',
    violations: [{ check: 'exception', rule: 'stalled', promised: true, sentence }],
    neverRecovered: false,
    measures: Object.fromEntries(campaignMeasures.map((name) => [name, null])) as SeedResult['measures'],
  }
}

function startCampaignThread(signal: AbortSignal | undefined): CampaignWorker {
  const caller = new RepeatingCaller<CampaignCalls>((options) =>
    startThread('campaign', import.meta.url, options),
  )
  const stop = (): void => caller.abandon(UserError.stopped())
  signal?.addEventListener('abort', stop)
  const terminate = (): Promise<void> => {
    signal?.removeEventListener('abort', stop)
    return caller.end(UserError.stopped())
  }
  return { call: caller.call, terminate }
}

type Work<P, R> = (call: Caller<CampaignCalls>, task: P) => Promise<R>

/**
 * Distributes tasks to threads and passes each result to `onResult` as it arrives. A signal terminates the threads and
 * rejects with a `UserError`. `depth` is the number of tasks queued per thread. A depth above 1 avoids idle time
 * between small tasks, but would distribute large tasks unevenly.
 */
export async function distribute<P, R>(
  tasks: Iterable<P>,
  work: Work<P, R>,
  onResult: (result: R, task: P) => void,
  {
    signal,
    workers = coreCount,
    takeWorker = startWorker,
    depth = 1,
  }: PoolOptions & { readonly depth?: number },
): Promise<void> {
  const remaining = tasks[Symbol.iterator]()
  const threads: ReturnType<typeof startWorker>[] = []
  const endThreads = () => Promise.all(threads.splice(0).map(({ terminate }) => terminate()))
  let isOver = false
  const runLane = async (_: unknown, lane: number): Promise<void> => {
    try {
      for (let next = remaining.next(); next.done !== true && !isOver; next = remaining.next()) {
        if (signal?.aborted === true) throw UserError.stopped()
        const { call } = (threads[lane % workers] ??= takeWorker(signal))
        onResult(await work(call, next.value), next.value)
      }
    } catch (error) {
      isOver = true
      // Otherwise each task that waits for memory would fail in its turn.
      if (error instanceof OverBudget) await endThreads()
      throw error
    } finally {
      isOver = true
    }
  }
  // No thread keeps working after the caller has been notified of a failure.
  const outcomes = await Promise.allSettled(Array.from({ length: workers * depth }, runLane))
  await endThreads()
  const errors = outcomes.flatMap((outcome) =>
    outcome.status === 'rejected' ? [outcome.reason as Error] : [],
  )
  if (errors.length > 0) throw errors.find((error) => error instanceof OverBudget) ?? errors[0]!
}

/** Like `distribute`, but for a few tasks: returns all results together, in the order of the tasks. */
export async function mapOnWorkers<P, R>(
  tasks: readonly P[],
  work: Work<P, R>,
  options: PoolProgressOptions,
): Promise<R[]> {
  const results = new Array<R>(tasks.length)
  let done = 0
  await distribute(
    tasks.entries(),
    (call, [, task]) => work(call, task),
    (result, [index]) => {
      results[index] = result
      options.progress?.(++done, tasks.length)
    },
    options,
  )
  return results
}
