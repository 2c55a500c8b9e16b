/** The thread interface that `node/threads.ts` and `web/threads.ts` implement. */
import { UserError } from '../contract/user-error.ts'
import { textFor } from '../core/text/catalogue-text.ts'
import type { Port } from './worker-call.ts'

/** The parent's handle on a worker thread. */
export interface Thread extends Port {
  /** Called when the thread dies of an uncaught error. */
  onFailure(listener: (error: Error) => void): void
  /** How many threads of this size the memory budget holds. Browsers have no budget. */
  countThatFits?(): number
  end(): Promise<void>
}

export interface ThreadOptions {
  /** The thread's initial data. */
  readonly data?: unknown
  /** Ports inside `data`, which are transferred to the thread. */
  readonly ports?: readonly Port[]
  /** The memory limit in MiB. Exceeding it fails the thread with `OutOfMemory`. */
  readonly memoryMb?: number
  /** Given if the thread's work can be repeated, so that it is the first to give way when memory is short. */
  readonly isIdle?: () => boolean
  /** The thread is not needed before its first message, so a platform that must download it may start it lazily. */
  readonly isLazy?: true
}

export class OutOfMemory extends Error {}

/** The failure of a thread that did not fit the memory budget. Unlike with `OutOfMemory`, other jobs may be to blame. */
export class OverBudget extends UserError {
  /** The thread only gave way, and its work should be repeated later. */
  readonly isPostponed: boolean

  constructor(budgetMb: number, { isPostponed = false } = {}) {
    super(textFor('run.overMemoryBudget', { budgetMb }))
    this.isPostponed = isPostponed
  }
}
