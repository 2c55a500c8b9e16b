import type { MessageMark, SessionFrame } from '../contract/session.ts'
import { unreachable } from '../core/base/unreachable.ts'
import { isRoleNote } from '../core/model/note.ts'
import { driverCapabilities, type DriverKind } from '../core/experiment/experiment.ts'
import type { MessageSnapshot } from '../core/driver/run-snapshot.ts'
import type { NodeId } from '../core/model/identity.ts'
import type { EventOf, TraceEvent } from '../core/trace/event.ts'
import { messageMark, type Speaker } from '../core/narrative/message-mark.ts'

/**
 * The limit on marks (message summaries for display) per frame. A viewer cannot follow more, and each costs
 * inter-process traffic.
 */
const marksMax = 48
/**
 * The limit on detail events per frame. A busy cluster produces thousands, which the event feed cannot show and which
 * are costly to copy.
 */
const detailsMax = 600
/** Operations have their own limit per frame, so that timers and writes cannot crowd them out. */
const invocationsMax = 600
/** The limit on sampled messages in flight whose end is tracked. */
const inFlightMax = 1_000

export type FrameEvents = Pick<SessionFrame, 'events' | 'messages' | 'updatedMessages'>

type Mark = { -readonly [K in keyof MessageMark]: MessageMark[K] }

/**
 * Collects the events since the last frame. Messages are sampled uniformly: when the sample is full, every second mark
 * is dropped and the sampling rate halves. Faults, starts, crashes and role changes are never omitted; notes, timers
 * and writes are limited to the first `detailsMax` of a frame. An operation's invocation and completion are kept or
 * dropped together, or it would appear to wait forever. A message that was reported while in flight is reported again
 * once it is delivered or lost.
 */
export class FrameSampler {
  readonly #recordsEveryDrop: boolean
  readonly #speaker: Speaker | null
  #events: TraceEvent[] = []
  #marks: Mark[] = []
  #updatedMarks: Mark[] = []
  /** The marks of messages in flight, whether sent in a frame or not, by message id. */
  readonly #inFlight = new Map<number, Mark>()
  #count = 0
  #stride = 1
  #details = 0
  #invocations = 0
  /** Pending operations whose invocation was dropped. */
  readonly #droppedOperations = new Set<string>()

  constructor(driver: DriverKind, speaker: Speaker | null = null) {
    this.#speaker = speaker
    this.#recordsEveryDrop = driverCapabilities[driver].recordsEveryDrop
  }

  add(event: TraceEvent): void {
    switch (event.kind) {
      case 'sent':
        return this.#onSent(event)
      case 'delivered':
        return this.#onEnd(event.id, event.timeUs, 'delivered')
      case 'dropped':
        return this.#onEnd(event.id, event.timeUs, event.reason)
      case 'fired':
      case 'administered':
      case 'woke':
      case 'configured':
      case 'wrote':
      case 'synced':
        if (++this.#details <= detailsMax) this.#events.push(event)
        return
      case 'invoked':
        if (++this.#invocations <= invocationsMax) this.#events.push(event)
        else this.#droppedOperations.add(`${event.client}/${event.op}`)
        return
      case 'completed':
        if (!this.#droppedOperations.delete(`${event.client}/${event.op}`)) this.#events.push(event)
        return
      case 'noted':
        if (isRoleNote(event.note) || ++this.#details <= detailsMax) this.#events.push(event)
        return
      case 'crashed':
        if (!this.#recordsEveryDrop) this.#onCrash(event.node, event.timeUs)
        this.#events.push(event)
        return
      case 'started':
      case 'wiped':
      case 'damaged':
      case 'refused':
      case 'supervised':
      case 'starved':
      case 'paced':
      case 'monitored':
      case 'paused':
      case 'resumed':
      case 'injected':
      case 'intervened':
      case 'healed':
        this.#events.push(event)
        return
      default:
        unreachable(event)
    }
  }

  /** Returns and clears the collected events. The argument gives the due times of messages in flight, where known. */
  drain(inFlight: readonly Pick<MessageSnapshot, 'id' | 'dueUs'>[] = []): FrameEvents {
    for (const { id, dueUs = null } of inFlight) {
      const mark = this.#inFlight.get(id)
      if (mark !== undefined && mark.endUs !== dueUs) this.#reportEnd(mark, dueUs, null)
    }
    const frame = {
      events: this.#events,
      // Frames get copies, because a mark is updated when its message ends.
      messages: { sample: this.#marks.map((mark) => ({ ...mark })), of: this.#count },
      updatedMessages: this.#updatedMarks,
    }
    this.#events = []
    this.#marks = []
    this.#updatedMarks = []
    this.#count = 0
    this.#stride = 1
    this.#details = 0
    this.#invocations = 0
    return frame
  }

  #onSent(event: EventOf<'sent'>): void {
    if (this.#count++ % this.#stride !== 0) return
    const mark: Mark = messageMark(event, { endUs: null, fate: null }, this.#speaker)
    this.#marks.push(mark)
    this.#inFlight.set(mark.id, mark)
    if (this.#inFlight.size > inFlightMax) this.#inFlight.delete(this.#inFlight.keys().next().value!)
    if (this.#marks.length <= marksMax) return
    for (const { id: droppedId } of this.#marks.filter((_, index) => index % 2 !== 0))
      this.#inFlight.delete(droppedId)
    this.#marks = this.#marks.filter((_, index) => index % 2 === 0)
    this.#stride *= 2
  }

  /** A duplicated message arrives twice; the first arrival decides. */
  #onEnd(id: number, endUs: number, outcome: NonNullable<MessageMark['fate']>): void {
    const mark = this.#inFlight.get(id)
    if (mark === undefined) return
    this.#inFlight.delete(id)
    this.#reportEnd(mark, endUs, outcome)
  }

  #reportEnd(mark: Mark, endUs: number | null, outcome: MessageMark['fate']): void {
    mark.endUs = endUs
    mark.fate = outcome
    if (!this.#marks.includes(mark)) this.#updatedMarks.push({ ...mark })
  }

  /** In a live run, a message is lost without an event when its sender or receiver crashes. */
  #onCrash(node: NodeId, timeUs: number): void {
    for (const { id, from, to } of [...this.#inFlight.values()])
      if (from === node || to === node) this.#onEnd(id, timeUs, 'down')
  }
}
