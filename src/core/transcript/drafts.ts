/**
 * Merges utterances into drafts, which are transcript rows that can still grow. Without merging, each message to each
 * follower, and each retry of it, would have a row of its own.
 *
 * - An utterance is one thing that could be listed: a message, a node's reason for what it does, or another event.
 * - Its sort is its type without its values, such as "AppendEntries with entries". Its words include the values.
 * - A step is one node's handling of one input. An exchange is a request or timeout with all the steps that it causes.
 * - A told exchange is one that the transcript lists in full; see `told-exchanges.ts`.
 * - A mark is the summary of one message: its sender, its receiver, its words, and its fate (delivered or lost).
 * - A round is a set of messages that go out together, such as a broadcast, or the answers to it.
 * - A move is a fault, a heal or an intervention. A burst is a series of moves in quick succession.
 * - An echo is a row whose sort already has a row from another step since the last burst. It gets a lower weight.
 *
 * An example, in which no exchange is told and each sort may have one row:
 *
 *   n1 → n2 "append entry 7"   starts row 1
 *   n1 → n3 "append entry 7"   joins row 1, because it has the same words and is in the same round
 *   n2 → n1 "I have entry 7"   starts row 2, because it is of another sort
 *   n1 → n2 "append entry 7"   counts as a repeat of row 1, which already has a message from n1 to n2
 *   n1 → n2 "append entry 8"   has other words, but its sort has used up its rows: it also counts as a repeat of row 1
 */
import type { Address } from '../model/identity.ts'
import type { MessageMark } from '../narrative/message-mark.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { TranscriptRow } from './transcript.ts'
import { isLost, isOwn, type Exchange, type Utterance } from './utterances.ts'
import { foldedWeight, type Standing } from './weights.ts'

/** The part of a row that the caller decides. `TranscriptRow` describes the fields. */
export interface Content {
  readonly kind: TranscriptRow['kind']
  text: CatalogueText | null
  readonly rule?: string | undefined
  readonly aside?: CatalogueText | undefined
  readonly weight: number
}

export interface Draft extends Content {
  /** The utterance that started the row, and gives it its place in the transcript. */
  readonly first: Utterance
  readonly from: Set<Address>
  /**
   * The row's messages. `join` keeps one for each sender and receiver. A request's row has only its client as a sender, so
   * `joinRequest` keeps one for each receiver.
   */
  readonly marks: Map<string, MessageMark>
  /**
   * Repeats are counted for each sender and receiver, and the row shows the highest count. A broadcast that is sent again
   * is thus one repeat, however many receivers it has.
   */
  readonly repeats: Map<string, number>
}

/** How an utterance may be folded, or merged, into the rows. */
export type Folding = {
  readonly sort: string
  /** The number of rows that the sort may have between two moves. */
  readonly rowsMax: number
} & (
  | { readonly kind: 'event' }
  | { readonly kind: 'reason'; readonly node: Address }
  | { readonly kind: 'message'; readonly mark: MessageMark }
)

/** Moves or messages this close in time belong together. */
export const togetherUs = 100_000

/** Rows are merged and limited within a scope. Each told exchange has its own, and all others share this one. */
const untoldScope = 0

export class Drafts {
  readonly all: Draft[] = []
  readonly #told: ReadonlySet<Exchange>
  /** The rows since the last move, by their scope and words, and by their scope and sort. */
  readonly #byWords = new Map<string, Draft[]>()
  readonly #bySort = new Map<string, Draft[]>()
  /** The first row of each sort since the last burst of moves began. It makes later ones echoes. */
  readonly #firstBySort = new Map<string, Draft>()

  constructor(told: ReadonlySet<Exchange>) {
    this.#told = told
  }

  /** Adds a row that nothing is folded into. */
  add(first: Utterance, content: Content): Draft {
    const draft: Draft = { ...content, first, from: new Set(), marks: new Map(), repeats: new Map() }
    this.all.push(draft)
    return draft
  }

  /** Called at each move. What happens after a move must not be merged into a row above it. */
  closeRows(): void {
    this.#byWords.clear()
    this.#bySort.clear()
  }

  /** After a new burst of moves, nothing is an echo of an earlier row. */
  forgetEchoes(): void {
    this.#firstBySort.clear()
  }

  /** Adds the utterance to a row with the same words, or else starts a row for it, or else counts it as a repeat. */
  fold(utterance: Utterance, content: Content, folding: Folding): void {
    const { sort, rowsMax } = folding
    const { exchange } = utterance.step
    const isTold = this.#told.has(exchange)
    const scope = isTold ? exchange.cause.seq : untoldScope
    const words = folding.kind === 'message' ? (folding.mark.words ?? folding.mark.says) : content.text
    const wordsKey = JSON.stringify([scope, sort, content.aside, words])
    const sameWords = this.#byWords.get(wordsKey) ?? []
    const sameSort = this.#bySort.get(`${scope} ${sort}`) ?? []

    const joined = sameWords.findLast((row) => this.#canJoin(row, utterance, folding))
    if (joined !== undefined) {
      if (folding.kind === 'event') repeat(joined)
      else join(joined, folding)
      return
    }

    // An utterance that could not join a row with its words is news, so it may have one row above the limit. With a limit
    // of 1, a lost "append entry 7" has the sort's only row. Its retry that arrives gets the spare one; "append entry 8"
    // would not. The messages of untold exchanges have no spare row: every later round of them would claim it.
    const isUntoldMessage = folding.kind === 'message' && !isTold
    const hasSpareRow = sameWords.length > 0 && !isUntoldMessage
    const allowedCount = hasSpareRow ? rowsMax + 1 : rowsMax
    if (sameSort.length >= allowedCount) return repeat(sameSort.at(-1)!, repeatKeyOf(folding))

    const isEcho = this.#isEcho(utterance, sort, sameSort)
    const weight = foldedWeight(content.weight, standingOf(utterance, isTold), isEcho)
    const draft = this.add(utterance, { ...content, weight })
    if (!this.#firstBySort.has(sort)) this.#firstBySort.set(sort, draft)
    this.#byWords.set(wordsKey, [...sameWords, draft])
    this.#bySort.set(`${scope} ${sort}`, [...sameSort, draft])
    join(draft, folding)
  }

  /**
   * Whether the row of lost heartbeats can take this one, which is otherwise not listed. The row must keep to one sender
   * or one receiver: "n1, n2 → n3, n4 lost" would claim four broken links where there may be only two.
   */
  takesLostHeartbeat(sort: string, mark: MessageMark): boolean {
    const [row] = this.#bySort.get(`${untoldScope} ${sort}`) ?? []
    const marks = [...(row?.marks.values() ?? [])]
    return marks.every(({ from }) => from === mark.from) || marks.every(({ to }) => to === mark.to)
  }

  /** A row of the user's request is compared only with that request's rows, so that the workload cannot make it an echo. */
  #isEcho(utterance: Utterance, sort: string, sameSort: readonly Draft[]): boolean {
    const earlier = isOwn(utterance) ? sameSort[0] : this.#firstBySort.get(sort)
    return earlier !== undefined && earlier.first.step !== utterance.step
  }

  /** Whether the utterance can be added to a row with the same words, without making that row misleading. */
  #canJoin(row: Draft, utterance: Utterance, folding: Folding): boolean {
    // An event's words say all about it, so the same words are a plain repeat.
    if (folding.kind === 'event') return true
    if (folding.kind === 'message') return this.#takesMessage(row, utterance, folding.mark)
    // A node may always repeat its reason. Another node shares the row only if it reasons about the same request.
    if (row.from.has(folding.node)) return true
    const isSameRequest = utterance.step.exchange.request === row.first.step.exchange.request
    return isSameRequest && !this.#hasReasonedSince(row, folding.node)
  }

  /** Whether the message repeats one of the row's messages, or belongs to the same round as they do. */
  #takesMessage(row: Draft, utterance: Utterance, mark: MessageMark): boolean {
    const before = row.marks.get(linkOf(mark))
    if (before !== undefined) {
      // As a mere repeat, a retry that arrives would leave the row saying that the message was lost.
      const isRetryThatArrives = isLost(before) && mark.fate === 'delivered'
      return !isRetryThatArrives
    }
    // The messages of one step are one broadcast.
    if (utterance.step === row.first.step) return true
    // A message that is sent much later belongs to another round.
    if (mark.sentUs - row.first.event.timeUs > togetherUs) return false
    // Heartbeats may each come from a timer of their own, so for them it is enough to be close in time.
    if (utterance.kind === 'message' && utterance.isBackground) return true
    // Other messages must also have the same cause, like the answers to one broadcast.
    if (utterance.step.exchange !== row.first.step.exchange) return false
    const [firstSender] = row.from
    if (mark.from !== firstSender) return true
    // The first sender now writes to another node. If it has given a reason meanwhile, as for asking a stand-in, that begins
    // a new round.
    return !this.#hasReasonedSince(row, firstSender)
  }

  /**
   * Whether a row below this one gives a reason of that node. If the node's next utterance joined this row, it would be
   * listed above the reason that led to it.
   */
  #hasReasonedSince(row: Draft, node: Address): boolean {
    const reasonAt = this.all.findLastIndex(({ kind, from }) => kind === 'reason' && from.has(node))
    return reasonAt > this.all.indexOf(row)
  }
}

/**
 * Adds one of a client's attempts to the row of its request. For each node, the row keeps the first attempt that arrived,
 * or else the first that was sent. A node is thus shown as missed only if no attempt has reached it.
 */
export function joinRequest(draft: Draft, mark: MessageMark): void {
  const isRetry = [...draft.marks.values()].some(({ sentUs }) => sentUs < mark.sentUs)
  if (isRetry) repeat(draft)
  const before = draft.marks.get(mark.to)
  const isFirstArrival = before?.fate !== 'delivered' && mark.fate === 'delivered'
  if (before === undefined || isFirstArrival) draft.marks.set(mark.to, mark)
}

/** Counts one repeat of the row, in the counter of `Draft.repeats` that has this key. */
export function repeat({ repeats }: Draft, key = ''): void {
  repeats.set(key, (repeats.get(key) ?? 0) + 1)
}

/** Adds a reason's node or a message to the row, or counts a repeat if the row already has it. An event has neither. */
function join(draft: Draft, folding: Folding): void {
  if (folding.kind === 'reason') {
    if (draft.from.has(folding.node)) repeat(draft, repeatKeyOf(folding))
    draft.from.add(folding.node)
  } else if (folding.kind === 'message') {
    const { mark } = folding
    if (draft.marks.has(linkOf(mark))) repeat(draft, repeatKeyOf(folding))
    else draft.marks.set(linkOf(mark), mark)
    draft.from.add(mark.from)
  }
}

function repeatKeyOf(folding: Folding): string {
  if (folding.kind === 'message') return linkOf(folding.mark)
  return folding.kind === 'reason' ? folding.node : 'event'
}

function linkOf({ from, to }: MessageMark): string {
  return `${from} ${to}`
}

function standingOf(utterance: Utterance, isTold: boolean): Standing {
  if (isOwn(utterance)) return 'own'
  if (isTold) return 'told'
  return utterance.step.exchange.request === undefined ? 'other' : 'untoldRequest'
}
