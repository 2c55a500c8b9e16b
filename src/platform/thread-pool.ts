/** Keeps threads between jobs, because a new thread is several times slower until its code is compiled. */
export class ThreadPool<T extends { terminate(): Promise<void> }> {
  readonly #start: () => T
  readonly #idleMsMax: number
  readonly #idle: T[] = []
  #takenCount = 0
  #timer: ReturnType<typeof setTimeout> | undefined

  /** The idle threads end once none has been released for `idleMsMax`, since each holds tens of megabytes. */
  constructor(start: () => T, idleMsMax: number) {
    this.#start = start
    this.#idleMsMax = idleMsMax
  }

  get hasThreads(): boolean {
    return this.#idle.length + this.#takenCount > 0
  }

  /** The thread that worked last, or else a new one. The caller must release it. */
  take(): T {
    const thread = this.#idle.pop() ?? this.#start()
    this.#takenCount++
    return thread
  }

  /** A thread that has failed or is still working is not reusable, and ends. */
  async release(thread: T, { isReusable }: { readonly isReusable: boolean }): Promise<void> {
    this.#takenCount--
    if (!isReusable) return thread.terminate()
    this.#idle.push(thread)
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => void this.close(), this.#idleMsMax)
  }

  /** Ends the idle threads. */
  async close(): Promise<void> {
    clearTimeout(this.#timer)
    await Promise.all(this.#idle.splice(0).map((thread) => thread.terminate()))
  }
}
