/** The requests that are in flight when the host closes: saves are completed, and all others are aborted. */
export class Shutdown {
  readonly #saves = new Set<Promise<unknown>>()
  #hasBegun = false

  /** Resolves when every save has ended, also those that arrive in the meantime. */
  async begin(): Promise<void> {
    while (this.#saves.size > 0) await Promise.allSettled(this.#saves)
    this.#hasBegun = true
  }

  /** Delays the shutdown until the request has settled. */
  awaitSave<T>(request: Promise<T>): Promise<T> {
    this.#saves.add(request)
    return request.finally(() => this.#saves.delete(request))
  }

  /**
   * Settles like the request, except that it stays pending if the request fails after the shutdown has begun. The
   * requesting window is gone or about to close, so it is left unanswered, as if the process had already exited.
   */
  guard<T>(request: Promise<T>): Promise<T> {
    return request.catch((error: unknown) => {
      if (!this.#hasBegun) throw error
      return new Promise<never>(() => undefined)
    })
  }
}
