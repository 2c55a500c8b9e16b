/**
 * Decides which utterances a transcript lists, and with which weight (a row's priority where room is short). An utterance
 * is one thing that could be listed, and `Lister.take` has a case for each kind. `drafts.ts` then folds it: it merges the
 * utterance with like ones into one row.
 *
 * For example, a client sends a write to n1. n1's handling of that input is a step, in which it may give reasons for what it
 * does, record notes such as a new role, and send messages. The write with all the steps that it causes is an exchange.
 * If the user has sent the write, its exchange is "told", or listed in full; `told-exchanges.ts` chooses a few more. Of any
 * other exchange, only what is unusual is listed: what a healthy cluster never does.
 */
import { unreachable } from '../base/unreachable.ts'
import type { Reason } from '../model/display/guide.ts'
import { operationText } from '../model/display/operation-text.ts'
import { isClient, isOwnClient } from '../model/identity.ts'
import { isRoleNote } from '../model/note.ts'
import { isReadOnly } from '../model/operation.ts'
import { textFor, verbatim, type CatalogueText } from '../text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { describeEvent } from '../narrative/describe-event.ts'
import { narrate } from '../narrative/narration.ts'
import { Drafts, joinRequest, type Draft } from './drafts.ts'
import { MessageLister, type SentMessage } from './message-lister.ts'
import { isSaidByMove, MoveLister } from './move-lister.ts'
import type { MoveContext } from './move-text.ts'
import { isOwn, type Exchange, type Step, type Utterance } from './utterances.ts'
import { unusualReasonWeight, weights } from './weights.ts'

export interface ListOptions extends MoveContext {
  /** The faults, heals and interventions to list, in order. */
  readonly moves: readonly TraceEvent[]
  /**
   * The sorts that a healthy cluster has too, where a sort is an utterance's type without its values. Every other sort is
   * unusual. Null if they are unknown.
   */
  readonly routine: ReadonlySet<string> | null
  /** The ids of the reasons that are a choice between answers. */
  readonly decisions: ReadonlySet<string>
}

/** The number of rows that one sort may have between two moves. */
const rowsMax = { event: 3, newLeader: 3, narratedReason: 2, otherReason: 1 }

/** Takes the utterances in order. */
export class Lister {
  readonly drafts: Drafts
  readonly #options: ListOptions
  readonly #told: ReadonlySet<Exchange>
  readonly #moveSeqs: ReadonlySet<number>
  readonly #moveLister: MoveLister
  readonly #messageLister: MessageLister
  /** The steps that have an unusual reason, and so have their messages listed. */
  readonly #unusualSteps = new Set<Step>()
  readonly #requests = new Map<Exchange, Draft>()

  constructor(told: ReadonlySet<Exchange>, options: ListOptions) {
    this.drafts = new Drafts(told)
    this.#options = options
    this.#told = told
    this.#moveSeqs = new Set(options.moves.map(({ seq }) => seq))
    this.#moveLister = new MoveLister(this.drafts, options)
    this.#messageLister = new MessageLister(this.drafts, options.info, options.routine)
  }

  take(utterance: Utterance): void {
    if (this.#isMove(utterance)) return this.#takeMove(utterance)
    const isTold = this.#told.has(utterance.step.exchange)
    // All nodes say the same when they first start.
    const isStartUp = utterance.step.isFirst && utterance.kind !== 'message'
    if (isStartUp) return
    if (this.#precedesMoves(utterance) && !isTold) return
    switch (utterance.kind) {
      case 'message':
        return this.#takeMessage(utterance, isTold)
      case 'reasons':
        return this.#takeReason(utterance, isTold)
      case 'note':
        return this.#takeNote(utterance)
      case 'event':
        return this.#takeEvent(utterance)
      case 'request':
        if (isTold) this.#takeRequest(utterance, weights.decisive)
        return
      case 'answer':
        if (isTold || isOwn(utterance)) this.#takeAnswer(utterance)
        return
      default:
        return unreachable(utterance)
    }
  }

  /** The reasons that a node gives at a move, such as at its restart, share the move's event but are no move. */
  #isMove({ kind, event }: Utterance): boolean {
    return this.#moveSeqs.has(event.seq) && kind !== 'reasons'
  }

  #precedesMoves({ event }: Utterance): boolean {
    const [firstMove] = this.#options.moves
    return firstMove !== undefined && event.seq < firstMove.seq
  }

  #isUnusual(sort: string): boolean {
    return this.#options.routine?.has(sort) === false
  }

  /** A request of the user's is a move too, but has the row of a request. */
  #takeMove(move: Utterance): void {
    if (move.kind === 'request') this.#takeRequest(move, weights.move)
    else this.#moveLister.take(move)
  }

  /** A client's messages have no rows. They are shown in the row of their request, if that is listed. */
  #takeMessage(message: SentMessage, isTold: boolean): void {
    const { step, mark } = message
    if (isClient(mark.from)) {
      const request = this.#requests.get(step.exchange)
      if (request !== undefined) joinRequest(request, mark)
    } else this.#messageLister.take(message, { isTold, hasUnusualReason: this.#unusualSteps.has(step) })
  }

  #takeRequest(utterance: Utterance, weight: number): void {
    const { exchange } = utterance.step
    const { client, operation } = exchange.request!
    const text = verbatim(operationText(operation))
    const draft = this.drafts.add(utterance, { kind: 'request', text, weight })
    draft.from.add(client)
    this.#requests.set(exchange, draft)
  }

  /** If another request of the user's is listed too, the answer's row says which request it answers. */
  #takeAnswer(utterance: Utterance): void {
    const event = utterance.event as EventOf<'completed'>
    const { exchange } = utterance.step
    const hasOtherUserRequest = [...this.#requests.keys()].some(
      (other) => other !== exchange && other.request?.isOwn,
    )
    const requestText = this.#requests.get(exchange)?.text ?? undefined
    const draft = this.drafts.add(utterance, {
      kind: 'answer',
      text: answerText(event, exchange),
      aside: hasOtherUserRequest ? requestText : undefined,
      weight: isOwn(utterance) ? weights.ownAnswer : weights.answer,
    })
    draft.from.add(event.client)
  }

  /**
   * An unusual note is listed unless its step already has a row for an unusual reason, which says more. A note about a new
   * role is also left out if its step has another note.
   */
  #takeNote(utterance: Utterance & { readonly kind: 'note' }): void {
    const { event, step, sort, text } = utterance
    const isRole = event.kind === 'noted' && isRoleNote(event.note)
    const isRedundant = this.#unusualSteps.has(step) || (isRole && step.notes.length > 1)
    if (isRedundant || this.#options.routine?.has(sort)) return
    const noteWeight = isRole ? weights.minor : weights.narrated
    const weight = step.beginsToLead ? weights.newLeader : noteWeight
    this.drafts.fold(
      utterance,
      { kind: 'event', text, weight },
      { kind: 'event', sort, rowsMax: rowsMax.event },
    )
  }

  #takeEvent(utterance: Utterance): void {
    const { event } = utterance
    // `starved` only says that this computer was too busy to run a node.
    if (!('node' in event) || event.kind === 'starved' || isSaidByMove(event, this.#options.moves)) return
    const isFirstStart = event.kind === 'started' && event.incarnation === 1
    if (isFirstStart) return
    const [text] = narrate(event, () => null)
    if (text === undefined) return
    const content = { kind: 'event', text, weight: weights.narrated } as const
    this.drafts.fold(utterance, content, { kind: 'event', sort: text.key, rowsMax: rowsMax.event })
  }

  /**
   * An unusual reason is always listed. A usual one is listed only in a told exchange, and only if its step replies to the
   * client, or makes a choice and then asks another node. A mere redirect counts as usual.
   */
  #takeReason(utterance: Utterance, isTold: boolean): void {
    const { step } = utterance
    const reason = this.#mainReason(step)
    const isUnusual = this.#isUnusualReason(step, reason)
    const isDecisive = step.reply || (this.#isChoice(reason) && step.asks)
    const isListed = isUnusual || (isTold && isDecisive)
    if (!isListed) return
    if (isUnusual) this.#unusualSteps.add(step)
    const { text, node, rules } = reason
    const weight = this.#reasonWeight(step, reason)
    this.drafts.fold(
      utterance,
      { kind: 'reason', text, rule: rules[0], aside: answeredText(step), weight },
      { kind: 'reason', node, sort: text.key, rowsMax: this.#reasonRowsMax(step) },
    )
  }

  /**
   * Chooses the one reason that a step's row gives. Reasons that cite a rule of the protocol come first; among them, the
   * unusual ones; and among those, a choice, unless the node begins to lead in this step.
   */
  #mainReason({ reasons, beginsToLead }: Step): Reason {
    const ruled = reasons.filter(({ rules }) => rules.length > 0)
    const unusual = ruled.filter(({ text }) => this.#isUnusual(text.key))
    const candidates = unusual.length > 0 ? unusual : ruled
    const choice = beginsToLead ? undefined : candidates.find((one) => this.#isChoice(one))
    return choice ?? candidates[0] ?? reasons[0]!
  }

  #reasonWeight(step: Step, reason: Reason): number {
    if (this.#isUnusualReason(step, reason)) {
      const traits = { isChoice: this.#isChoice(reason), isNarrated: this.#isNarrated(step) }
      return unusualReasonWeight(step, reason, traits)
    }
    return isMereRedirect(step) ? weights.minor : weights.decisive
  }

  #reasonRowsMax(step: Step): number {
    if (step.beginsToLead) return rowsMax.newLeader
    return this.#isNarrated(step) ? rowsMax.narratedReason : rowsMax.otherReason
  }

  #isUnusualReason(step: Step, { text }: Reason): boolean {
    return this.#isUnusual(text.key) && !isMereRedirect(step)
  }

  #isChoice({ id }: Reason): boolean {
    return this.#options.decisions.has(id)
  }

  /** Whether the step has an unusual note, which the list of events narrates too. */
  #isNarrated({ notes }: Step): boolean {
    return notes.some((sort) => this.#isUnusual(sort))
  }
}

function isMereRedirect({ reply, changesRole }: Step): boolean {
  return reply === 'redirected' && !changesRole
}

/** Names whom the step answers. A reason may say "you" or "the client", and the row above it may be about another. */
function answeredText({ answered = [], changesRole }: Step): CatalogueText | undefined {
  if (answered.length === 0 || changesRole || answered.some(isOwnClient)) return undefined
  return textFor('transcript.answers', { askers: [...new Set(answered)].join(' ') })
}

function answerText(event: EventOf<'completed'>, { request }: Exchange): CatalogueText {
  const { values } = describeEvent(event, () => null, {})[0]!
  const isDone = event.outcome === 'ok' && event.value === null && request?.operation.f !== 'read'
  if (isDone) return textFor('transcript.answer.done', values)
  const isUnansweredRead = event.outcome === 'info' && request !== undefined && isReadOnly(request.operation)
  return textFor(`transcript.answer.${isUnansweredRead ? 'unansweredRead' : event.outcome}`, values)
}
