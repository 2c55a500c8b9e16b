/** Where the screen follows one request at a time, leaves out the items that are about something else. */
import type { Experiment } from '../experiment/experiment.ts'
import { isClient, type Address } from '../model/identity.ts'
import { isOfRequest, type ExpansionOptions } from './expanded-exchanges.ts'
import type { Exchange, Item, Step } from './items.ts'
import { followsOneRequest, hasSeparateRequests, isRequest } from './subjects.ts'

export interface FocusOptions extends ExpansionOptions {
  readonly experiment: Experiment
  /** The templates that a healthy cluster has too. Null if they are unknown. */
  readonly routine: ReadonlySet<string> | null
  /** Before this event, the run has had no bug, and no move but requests. */
  readonly disturbedSeq: number
}

/** A fault that follows the user's request this soon is aimed at it. */
const requestUs = 500_000

export function ofOneRequest(items: Item[], options: FocusOptions): Item[] {
  if (!followsOneRequest(options.experiment)) return items
  const direct = withoutDetours(withoutOthersReplies(withoutBackground(items, options), options), options)
  return withoutRepeatedDoubts(withoutEchoes(direct, options))
}

/**
 * If the subject is a request of the user's, leaves out her earlier ones, and the workload's until her next move. If it is
 * the request whose turn it is, leaves out what came before.
 */
function withoutBackground(items: Item[], { moves, waiting, followsTurns }: FocusOptions): Item[] {
  if (moves.length === 0 && followsTurns) {
    const start = items.findLastIndex(({ kind }) => kind === 'request')
    return start === -1 ? [] : items.slice(start)
  }
  const request = moves.findLast(isRequest)
  if (request === undefined) return items
  const laterSeq = moves.find(({ timeUs }) => timeUs > request.timeUs + requestUs)?.seq ?? Infinity
  return items.filter(({ event, step: { exchange, beginsToLead, discards } }) => {
    if (event.seq < moves[0]!.seq) return false
    if (beginsToLead || discards || exchange.request === undefined) return true
    if (moves.some(({ seq }) => seq === event.seq) || isOfRequest(exchange, waiting)) return true
    return exchange.request.isOwn
      ? (exchange.invocation?.seq ?? Infinity) >= moves[0]!.seq
      : event.seq >= laterSeq
  })
}

/**
 * In a shared log, the copy of an entry also confirms the earlier ones, so a step of one request may reply to another. Its
 * reasons are then about that other entry.
 */
function withoutOthersReplies(items: Item[], { experiment }: FocusOptions): Item[] {
  if (hasSeparateRequests(experiment)) return items
  return items.filter(({ kind, step: { exchange, reply, answered = [], beginsToLead, discards } }) => {
    if (kind !== 'reasons' || reply === undefined || beginsToLead || discards) return true
    return exchange.request === undefined || answered.includes(exchange.request.client)
  })
}

/**
 * In a shared log, an entry may overtake that of another request. It is then refused, and sent again. Without a fault,
 * this detour reads like a failure of the request, so it is left out, with every reason but that of the reply.
 */
function withoutDetours(items: Item[], { experiment, routine, disturbedSeq }: FocusOptions): Item[] {
  if (hasSeparateRequests(experiment) || routine === null) return items
  const detours = new Set<Step>()
  return items.filter(({ kind, event, step, template }) => {
    const { exchange, cause, reasons, reply, beginsToLead } = step
    if (event.seq >= disturbedSeq || exchange.request === undefined || beginsToLead) return true
    const isUnusual = !isClient(step.receivedFrom ?? '') && reasons.some(({ text }) => !routine.has(text.key))
    if (isUnusual || (cause !== undefined && detours.has(cause))) detours.add(step)
    if (kind === 'message' && step.node !== undefined && !routine.has(template)) return false
    return reply !== undefined || (kind !== 'reasons' && !detours.has(step))
  })
}

/**
 * A node that has replied to the client may still get a message, such as a yes vote after a no, and repeats its decision.
 * Without a fault, that adds nothing, so it is left out together with the second arrival of the decision.
 */
function withoutEchoes(items: Item[], { disturbedSeq }: FocusOptions): Item[] {
  const replies = new Map<Exchange, Step>()
  const firstArrivals = new Map<string, Step>()
  return items.filter(({ event, step }) => {
    const { exchange, node, reply, receivedFrom, receivedTemplate } = step
    if (reply !== undefined && reply !== 'redirected') replies.set(exchange, step)
    const isAfterReply = replies.has(exchange) && reply === undefined && receivedFrom !== undefined
    if (!isAfterReply || event.seq >= disturbedSeq) return true
    const arrival = [exchange.cause.seq, receivedFrom, node, receivedTemplate].join()
    return node !== replies.get(exchange)!.node && firstArrivals.getOrInsert(arrival, step) === step
  })
}

/**
 * A node in doubt gives the same reasons at each timeout. Just after the move that ends its wait, they would read as the
 * move's result, so each is listed only once.
 */
function withoutRepeatedDoubts(items: Item[]): Item[] {
  const inDoubt = new Set<Address | undefined>()
  const given = new Set<string>()
  return items.filter(({ kind, event, step: { node, reasons } }) => {
    if (event.kind === 'noted' && event.note.kind === 'blocked') inDoubt.add(event.node)
    if (event.kind === 'noted' && event.note.kind === 'unblocked') inDoubt.delete(event.node)
    if (event.kind === 'crashed') inDoubt.delete(event.node)
    if (kind !== 'reasons') return true
    const words = JSON.stringify([node, reasons.map(({ text }) => text)])
    const isRepeated = inDoubt.has(node) && given.has(words)
    given.add(words)
    return !isRepeated
  })
}
