/** A bounded queue of chunks from another thread. The sender waits while it is full. */
export class ChunkQueue implements AsyncIterable<Uint8Array> {
  readonly #chunks: (Uint8Array | null)[] = []
  #onArrived: () => void = () => undefined
  #onTaken: () => void = () => undefined

  /** Resolves when the chunk has been consumed. A null chunk ends the stream. */
  push(chunk: Uint8Array | null): Promise<void> {
    this.#chunks.push(chunk)
    this.#onArrived()
    return new Promise((resolve) => (this.#onTaken = resolve))
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    for (;;) {
      while (this.#chunks.length === 0) await new Promise<void>((resolve) => (this.#onArrived = resolve))
      const chunk = this.#chunks.shift()!
      this.#onTaken()
      if (chunk === null) return
      yield chunk
    }
  }
}
