/**
 * A single-producer, single-consumer ring buffer that carries a thread's events to the control thread. It is in
 * shared memory so that it outlives the writer: if a node is killed in mid-turn, its published events remain readable
 * and partial ones are never seen.
 */

const word = { head: 0, tail: 1, busy: 2 } as const
const stampOffset = 16
const dataOffset = 32
const headerBytes = 32
const wrapMark = -1

/** Events with the same timestamp. */
export interface EventBlock {
  readonly timeUs: number
  /** Orders the blocks of one time; see `EventClock`. */
  readonly ticket: number
  /** The version of the last write that the writer had issued. */
  readonly written: number
  /** One event per line, as JSON without the opening brace. */
  readonly lines: readonly string[]
}

export function allocateRing(capacity: number): SharedArrayBuffer {
  return new SharedArrayBuffer(dataOffset + capacity)
}

class Ring {
  readonly words: Int32Array
  readonly stamp: Float64Array
  readonly view: DataView
  readonly bytes: Buffer
  readonly capacity: number

  constructor(memory: SharedArrayBuffer) {
    this.words = new Int32Array(memory, 0, 4)
    this.stamp = new Float64Array(memory, stampOffset, 1)
    this.view = new DataView(memory, dataOffset)
    this.bytes = Buffer.from(memory, dataOffset)
    this.capacity = memory.byteLength - dataOffset
  }
}

export class EventRingWriter {
  readonly #ring: Ring
  readonly #pieceBytes: number

  constructor(memory: SharedArrayBuffer) {
    this.#ring = new Ring(memory)
    this.#pieceBytes = (this.#ring.capacity >> 2) - headerBytes
  }

  /** Marks the writer as busy: it may now publish blocks that are older than the reader's current time. */
  begin(): void {
    Atomics.store(this.#ring.words, word.busy, 1)
  }

  /** Guarantees that no later block is older than this. */
  setFloor(timeUs: number): void {
    this.#ring.stamp[0] = timeUs
  }

  /** Marks the writer as idle: blocks after the next `begin` carry later timestamps. */
  end(): void {
    Atomics.store(this.#ring.words, word.busy, 0)
  }

  /** Publishes one block atomically. Waits for the reader if the ring is full. */
  write(text: string, timeUs: number, written: number, ticket: number): void {
    const length = Buffer.byteLength(text)
    if (length <= this.#pieceBytes) {
      const at = this.#reserve(length)
      this.#ring.bytes.write(text, at + headerBytes, length)
      this.#publish(at, length, false, timeUs, written, ticket)
      return
    }
    const encoded = Buffer.from(text)
    for (let from = 0; from < length; from += this.#pieceBytes) {
      const piece = encoded.subarray(from, from + this.#pieceBytes)
      const at = this.#reserve(piece.length)
      piece.copy(this.#ring.bytes, at + headerBytes)
      this.#publish(at, piece.length, from + piece.length < length, timeUs, written, ticket)
    }
  }

  /** Reserves contiguous space for a block, wrapping around if necessary. */
  #reserve(length: number): number {
    const { words, capacity, view } = this.#ring
    const size = blockSize(length)
    for (;;) {
      const head = Atomics.load(words, word.head)
      const tail = Atomics.load(words, word.tail)
      if (head >= tail) {
        if (head + size < capacity) return head
        // Wrap around. A marker, for which space is always reserved, sends the reader to the start.
        if (size < tail) {
          view.setInt32(head, wrapMark, true)
          Atomics.store(words, word.head, 0)
          return 0
        }
      } else if (head + size < tail) return head
      Atomics.wait(words, word.tail, tail, 100)
    }
  }

  #publish(
    at: number,
    length: number,
    continues: boolean,
    timeUs: number,
    written: number,
    ticket: number,
  ): void {
    const { view, words } = this.#ring
    view.setInt32(at, length, true)
    view.setInt32(at + 4, continues ? 1 : 0, true)
    view.setFloat64(at + 8, timeUs, true)
    view.setFloat64(at + 16, written, true)
    view.setInt32(at + 24, ticket, true)
    Atomics.store(words, word.head, at + blockSize(length))
  }
}

export class EventRingReader {
  readonly #ring: Ring
  #pieces: Buffer[] = []

  constructor(memory: SharedArrayBuffer) {
    this.#ring = new Ring(memory)
  }

  get isBusy(): boolean {
    return Atomics.load(this.#ring.words, word.busy) === 1
  }

  /** A lower bound on the timestamps of future blocks. `nowUs` must be read before the call. */
  floor(nowUs: number): number {
    return this.isBusy ? Math.min(nowUs, this.#ring.stamp[0] ?? 0) : nowUs
  }

  /** Everything published since the last call, in order. */
  read(): EventBlock[] {
    const { words, view, bytes } = this.#ring
    const blocks: EventBlock[] = []
    const head = Atomics.load(words, word.head)
    let tail = Atomics.load(words, word.tail)
    while (tail !== head) {
      const length = view.getInt32(tail, true)
      if (length === wrapMark) {
        tail = 0
        continue
      }
      const from = tail + headerBytes
      const continues = view.getInt32(tail + 4, true) === 1
      if (continues || this.#pieces.length > 0)
        this.#pieces.push(Buffer.from(bytes.subarray(from, from + length)))
      if (!continues) {
        const text =
          this.#pieces.length > 0
            ? Buffer.concat(this.#pieces).toString()
            : bytes.toString('utf8', from, from + length)
        this.#pieces = []
        blocks.push({
          timeUs: view.getFloat64(tail + 8, true),
          written: view.getFloat64(tail + 16, true),
          ticket: view.getInt32(tail + 24, true),
          lines: text.split('\n'),
        })
      }
      tail += blockSize(length)
    }
    Atomics.store(words, word.tail, tail)
    Atomics.notify(words, word.tail)
    return blocks
  }

  /** Discards a dead writer's unpublished data and prepares the ring for the next writer. */
  reset(): void {
    this.#pieces = []
    for (const wordIndex of [word.head, word.tail, word.busy]) Atomics.store(this.#ring.words, wordIndex, 0)
  }
}

/** Blocks are aligned to eight bytes. */
function blockSize(length: number): number {
  return headerBytes + ((length + 7) & ~7)
}
