import type { Address, NodeId } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import type { TraceEvent } from './event.ts'

/** A message on its way. */
export interface SentMessage {
  readonly id: number
  /** Of its sending, in the trace. */
  readonly seq: number
  readonly from: Address
  readonly to: Address
  readonly sentUs: number
  readonly message: Message
  /** A traitor sent it in that node's name. */
  readonly as?: NodeId
  /**
   * One of its ends has died since: on a real wire it died with it and nobody tells, unless a fault had it on a way of its
   * own. It is not shown, but may still arrive.
   */
  readonly isDoubtful?: true
}

/** A fold over a full trace: what was sent and has neither arrived nor been lost. */
export class MessagesInFlight {
  readonly #inFlight: Map<number, SentMessage>
  readonly #recordsEveryDrop: boolean

  constructor(
    driver: { readonly recordsEveryDrop: boolean },
    kept: ReadonlyMap<number, SentMessage> = new Map(),
  ) {
    this.#inFlight = new Map(kept)
    this.#recordsEveryDrop = driver.recordsEveryDrop
  }

  /** All of it, in the order of sending; shared with the fold. */
  get all(): ReadonlyMap<number, SentMessage> {
    return this.#inFlight
  }

  /** What is there for sure. */
  get certain(): SentMessage[] {
    return [...this.#inFlight.values()].filter(({ isDoubtful }) => isDoubtful !== true)
  }

  see(event: TraceEvent): void {
    if (event.kind === 'sent') {
      const { id, seq, from, to, message, as, timeUs } = event
      const named = as === undefined ? {} : { as }
      this.#inFlight.set(id, { id, seq, from, to, sentUs: timeUs, message, ...named })
    } else if (event.kind === 'delivered' || event.kind === 'dropped') this.#inFlight.delete(event.id)
    else if (event.kind === 'crashed' && !this.#recordsEveryDrop) this.#doubt(event.node)
  }

  #doubt(end: NodeId): void {
    for (const [id, inFlight] of this.#inFlight)
      if (inFlight.from === end || inFlight.to === end)
        this.#inFlight.set(id, { ...inFlight, isDoubtful: true })
  }
}
