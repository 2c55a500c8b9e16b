/** Writes a trace to a run file. */
import type { NodeId } from '../../core/model/identity.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { laneOf, lanes } from '../../core/trace/lane.ts'
import type { Database } from '../../platform/database.ts'
import { hashOf, pack } from '#platform/bytes.ts'
import {
  lengthOf,
  perLane,
  partOf,
  nextPartStart,
  firstPartStart,
  type PackedParts,
  type Part,
  type PartStart,
  type PerLane,
} from './trace-part.ts'

/** The maximum number of events in a part. */
const eventsMax = 4_096
/** The limit on a part's characters, unless a single event is longer. A part is read into memory whole. */
const lengthMax = 1 << 23

/** A part is small if it has less than this fraction of both limits. */
const smallFraction = 1 / 8

/** A part with its events as JSON, and the number of their characters. */
interface WrittenPart {
  readonly part: Part
  readonly texts: PerLane<readonly string[]>
  readonly length: number
}

/**
 * Appends a trace to a new database, part by part. Every flush ends a part, so a slowed run has thousands of small ones,
 * which are slow to read. They are merged as soon as they nearly fill one.
 */
export class TraceWriter {
  readonly #database: Database
  readonly #isNarrated: (event: TraceEvent) => boolean
  #nextStart: PartStart
  /** Events that have been appended but not yet written. */
  #pending: TraceEvent[] = []
  #isWriting = false
  readonly #parts: Part[] = []
  /** The small parts at the end. */
  #small: WrittenPart[] = []

  /** `isNarrated` says whether a note has a description for users, which puts it in the `story` lane. */
  constructor(database: Database, nodes: readonly NodeId[], isNarrated: (event: TraceEvent) => boolean) {
    this.#database = database
    this.#isNarrated = isNarrated
    this.#nextStart = firstPartStart(nodes)
  }

  /** The heads written so far. It is not a copy: it grows, and its small parts are replaced. */
  get parts(): readonly Part[] {
    return this.#parts
  }

  /** The number of events before the small parts at the end. */
  get mergedLength(): number {
    return (this.#small[0]?.part ?? this.#nextStart).first - 1
  }

  append(events: Iterable<TraceEvent>): void {
    for (const event of events) if (this.#pending.push(event) === eventsMax) this.#writePending()
  }

  /** Appends the next parts of another trace, of which this one is a copy so far. */
  appendPacked({ parts, next }: PackedParts): void {
    for (const { part, packed } of parts) this.#insert(part, packed)
    this.#nextStart = next
    this.#small = []
  }

  /** Commits everything appended so far, so that it survives a crash of this process. */
  flush(): void {
    this.#writePending()
    if (this.#isWriting) this.#database.run('COMMIT')
    this.#isWriting = false
    if (fullnessOf(this.#small) >= 1 - smallFraction) this.#merge(this.#small.splice(0))
  }

  #merge(small: readonly WrittenPart[]): void {
    const texts = perLane((lane) => small.flatMap((one) => one.texts[lane]))
    const packed = perLane((lane) => pack(`[${texts[lane].join()}]`))
    const part: Part = {
      ...small[0]!.part,
      untilUs: small.at(-1)!.part.untilUs,
      counts: perLane((lane) => texts[lane].length),
      hashes: perLane((lane) => hashOf(packed[lane])),
    }
    this.#database.run('BEGIN')
    try {
      this.#database.run('DELETE FROM parts WHERE first >= ?', part.first)
      this.#insertRow(part, packed)
      this.#database.run('COMMIT')
    } catch (error) {
      try {
        this.#database.run('ROLLBACK')
      } catch {
        // On a full disk, SQLite may have rolled back by itself.
      }
      throw error
    }
    this.#parts.splice(-small.length, small.length, part)
  }

  #writePending(): void {
    const events = this.#pending
    this.#pending = []
    if (events.length > 0) this.#write(events)
  }

  #write(events: readonly TraceEvent[]): void {
    const byLane = perLane((): TraceEvent[] => [])
    const texts = perLane((): string[] => [])
    let length = 0
    for (const event of events) {
      const lane = laneOf(event, this.#isNarrated)
      const text = JSON.stringify(event)
      byLane[lane].push(event)
      texts[lane].push(text)
      length += text.length
    }
    if (length > lengthMax && events.length > 1) {
      const half = events.length >> 1
      this.#write(events.slice(0, half))
      return this.#write(events.slice(half))
    }
    const packed = perLane((lane) => pack(`[${texts[lane].join()}]`))
    const part = partOf(
      this.#nextStart,
      byLane,
      perLane((lane) => hashOf(packed[lane])),
    )
    this.#insert(part, packed)
    this.#nextStart = nextPartStart(this.#nextStart, byLane)
    const written = { part, texts, length }
    if (fullnessOf([written]) < smallFraction) this.#small.push(written)
    else this.#small = []
  }

  #insert(part: Part, packed: PerLane<Uint8Array>): void {
    if (!this.#isWriting) this.#database.run('BEGIN')
    this.#isWriting = true
    this.#insertRow(part, packed)
    this.#parts.push(part)
  }

  #insertRow(part: Part, packed: PerLane<Uint8Array>): void {
    const cells = [part.first, JSON.stringify(part), ...lanes.map((lane) => packed[lane])]
    this.#database.run('INSERT INTO parts VALUES (?, ?, ?, ?, ?)', ...cells)
  }
}

/** The fraction of one part that these would fill. */
function fullnessOf(written: readonly WrittenPart[]): number {
  return Math.max(
    written.reduce((sum, { part }) => sum + lengthOf(part), 0) / eventsMax,
    written.reduce((sum, { length }) => sum + length, 0) / lengthMax,
  )
}
