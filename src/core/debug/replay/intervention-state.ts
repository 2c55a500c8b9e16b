import { handled, meantOf, MessageRules, type MessageRule } from '../../fault/message-rules.ts'
import type { Handling } from '../../model/intervention.ts'
import type { Message } from '../../model/message.ts'
import type { MessageMoment } from '../../driver/moment.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { SentMessage } from '../../trace/messages-in-flight.ts'

/** What hands made of a message that is still on its way. */
interface Fate {
  readonly message: Message
  readonly isHeld: boolean
}

export interface SavedInterventionState {
  readonly rules: readonly MessageRule[]
  readonly fates: ReadonlyMap<number, Fate>
}

/**
 * A fold over a full trace: which rules over messages are in force, which messages are held and which say something else than
 * they did. A message that a fault took away before a rule saw it counts for the rule all the same.
 */
export class InterventionState {
  readonly #rules = new MessageRules()
  readonly #fates: Map<number, Fate>

  constructor(kept: SavedInterventionState | null = null) {
    for (const rule of kept?.rules ?? []) this.#rules.add(rule)
    this.#fates = new Map(kept?.fates)
  }

  /** Shared with the fold. */
  get now(): SavedInterventionState {
    return { rules: this.#rules.left, fates: this.#fates }
  }

  /** Messages on their way as they will arrive. */
  underWay(messages: readonly SentMessage[]): MessageMoment[] {
    return messages.map((inFlight) => {
      const fate = this.#fates.get(inFlight.id)
      if (fate === undefined) return inFlight
      return { ...inFlight, message: fate.message, ...(fate.isHeld ? { dueUs: null } : {}) }
    })
  }

  /** `mails`: what is on its way by then. */
  see(event: TraceEvent, messages: () => readonly SentMessage[]): void {
    if (event.kind === 'delivered' || event.kind === 'dropped') this.#fates.delete(event.id)
    else if (event.kind === 'intervened' && event.isVain !== true) this.#onIntervention(event, messages)
    else if (event.kind === 'sent' && this.#rules.left.length > 0) {
      const how = this.#rules.rulingOn(event)
      if (how !== null) this.#handle(event, how)
    }
  }

  #onIntervention(
    { deed: intervention }: EventOf<'intervened'>,
    messages: () => readonly SentMessage[],
  ): void {
    if (intervention.kind === 'intercept') this.#rules.add({ next: intervention.next, how: intervention.how })
    if (intervention.kind !== 'handle') return
    const meant = meantOf(intervention.message, intervention.how, this.underWay(messages()))
    if (typeof meant !== 'string') for (const inFlight of meant) this.#handle(inFlight, intervention.how)
  }

  #handle({ id, message }: Pick<MessageMoment, 'id' | 'message'>, how: Handling): void {
    const dueUs = this.#fates.get(id)?.isHeld === true ? Infinity : 0
    const { arrivalsUs, restated } = handled(message, how, { dueUs, nowUs: 0 })
    this.#fates.set(id, { message: restated ?? message, isHeld: arrivalsUs[0] === Infinity })
  }
}
