/** Writes a trace to a run file. */
import type { NodeId } from '../../core/model/identity.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { laneOf, lanes } from '../../core/trace/lane.ts'
import type { Database } from '../../platform/database.ts'
import { hashOf, pack } from '#platform/bytes.ts'
import {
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

/** Appends a trace to a new database, part by part. */
export class TraceWriter {
  readonly #database: Database
  readonly #isNarrated: (event: TraceEvent) => boolean
  #nextStart: PartStart
  /** Events that have been appended but not yet written. */
  #pending: TraceEvent[] = []
  #isWriting = false

  /** `isNarrated` says whether a note has a description for users, which puts it in the `story` lane. */
  constructor(database: Database, nodes: readonly NodeId[], isNarrated: (event: TraceEvent) => boolean) {
    this.#database = database
    this.#isNarrated = isNarrated
    this.#nextStart = firstPartStart(nodes)
  }

  append(events: Iterable<TraceEvent>): void {
    for (const event of events) if (this.#pending.push(event) === eventsMax) this.#writePending()
  }

  /** Appends the next parts of another trace, of which this one is a copy so far. */
  appendPacked({ parts, next }: PackedParts): void {
    for (const { part, packed } of parts) this.#insert(part, packed)
    this.#nextStart = next
  }

  /** Commits everything appended so far, so that it survives a crash of this process. */
  flush(): void {
    this.#writePending()
    if (this.#isWriting) this.#database.run('COMMIT')
    this.#isWriting = false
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
  }

  #insert(part: Part, packed: PerLane<Uint8Array>): void {
    if (!this.#isWriting) this.#database.run('BEGIN')
    this.#isWriting = true
    const cells = [part.first, JSON.stringify(part), ...lanes.map((lane) => packed[lane])]
    this.#database.run('INSERT INTO parts VALUES (?, ?, ?, ?, ?)', ...cells)
  }
}
