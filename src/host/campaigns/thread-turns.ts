/** Limits how many threads work at once. There is no limit until memory runs short, and none once all work is done. */
export class ThreadTurns {
  /** The number of calls that each working thread has begun and not finished. */
  readonly #working = new Map<object, number>()
  /** Oldest first, so that no campaign starves another. */
  #waiting: { readonly thread: object; readonly start: () => void }[] = []
  #limit = Infinity

  get hasWaiting(): boolean {
    return this.#waiting.length > 0
  }

  isWorking(thread: object): boolean {
    return this.#working.has(thread)
  }

  /** Calls `start` when the thread may begin a call, which `leave` must follow. */
  enter(thread: object, start: () => void): void {
    this.#waiting.push({ thread, start })
    this.#admit()
  }

  /** `fitCount` is the number of such threads that memory holds. The limit rises slowly, as the next call may be larger. */
  leave(thread: object, fitCount: number): void {
    const count = this.#working.get(thread)! - 1
    if (count > 0) this.#working.set(thread, count)
    else this.#working.delete(thread)
    if (fitCount > this.#limit) this.#limit++
    this.#admit()
  }

  /** The thread has given way to the others, which are as many as may work from now on. Its calls must enter again. */
  postpone(thread: object): void {
    if (this.#working.delete(thread)) this.#limit = Math.max(1, this.#working.size)
    this.remove(thread)
  }

  /** Forgets all calls of the thread. */
  remove(thread: object): void {
    this.#working.delete(thread)
    this.#waiting = this.#waiting.filter((call) => call.thread !== thread)
    this.#admit()
  }

  #admit(): void {
    while (
      this.hasWaiting &&
      (this.#working.size < this.#limit || this.isWorking(this.#waiting[0]!.thread))
    ) {
      const { thread, start } = this.#waiting.shift()!
      this.#working.set(thread, (this.#working.get(thread) ?? 0) + 1)
      start()
    }
    if (this.#working.size === 0) this.#limit = Infinity
  }
}
