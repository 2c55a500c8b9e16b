import { unreachable } from '../base/unreachable.ts'
import { handled, meantOf, MessageRules, type MessageRule } from '../fault/message-rules.ts'
import { timerProblem, type DeedAction, type Handling } from '../model/intervention.ts'
import type { ClientId, NodeId } from '../model/identity.ts'
import type { Happening } from '../trace/event.ts'
import type { Agenda, Entry } from './agenda.ts'
import type { Mail } from './planned.ts'
import type { SimulatedClient } from './simulated-client.ts'
import type { SimulatedNode } from './simulated-node.ts'

/** What hands reach in virtual time. */
export interface Reach {
  readonly agenda: Agenda
  readonly nodes: ReadonlyMap<NodeId, SimulatedNode>
  readonly clients: ReadonlyMap<ClientId, SimulatedClient>
  readonly emit: (happening: Happening) => void
  readonly configure: (change: DeedAction & { readonly kind: 'configure' }) => void
  /** Nodes may meet what no protocol would say: from now on one that trips over it stops, alone. */
  readonly deceive: () => void
}

/**
 * What people do to a run, by hand or by its schedule. Each deed is done between two events of virtual time and leaves
 * the streams of chance alone, so that the same deeds at the same times give the same trace.
 */
export class Hands {
  readonly #reach: Reach
  readonly #rules = new MessageRules()

  constructor(reach: Reach) {
    this.#reach = reach
  }

  /** Why it would do nothing now, as a sentence without its point, or null. */
  problemOf(deed: DeedAction): string | null {
    const { nodes } = this.#reach
    switch (deed.kind) {
      case 'administer':
        return nodes.get(deed.node)!.isUp ? null : `${deed.node} is down and cannot receive a command`
      case 'fire':
        return timerProblem(deed, [...nodes.get(deed.node)!.moment.timers.keys()])
      case 'handle': {
        const meant = this.#meantBy(deed)
        return typeof meant === 'string' ? meant : null
      }
      case 'configure': {
        const fixed = [...new Set([...nodes.values()].flatMap((node) => node.fixedOf(deed)))]
        return fixed.length === 0 ? null : `${fixed.join(', ')} cannot be changed while the nodes are running`
      }
      case 'ask':
      case 'intercept':
        return null
      default:
        return unreachable(deed)
    }
  }

  act(deed: DeedAction): void {
    const { nodes, clients, emit, configure } = this.#reach
    const isVain = this.problemOf(deed) !== null
    // The node itself tells of a command, when it takes it.
    if (deed.kind !== 'administer') emit({ kind: 'intervened', deed, ...(isVain ? { isVain } : {}) })
    if (isVain) return
    switch (deed.kind) {
      case 'administer':
        return nodes.get(deed.node)!.administer(deed.command)
      case 'configure':
        return configure(deed)
      case 'ask':
        return clients.get(deed.client)!.feed({ kind: 'prompted', operation: deed.operation })
      case 'fire':
        return nodes.get(deed.node)!.hasten(deed.timer)
      case 'handle': {
        const meant = this.#meantBy(deed)
        if (typeof meant === 'string') return
        for (const { entry } of meant) this.#reach.agenda.remove(entry)
        for (const { entry } of meant) this.handle(entry.what.mail, entry.atUs, deed.how)
        return
      }
      case 'intercept':
        return this.#rules.add({ next: deed.next, how: deed.how })
      default:
        return unreachable(deed)
    }
  }

  /** The working time is over: no rule holds any more, and what was held arrives. */
  letGo(): void {
    const { agenda } = this.#reach
    this.#rules.clear()
    for (const entry of agenda.entries) {
      if (entry.atUs !== Infinity) continue
      agenda.remove(entry)
      agenda.after(0, entry.what)
    }
  }

  /** Those that still wait for messages. */
  get rules(): readonly MessageRule[] {
    return this.#rules.left
  }

  continueFrom(rules: readonly MessageRule[]): void {
    for (const rule of rules) this.#rules.add(rule)
  }

  /** What is to be done to a message that was just sent; null: nothing. */
  rulingOn(mail: Mail): Handling | null {
    return this.#rules.rulingOn(mail)
  }

  /** `dueUs`: when the message would have arrived; infinite: it is held. */
  handle(mail: Mail, dueUs: number, how: Handling): void {
    const { agenda, emit, deceive } = this.#reach
    const { id, from, to, message } = mail
    const { arrivalsUs, restated } = handled(message, how, { dueUs, nowUs: agenda.nowUs })
    if (arrivalsUs.length === 0) emit({ kind: 'dropped', id, from, to, reason: 'hand' })
    if (how.kind === 'edit') deceive()
    const sent = restated === null ? mail : { ...mail, message: restated, isRestated: true }
    for (const atUs of arrivalsUs) agenda.after(atUs - agenda.nowUs, { kind: 'arrive', mail: sent })
  }

  #meantBy({ message, how }: DeedAction & { readonly kind: 'handle' }): readonly Reachable[] | string {
    const isArrival = (entry: Entry): entry is Arrival => entry.what.kind === 'arrive'
    const mails = this.#reach.agenda.entries.filter(isArrival).map((entry) => ({ ...entry.what.mail, entry }))
    return meantOf(
      message,
      how,
      mails.sort((a, b) => a.id - b.id),
    )
  }
}

type Arrival = Entry & { readonly what: { readonly kind: 'arrive' } }
type Reachable = Mail & { readonly entry: Arrival }
