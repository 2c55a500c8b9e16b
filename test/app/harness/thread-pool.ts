/**
 * Runs the host's computing threads on threads that have run the same entry before. A new thread spends most of a short
 * test on loading and compiling its code. The threads of a live cluster, and those for a user's code, are always new.
 */
import { EventEmitter } from 'node:events'
import { syncBuiltinESMExports } from 'node:module'
import threads, { type MessagePort, type Transferable, type WorkerOptions } from 'node:worker_threads'

/** The work of a pooled thread. `port` stands in for its `parentPort`. */
export interface Job {
  readonly workerData: { readonly entryUrl: string }
  readonly port: MessagePort
  readonly transferList: readonly Transferable[]
}

const { Worker, MessageChannel } = threads
const pooledNames = ['library', 'simulate', 'checker', 'preview', 'campaign', 'grader']
/** A thread that has not come to rest after this time is terminated. */
const endMsMax = 1_000
/** A thread never unloads the entries that it has run. */
const jobsMax = 30

class PooledThread extends Worker {
  jobCount = 0
}

const idle = new Map<string, Set<PooledThread>>()
const borrowed = new Set<BorrowedThread>()

/** From now on, `new Worker` in this thread takes from the pool, also for `moreNames`. */
export function poolThreads(moreNames: readonly string[] = []): void {
  const names = [...pooledNames, ...moreNames]
  for (const name of names) if (!idle.has(name)) idle.set(name, new Set())
  threads.Worker = new Proxy(Worker, {
    construct(_, [file, options = {}]: ConstructorParameters<typeof Worker>) {
      const { name = '' } = options
      return names.includes(name) ? new BorrowedThread(idle.get(name)!, options) : new Worker(file, options)
    },
  })
  syncBuiltinESMExports()
}

/** Returns this thread's own threads to its pool. The end of a real thread would end them, and tell it nothing. */
export async function returnThreads(): Promise<void> {
  await Promise.all([...borrowed].map((thread) => thread.abandon()))
}

/** The part of `Worker` that the host uses. */
class BorrowedThread extends EventEmitter {
  readonly #pool: Set<PooledThread>
  readonly #thread: PooledThread
  readonly #port: MessagePort
  readonly #exited = Promise.withResolvers<void>()
  #endTimer: ReturnType<typeof setTimeout> | undefined

  constructor(pool: Set<PooledThread>, { workerData, transferList = [], ...options }: WorkerOptions) {
    super()
    const [thread = new PooledThread(new URL('pooled-thread.ts', import.meta.url), options)] = pool
    pool.delete(thread)
    borrowed.add(this)
    thread.jobCount++
    thread.ref()
    thread.on('error', this.#onError).on('exit', this.#onExit).on('message', this.#onRest)
    const { port1, port2 } = new MessageChannel()
    const job: Job = { workerData: workerData as Job['workerData'], port: port2, transferList }
    thread.postMessage(job, [port2, ...transferList])
    this.#pool = pool
    this.#thread = thread
    this.#port = port1.on('message', (message) => this.emit('message', message))
  }

  postMessage(message: unknown): void {
    this.#port.postMessage(message)
  }

  async terminate(): Promise<void> {
    this.#port.close()
    if (this.#endTimer === undefined && this.#thread.threadId !== -1) {
      this.#endTimer = setTimeout(() => this.#destroy(), endMsMax)
      this.#thread.postMessage('end')
    }
    await this.#exited.promise
  }

  abandon(): Promise<void> {
    return this.removeAllListeners().terminate()
  }

  #destroy(): void {
    void this.#thread.off('message', this.#onRest).terminate()
  }

  /** A terminated thread reports nothing more. */
  readonly #onError = (error: Error): void => {
    if (this.#endTimer === undefined) this.emit('error', error)
  }

  readonly #onRest = (): void => {
    const thread = this.#thread
    if (thread.jobCount === jobsMax) return this.#destroy()
    thread.off('error', this.#onError).off('exit', this.#onExit).off('message', this.#onRest).unref()
    this.#pool.add(thread)
    this.#onExit()
  }

  readonly #onExit = (): void => {
    clearTimeout(this.#endTimer)
    borrowed.delete(this)
    this.emit('exit')
    this.#exited.resolve()
  }
}
