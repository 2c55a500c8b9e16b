import { jsonDifference } from '../base/json-difference.ts'
import { unreachable } from '../base/unreachable.ts'
import type { Handling, MessagePattern } from '../model/intervention.ts'
import type { Address } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import { editProblem } from './edit-problem.ts'

/** A message on its way, as far as hands look at it. */
export interface InFlightMessage {
  readonly from: Address
  readonly to: Address
  readonly message: Message
}

/** What is to be done to messages to come. Its pattern counts down: `skip` and `count` are what is left of them. */
export interface MessageRule {
  readonly next: MessagePattern
  readonly how: Handling
}

/** What people want to be done to messages that will be sent. Both drivers ask it of each message that a rule may mean. */
export class MessageRules {
  #rules: readonly MessageRule[] = []

  /** Those that still wait for messages, oldest first. */
  get left(): readonly MessageRule[] {
    return this.#rules
  }

  add(rule: MessageRule): void {
    this.#rules = [...this.#rules, rule]
  }

  clear(): void {
    this.#rules = []
  }

  /** What the first rule that means it wants to be done to a message that was just sent; null: nothing. */
  rulingOn(inFlight: InFlightMessage): Handling | null {
    const rule = this.#rules.find(({ next, how }) => fits(next, inFlight) && canHappen(how, inFlight.message))
    if (rule === undefined) return null
    const { skip = 0, count = 1 } = rule.next
    if (skip > 0) this.#replace(rule, { skip: skip - 1 })
    else if (count !== null) this.#replace(rule, { count: count - 1 })
    return skip > 0 ? null : rule.how
  }

  #replace(rule: MessageRule, left: Pick<MessagePattern, 'skip' | 'count'>): void {
    const rest = { ...rule, next: { ...rule.next, ...left } }
    this.#rules = this.#rules.flatMap((one) => (one !== rule ? [one] : left.count === 0 ? [] : [rest]))
  }
}

/**
 * Of messages on their way, in the order in which they were sent, those that somebody means; where there is none to which
 * this can be done, why: a sentence without its point.
 */
export function meantOf<M extends InFlightMessage & { readonly id: number }>(
  which: number | MessagePattern,
  how: Handling,
  messages: readonly M[],
): readonly M[] | string {
  if (typeof which !== 'number') {
    const { skip = 0, count = 1 } = which
    const meant = fitting(which, how, messages).slice(skip, count === null ? undefined : skip + count)
    return meant.length > 0 ? meant : 'no matching message is in flight'
  }
  const inFlight = messages.find(({ id }) => id === which)
  if (inFlight === undefined) return `message ${which} is not in flight`
  const problem = how.kind === 'edit' ? editProblem(inFlight.message, how.members) : null
  return problem === null ? [inFlight] : `message ${which} cannot be edited: ${problem}`
}

/** One of them by what it is: in another run it has another number. */
export function namedByKind<M extends InFlightMessage>(
  inFlight: M,
  how: Handling,
  messages: readonly M[],
): MessagePattern {
  const pattern = { type: inFlight.message.type, to: inFlight.to }
  const skip = fitting(pattern, how, messages).indexOf(inFlight)
  return skip === 0 ? pattern : { ...pattern, skip }
}

/**
 * What becomes of a message that would have arrived at `dueUs` (infinite: it is held): when it arrives, never if there is
 * no time; and what it says then, where its arrival must say that again.
 */
export function handled(
  message: Message,
  how: Handling,
  { dueUs, nowUs }: { readonly dueUs: number; readonly nowUs: number },
): { readonly arrivalsUs: readonly number[]; readonly restated: Message | null } {
  const later = (ms: number): number => (dueUs === Infinity ? nowUs : dueUs) + Math.round(ms * 1000)
  switch (how.kind) {
    case 'hold':
      return { arrivalsUs: [Infinity], restated: null }
    case 'deliver':
      return { arrivalsUs: [nowUs], restated: null }
    case 'drop':
      return { arrivalsUs: [], restated: null }
    case 'delay':
      return { arrivalsUs: [later(how.byMs)], restated: null }
    case 'double':
      return { arrivalsUs: [dueUs, later(how.afterMs)], restated: message }
    case 'edit':
      return { arrivalsUs: [dueUs], restated: { ...message, ...how.members } }
    default:
      return unreachable(how)
  }
}

function fitting<M extends InFlightMessage>(
  pattern: MessagePattern,
  how: Handling,
  messages: readonly M[],
): M[] {
  return messages.filter((inFlight) => fits(pattern, inFlight) && canHappen(how, inFlight.message))
}

function fits(pattern: MessagePattern, { from, to, message }: InFlightMessage): boolean {
  return (
    (pattern.type ?? message.type) === message.type &&
    (pattern.from ?? from) === from &&
    (pattern.to ?? to) === to &&
    has(message, pattern.members ?? {})
  )
}

function has(message: Message, members: NonNullable<MessagePattern['members']>): boolean {
  const own = message as unknown as { readonly [name: string]: unknown }
  return Object.entries(members).every(([name, value]) => jsonDifference(own[name], value) === null)
}

function canHappen(how: Handling, message: Message): boolean {
  return how.kind !== 'edit' || editProblem(message, how.members) === null
}
