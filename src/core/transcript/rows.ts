/**
 * Selects the rows of the transcript, the short account of a run that stands beside the cluster. A run has thousands of
 * messages, and the transcript has room for a few rows, so it lists two things:
 *
 * 1. A few exchanges in full, such as the user's request. These are "told"; `told-exchanges.ts` chooses them.
 * 2. Of all other exchanges, only what is unusual: what a healthy cluster never does, such as a vote, or a lost heartbeat.
 *
 * The terms, most of which come from `utterances.ts`:
 *
 * - An utterance is one thing that could be listed: a message, a node's reasons, a note, a request, an answer or an event.
 * - A reason is a node's explanation of what it does. A note is a fact that it records in the trace, such as a new role.
 * - A sort is an utterance's type without its values. A mark is the summary of one message, with its fate.
 * - A step is one node's handling of one input. An exchange is a request or timeout with all the steps that it causes.
 * - A move is a fault, a heal or an intervention. A burst is a series of moves in quick succession.
 * - An echo is a row whose sort already has a row from another step since the last burst began.
 * - A request is "own" if the user has sent it, and not the workload.
 *
 * This file decides whether an utterance is listed, and with which weight (its priority where room is short). `drafts.ts`
 * then folds it: it merges the utterance with like ones into one row.
 */
import type { Reason } from '../model/display/guide.ts'
import { operationText } from '../model/display/operation-text.ts'
import { purposeOf } from '../model/display/purpose.ts'
import { byName, isClient, isOwnClient, type Address } from '../model/identity.ts'
import { isRoleNote } from '../model/note.ts'
import { isReadOnly } from '../model/operation.ts'
import { textFor, verbatim, type CatalogueText } from '../text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { describeEvent } from '../narrative/describe-event.ts'
import { narrate } from '../narrative/narration.ts'
import { Drafts, joinRequest, repeat, togetherUs, type Draft } from './drafts.ts'
import { moveKey, moveText, type MoveContext } from './move-text.ts'
import { stoppingFaults, type Position } from './subjects.ts'
import { isOfRequest, toldExchanges, type ToldOptions } from './told-exchanges.ts'
import type { TranscriptRow } from './transcript.ts'
import { isLost, isOwn, isWrapped } from './utterances.ts'
import type { Exchange, Sending, Step, Utterance } from './utterances.ts'
import { ageExtras, lossExtra, unusualReasonWeight, weights } from './weights.ts'

export interface RowOptions extends MoveContext, ToldOptions {
  /** The moment that the transcript shows. Nothing later is listed. */
  readonly until: Position
  /** The sorts that a healthy cluster has too. Every other sort is unusual. Null if they are unknown. */
  readonly routine: ReadonlySet<string> | null
  /** The ids of the reasons that are a choice between answers. */
  readonly decisions: ReadonlySet<string>
  /** The nodes that are paused at that moment. */
  readonly paused: readonly Address[]
}

type Message = Utterance & Sending

/** The number of rows that one sort may have between two moves. */
const rowsMax = { event: 3, newLeader: 3, openRequest: 3, narratedReason: 2, unusualMessage: 2, other: 1 }
/** The number of messages whose details a row keeps. */
const marksMax = 24

export function rowsOf(utterances: readonly Utterance[], options: RowOptions): TranscriptRow[] {
  const past = pastOf(utterances, options.until)
  const lister = new Lister(toldExchanges(past, options), options)
  for (const utterance of past) lister.take(utterance)
  const drafts = lister.drafts.all
  const ages = ageExtras(
    drafts.map(({ first, weight }) => ({ seq: first.event.seq, weight })),
    burstSeqs(options.moves),
  )
  return drafts.map((draft, i) => rowOf({ ...draft, weight: draft.weight + ages[i]! }, options))
}

/** The utterances up to a moment. A message's mark has its fate if it has ended by then. */
function pastOf(utterances: readonly Utterance[], until: Position): Utterance[] {
  const isPast = ({ seq, timeUs }: Position): boolean => seq <= until.seq && timeUs <= until.timeUs
  return utterances
    .filter(({ event }) => isPast(event))
    .map((utterance) => {
      if (utterance.kind !== 'message' || !utterance.end || !isPast(utterance.end.event)) return utterance
      const { event, fate } = utterance.end
      return { ...utterance, mark: { ...utterance.mark, endUs: event.timeUs, fate } }
    })
}

/** The `seq` at which each burst of moves but the first begins. */
function burstSeqs(moves: readonly TraceEvent[]): number[] {
  return moves.flatMap(({ seq, timeUs }, i) =>
    i > 0 && timeUs - moves[i - 1]!.timeUs > togetherUs ? seq : [],
  )
}

function rowOf(draft: Draft, { paused, waiting }: RowOptions): TranscriptRow {
  const { first, from, repeats, weight, marks: byLink, ...content } = draft
  const marks = [...byLink.values()]
  const to = [...new Set(marks.map((mark) => mark.to))].sort(byName)
  const missed = to.filter((node) => marks.every((mark) => mark.to !== node || isLost(mark)))
  const isWaiting = draft.kind !== 'move' && isOfRequest(first.step.exchange, waiting)
  const isNewLeader = draft.kind !== 'message' && first.step.beginsToLead === true
  return {
    ...content,
    seq: first.event.seq,
    timeUs: first.event.timeUs,
    from: [...from].sort(byName),
    to,
    missed,
    paused: paused.filter((node) => marks.some((mark) => mark.to === node && mark.fate === null)),
    marks: marks.slice(0, marksMax),
    isOwn: isOwn(first),
    ...(isWaiting && { isWaiting }),
    ...(isNewLeader && { isNewLeader }),
    repeats: Math.max(0, ...repeats.values()),
    weight: draft.kind === 'message' ? weight + lossExtra(marks, missed.length, to.length) : weight,
  }
}

/** Takes the utterances in order. Each `#take…` method decides about one kind. */
class Lister {
  readonly drafts: Drafts
  readonly #options: RowOptions
  readonly #told: ReadonlySet<Exchange>
  readonly #moveSeqs: ReadonlySet<number>
  /** The steps that have an unusual reason, and so have their messages listed. */
  readonly #unusualSteps = new Set<Step>()
  readonly #requests = new Map<Exchange, Draft>()
  /** The moves of the latest row of moves. */
  #lastMoves: TraceEvent[] = []

  constructor(told: ReadonlySet<Exchange>, options: RowOptions) {
    this.drafts = new Drafts(told)
    this.#options = options
    this.#told = told
    this.#moveSeqs = new Set(options.moves.map(({ seq }) => seq))
  }

  take(utterance: Utterance): void {
    const { event, step } = utterance
    const isTold = this.#told.has(step.exchange)
    if (this.#moveSeqs.has(event.seq) && utterance.kind !== 'reasons') return this.#takeMove(utterance)
    const isStartUp = step.isFirst && utterance.kind !== 'message'
    const precedesMoves = event.seq < (this.#options.moves[0]?.seq ?? 0)
    // All nodes say the same when they first start. What precedes the first move matters only in a told exchange.
    if (isStartUp || (precedesMoves && !isTold)) return
    if (utterance.kind === 'message') this.#takeMessage(utterance, isTold)
    else if (utterance.kind === 'reasons') this.#takeReason(utterance, isTold)
    else if (utterance.kind === 'event') this.#takeEvent(utterance)
    else if (utterance.kind === 'request' && isTold) this.#takeRequest(utterance, weights.decisive)
    else if (utterance.kind === 'note') this.#takeNote(utterance)
    else if (event.kind === 'completed' && (isTold || isOwn(utterance))) this.#takeAnswer(utterance, event)
  }

  #isUnusual(sort: string): boolean {
    return this.#options.routine?.has(sort) === false
  }

  /** Consecutive moves of one kind share a row, such as the crashes of two nodes. */
  #takeMove(utterance: Utterance): void {
    const { event } = utterance
    if (utterance.kind === 'request') return this.#takeRequest(utterance, weights.move)
    this.drafts.closeRows()
    const previous = this.#lastMoves.at(-1)
    const beginsBurst = previous === undefined || event.timeUs - previous.timeUs > togetherUs
    if (beginsBurst) this.drafts.forgetEchoes()
    const moveAbove = this.#moveRowAbove()
    if (moveAbove !== null && moveKey(moveAbove.first.event) === moveKey(event)) {
      this.#lastMoves = [...this.#lastMoves, event]
      moveAbove.text = moveText(this.#lastMoves, this.#options)
      return
    }
    this.#lastMoves = [event]
    const text = moveText(this.#lastMoves, this.#options)
    if (moveAbove !== null && JSON.stringify(moveAbove.text) === JSON.stringify(text)) repeat(moveAbove)
    else this.drafts.add(utterance, { kind: 'move', text, weight: weights.move })
  }

  /** The last row, if it is a move's. Answers below it are ignored. */
  #moveRowAbove(): Draft | null {
    const last = this.drafts.all.findLast(({ kind }) => kind !== 'answer')
    return last?.kind === 'move' ? last : null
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
  #takeAnswer(utterance: Utterance, event: EventOf<'completed'>): void {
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
    if (!('node' in event) || event.kind === 'starved' || this.#isSaidByMove(event)) return
    const isFirstStart = event.kind === 'started' && event.incarnation === 1
    if (isFirstStart) return
    const [text] = narrate(event, () => null)
    if (text === undefined) return
    const content = { kind: 'event', text, weight: weights.narrated } as const
    this.drafts.fold(utterance, content, { kind: 'event', sort: text.key, rowsMax: rowsMax.event })
  }

  /** Whether the event only repeats a move's row: a pause, or a crash that lost no writes, of a node that a move stopped. */
  #isSaidByMove(event: TraceEvent): boolean {
    const isPlainStop = event.kind === 'paused' || (event.kind === 'crashed' && event.lost.length === 0)
    if (!isPlainStop) return false
    const { moves, injections } = this.#options
    return moves.some((move) => {
      const fault = 'fault' in move ? injections.get(move.fault) : undefined
      if (fault?.kind !== 'injected') return false
      return stoppingFaults.includes(fault.faultKind) && fault.targets.includes(event.node)
    })
  }

  /**
   * An unusual reason is always listed. A usual one is listed only in a told exchange, and only if its step replies to the
   * client, or makes a choice and then asks another node. A mere redirect counts as usual.
   */
  #takeReason(utterance: Utterance, isTold: boolean): void {
    const { step } = utterance
    const reason = this.#mainReason(step)
    const { text, node, rules, id } = reason
    // The step has an unusual note, which the list of events narrates too.
    const isNarrated = step.notes.some((sort) => this.#isUnusual(sort))
    const isChoice = this.#options.decisions.has(id)
    const isRedirect = step.reply === 'redirected' && !step.changesRole
    const isUnusual = this.#isUnusual(text.key) && !isRedirect
    const isDecisive = isTold && (step.reply || (isChoice && step.asks))
    if (!isUnusual && !isDecisive) return
    if (isUnusual) this.#unusualSteps.add(step)
    const usualWeight = isRedirect ? weights.minor : weights.decisive
    const weight = isUnusual ? unusualReasonWeight(step, reason, { isChoice, isNarrated }) : usualWeight
    const sortRowsMax = isNarrated ? rowsMax.narratedReason : rowsMax.other
    this.drafts.fold(
      utterance,
      { kind: 'reason', text, rule: rules[0], aside: answeredText(step), weight },
      { kind: 'reason', node, sort: text.key, rowsMax: step.beginsToLead ? rowsMax.newLeader : sortRowsMax },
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
    const choice = beginsToLead ? undefined : candidates.find(({ id }) => this.#options.decisions.has(id))
    return choice ?? candidates[0] ?? reasons[0]!
  }

  #takeMessage(message: Message, isTold: boolean): void {
    const { step, sort, mark } = message
    // A client's messages have no rows. They are shown in the row of their request, if that is listed.
    if (isClient(mark.from)) {
      const request = this.#requests.get(step.exchange)
      if (request !== undefined) joinRequest(request, mark)
      return
    }
    // A message's words are in the first person ("I have …"), so a node that only forwards it is not listed as a sender.
    // It is listed if the user has dropped the forwarded message by hand.
    const isPassedOn = step.heard === sort && mark.words !== undefined && mark.fate !== 'hand'
    if (isPassedOn) return
    if (message.isBackground) this.#takeHeartbeat(message, isTold)
    else this.#takeWork(message, isTold)
  }

  /** A heartbeat is listed if it serves a told request, as for a read in Raft, or if it is lost. */
  #takeHeartbeat(message: Message, isTold: boolean): void {
    const { step, sort, mark } = message
    const servesRequest = isTold && step.exchange.request !== undefined && !this.#isInnerResponse(message)
    const isMissed = isLost(mark) && !this.#isResponse(message)
    const isListed = servesRequest || (isMissed && (isTold || this.drafts.takesLostHeartbeat(sort, mark)))
    if (isListed) this.#foldMessage(message, weights.heartbeat, rowsMax.other)
  }

  /** Any other message between nodes is listed if it is unusual, is told, or follows from an unusual reason. */
  #takeWork(message: Message, isTold: boolean): void {
    const { step, sort, mark, event } = message
    const { request, answer } = step.exchange
    // If the routine is unknown, a message counts as unusual if no request has caused it.
    const isUnusual = this.#options.routine === null ? request === undefined : this.#isUnusual(sort)
    const isConsequence = isTold || this.#unusualSteps.has(step)
    const isListed = isUnusual || (isConsequence && !this.#isInnerResponse(message))
    if (!isListed) return
    // A told exchange may have more rows of a sort until its request is answered. What follows the answer often serves the
    // next request, and a group's inner protocol is a detail, so neither gets these rows.
    const precedesAnswer = answer === undefined || event.seq < answer.seq
    const isInnerMessage = isWrapped(mark.type)
    const hasMoreRows = isTold && precedesAnswer && !isInnerMessage
    const plainRowsMax = isUnusual ? rowsMax.unusualMessage : rowsMax.other
    const usualWeight = this.#isResponse(message) && isLost(mark) ? weights.minor : weights.ordinaryMessage
    const weight = isUnusual ? weights.decisive : usualWeight
    this.#foldMessage(message, weight, hasMoreRows ? rowsMax.openRequest : plainRowsMax)
  }

  #foldMessage(message: Message, weight: number, sortRowsMax: number): void {
    const { sort, mark } = message
    const content = { kind: 'message', text: null, weight } as const
    this.drafts.fold(message, content, { kind: 'message', mark, sort, rowsMax: sortRowsMax })
  }

  #isResponse({ mark }: Message): boolean {
    return purposeOf(this.#options.info.messages, mark.type).isAnswer
  }

  /** A response in the protocol that replicates one group of a larger system, such as Raft within a shard. */
  #isInnerResponse(message: Message): boolean {
    return isWrapped(message.mark.type) && this.#isResponse(message)
  }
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
