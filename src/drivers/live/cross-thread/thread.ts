/** Starts the worker threads of a live cluster. */
import type { Transferable, Worker } from 'node:worker_threads'
import { budgetedWorker } from '../../../platform/node/memory-budget.ts'
import { keepSpares, takeSpare } from '../../../platform/node/spare-threads.ts'
import { workerFile, type WorkerName } from './worker-file.ts'

/** The owner's handle on a thread of the cluster. */
export interface Thread<Command> {
  readonly worker: Worker
  /** Resolves when the thread has loaded and is listening. Rejects if it exits before that. */
  readonly ready: Promise<void>
  readonly exited: Promise<void>
  post(command: Command, transfer?: readonly Transferable[]): void
}

/**
 * The size of the young generation, in MiB. V8's default of up to 192 in each of a run's dozen threads is no faster.
 */
const youngMbMax = 12

/** The cluster that spare threads will probably run. `protocol` is null unless it is built in. */
export interface ClusterHint {
  readonly protocol: string | null
  readonly nodes: number
}

/** Loads threads ahead, until `count` of that name wait for `newWorker`. */
export function prepareWorkers(name: WorkerName, count: number, hint: ClusterHint): void {
  keepSpares(name, count, hint, (data, ports) => coldWorker(name, data, ports))
}

export function newWorker(name: WorkerName, data: unknown): Worker {
  return takeSpare(name, data) ?? coldWorker(name, data, [])
}

function coldWorker(name: WorkerName, data: unknown, transferList: Transferable[]): Worker {
  const resourceLimits = { maxYoungGenerationSizeMb: youngMbMax }
  return budgetedWorker(workerFile(name), {
    workerData: data,
    transferList,
    execArgv: [],
    name,
    resourceLimits,
  })
}

/** Starts a thread. `onReport` receives all its reports except `ready`; `onError` receives an uncaught error. */
export function startThread<Command, Report extends { readonly kind: string }>(
  name: WorkerName,
  data: unknown,
  onReport: (report: Report) => void,
  onError: (error: Error) => void,
): Thread<Command> {
  const worker = newWorker(name, data)
  const exited = new Promise<void>((resolve) => worker.once('exit', () => resolve()))
  const ready = new Promise<void>((resolve, reject) => {
    worker.on('message', (report: Report) => {
      if (report.kind === 'ready') resolve()
      else onReport(report)
    })
    worker.once('exit', () => reject(new Error(`The ${name} thread ended before it was ready.`)))
  })
  // A thread may be killed when nothing awaits `ready` any more.
  ready.catch(() => undefined)
  worker.on('error', onError)
  return {
    worker,
    ready,
    exited,
    post: (command, transfer = []) => worker.postMessage(command, [...transfer]),
  }
}
