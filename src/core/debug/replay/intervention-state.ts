import { handled, meantOf, MessageRules, type MessageRule } from '../../fault/message-rules.ts'
import type { Handling } from '../../model/intervention.ts'
import type { Message } from '../../model/message.ts'
import type { MailMoment } from '../../simulator/moment.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { SentMail } from '../../trace/messages-in-flight.ts'

/** What hands made of a message that is still on its way. */
interface Fate {
  readonly message: Message
  readonly isHeld: boolean
}

export interface KeptHands {
  readonly rules: readonly MessageRule[]
  readonly fates: ReadonlyMap<number, Fate>
}

/**
 * A fold over a full trace: which rules over messages are in force, which messages are held and which say something else than
 * they did. A message that a fault took away before a rule saw it counts for the rule all the same.
 */
export class HandsStanding {
  readonly #rules = new MessageRules()
  readonly #fates: Map<number, Fate>

  constructor(kept: KeptHands | null = null) {
    for (const rule of kept?.rules ?? []) this.#rules.add(rule)
    this.#fates = new Map(kept?.fates)
  }

  /** Shared with the fold. */
  get now(): KeptHands {
    return { rules: this.#rules.left, fates: this.#fates }
  }

  /** Messages on their way as they will arrive. */
  underWay(mails: readonly SentMail[]): MailMoment[] {
    return mails.map((mail) => {
      const fate = this.#fates.get(mail.id)
      if (fate === undefined) return mail
      return { ...mail, message: fate.message, ...(fate.isHeld ? { dueUs: null } : {}) }
    })
  }

  /** `mails`: what is on its way by then. */
  see(event: TraceEvent, mails: () => readonly SentMail[]): void {
    if (event.kind === 'delivered' || event.kind === 'dropped') this.#fates.delete(event.id)
    else if (event.kind === 'intervened' && event.isVain !== true) this.#onDeed(event, mails)
    else if (event.kind === 'sent' && this.#rules.left.length > 0) {
      const how = this.#rules.rulingOn(event)
      if (how !== null) this.#handle(event, how)
    }
  }

  #onDeed({ deed }: EventOf<'intervened'>, mails: () => readonly SentMail[]): void {
    if (deed.kind === 'intercept') this.#rules.add({ next: deed.next, how: deed.how })
    if (deed.kind !== 'handle') return
    const meant = meantOf(deed.message, deed.how, this.underWay(mails()))
    if (typeof meant !== 'string') for (const mail of meant) this.#handle(mail, deed.how)
  }

  #handle({ id, message }: Pick<MailMoment, 'id' | 'message'>, how: Handling): void {
    const dueUs = this.#fates.get(id)?.isHeld === true ? Infinity : 0
    const { arrivalsUs, restated } = handled(message, how, { dueUs, nowUs: 0 })
    this.#fates.set(id, { message: restated ?? message, isHeld: arrivalsUs[0] === Infinity })
  }
}
