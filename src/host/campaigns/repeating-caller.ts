/** Calls pure functions on a thread that gives way when memory is short, and repeats the calls that it had not finished. */
import { OverBudget, type Thread, type ThreadOptions } from '../../platform/thread.ts'
import { createCaller, type Caller, type Calls } from '../../platform/worker-call.ts'
import { ThreadTurns } from './thread-turns.ts'

interface PendingCall {
  readonly name: string
  readonly parameters: never[]
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}

interface Connection {
  readonly thread: Thread
  readonly call: Caller<Calls>
}

/** One for all campaigns, like the memory. */
const turns = new ThreadTurns()

export class RepeatingCaller<C extends Calls> {
  readonly #startThread: (options: ThreadOptions) => Thread
  readonly #pending = new Set<PendingCall>()
  /** Null from when the thread has given way until its next turn. */
  #connection: Connection | null
  #closedError: Error | null = null

  constructor(startThread: (options: ThreadOptions) => Thread) {
    this.#startThread = startThread
    this.#connection = this.#connect()
  }

  readonly call = ((name: string, ...parameters: never[]) =>
    new Promise<unknown>((resolve, reject) => {
      if (this.#closedError !== null) return reject(this.#closedError)
      const call = { name, parameters, resolve, reject }
      this.#pending.add(call)
      this.#enqueue(call)
    })) as unknown as Caller<C>

  /** Rejects all pending and later calls with the error. */
  abandon(error: Error): void {
    this.#closedError = error
    for (const { reject } of this.#pending) reject(error)
    this.#pending.clear()
    turns.remove(this)
  }

  /** Ends the thread, and abandons its calls. */
  end(error: Error): Promise<void> {
    this.abandon(this.#closedError ?? error)
    return this.#disconnect()
  }

  #enqueue(call: PendingCall): void {
    turns.enter(this, () => {
      const connection = (this.#connection ??= this.#connect())
      const settleWith = (settle: (outcome: unknown) => void) => (outcome: unknown) => {
        // A thread's last answer may arrive after it was ended.
        if (connection !== this.#connection || !this.#pending.delete(call)) return
        settle(outcome)
        turns.leave(this, connection.thread.countThatFits?.() ?? Infinity)
        // An idle thread does not collect its garbage.
        if (turns.hasWaiting && !turns.isWorking(this)) void this.#disconnect()
      }
      connection.call(call.name, ...call.parameters).then(settleWith(call.resolve), settleWith(call.reject))
    })
  }

  #connect(): Connection {
    const isCurrent = (): boolean => this.#connection?.thread === thread
    const thread: Thread = this.#startThread({ isIdle: () => !isCurrent() || !turns.isWorking(this) })
    thread.onFailure((error) => {
      if (!isCurrent()) return
      if (!(error instanceof OverBudget && error.isPostponed)) return this.abandon(error)
      this.#connection = null
      turns.postpone(this)
      for (const call of this.#pending) this.#enqueue(call)
    })
    return { thread, call: createCaller(thread).call }
  }

  async #disconnect(): Promise<void> {
    const connection = this.#connection
    this.#connection = null
    await connection?.thread.end()
  }
}
