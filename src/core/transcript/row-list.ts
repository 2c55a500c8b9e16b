/**
 * Collects the transcript's rows, and merges like items into one. Otherwise each message to each follower, and each retry
 * of it, would have a row of its own. With a limit of one row for each template:
 *
 *   n1 → n2 "append entry 7"   starts row 1
 *   n1 → n3 "append entry 7"   joins row 1, because it has the same words and is part of the same broadcast
 *   n2 → n1 "I have entry 7"   starts row 2, because it has another template
 *   n1 → n2 "append entry 7"   counts as a repeat of row 1, which already has a message from n1 to n2
 *   n1 → n2 "append entry 8"   has other words, but its template is at the limit, so it also counts as a repeat of row 1
 */
import type { Address } from '../model/identity.ts'
import type { MessageMark } from '../narrative/message-mark.ts'
import { isLost, isOwn, type Exchange, type Item, type SentMessage } from './items.ts'
import { linkOf, OpenRow, type RowContent } from './open-row.ts'
import { mergedWeight } from './weights.ts'

/** Moves or messages this close in time belong together. */
export const togetherUs = 100_000

/** The rows that an item may be merged into, oldest first. */
interface LikeRows {
  readonly sameTemplate: OpenRow[]
  /** Those of `sameTemplate` whose values are equal too. */
  readonly sameWords: OpenRow[]
}

export class RowList {
  readonly all: OpenRow[] = []
  readonly #expanded: ReadonlySet<Exchange>
  /** The rows since the last move. */
  readonly #groups = new Map<string, OpenRow[]>()
  /** The first row of each template. Later ones say nothing new, and weigh less. */
  readonly #firstRows = new Map<string, OpenRow>()

  constructor(expanded: ReadonlySet<Exchange>) {
    this.#expanded = expanded
  }

  /** Adds a row that nothing is merged into. */
  add(first: Item, content: RowContent): OpenRow {
    const row = new OpenRow(first, content)
    this.all.push(row)
    return row
  }

  /** Called at each move. What happens after a move must not be merged into a row above it. */
  closeRows(): void {
    this.#groups.clear()
  }

  /** From here on, the next row of each template is news again. */
  forgetTemplates(): void {
    this.#firstRows.clear()
  }

  /** In this method and the next two, `rowsMax` is the number of rows that the template may have between two moves. */
  mergeEvent(event: Item, content: RowContent, rowsMax: number): void {
    const like = this.#likeRows(event, content.text)
    const same = like.sameWords.at(-1)
    if (same !== undefined) same.countRepeat()
    else if (like.sameTemplate.length >= rowsMax) like.sameTemplate.at(-1)!.countRepeat(event.template)
    else this.#start(event, content, like)
  }

  mergeReason(reason: Item, node: Address, content: RowContent, rowsMax: number): void {
    const like = this.#likeRows(reason, [content.text, content.aside])
    const row = like.sameWords.findLast((one) => this.#takesReason(one, reason, node))
    if (row !== undefined) row.addNode(node)
    else if (like.sameTemplate.length >= withSpareRow(rowsMax, like))
      like.sameTemplate.at(-1)!.countRepeat(node)
    else this.#start(reason, content, like).addNode(node)
  }

  mergeMessage(message: SentMessage, weight: number, rowsMax: number): void {
    const { mark, step } = message
    const like = this.#likeRows(message, mark.words ?? mark.fields)
    const row = like.sameWords.findLast((one) => this.#takesMessage(one, message))
    // Outside an expanded exchange, every later broadcast of the same message would claim the spare row.
    const limit = this.#expanded.has(step.exchange) ? withSpareRow(rowsMax, like) : rowsMax
    if (row !== undefined) row.addMessage(mark)
    else if (like.sameTemplate.length >= limit) like.sameTemplate.at(-1)!.countRepeat(linkOf(mark))
    else this.#start(message, { kind: 'message', text: null, weight }, like).addMessage(mark)
  }

  /**
   * Whether the row of lost heartbeats can take this one, which is otherwise not listed. The row must keep to one sender
   * or one receiver: "n1, n2 → n3, n4 lost" would claim four broken links where there may be only two.
   */
  hasRoomForLostHeartbeat(heartbeat: SentMessage): boolean {
    const { mark } = heartbeat
    const [row] = this.#likeRows(heartbeat, null).sameTemplate
    const listed: MessageMark[] = row?.messages ?? []
    return listed.every(({ from }) => from === mark.from) || listed.every(({ to }) => to === mark.to)
  }

  /** An expanded exchange has rows of its own, and all other exchanges share theirs. */
  #likeRows({ step: { exchange }, template }: Item, words: unknown): LikeRows {
    const owner = this.#expanded.has(exchange) ? exchange.cause.seq : null
    return { sameTemplate: this.#group([owner, template]), sameWords: this.#group([owner, template, words]) }
  }

  #group(parts: readonly unknown[]): OpenRow[] {
    const key = JSON.stringify(parts)
    return this.#groups.getOrInsert(key, [])
  }

  #start(item: Item, content: RowContent, { sameTemplate, sameWords }: LikeRows): OpenRow {
    // The user's request is compared only with its own rows, so that the workload cannot make it weigh less.
    const earlier = isOwn(item) ? sameTemplate[0] : this.#firstRows.get(item.template)
    const isSeenBefore = earlier !== undefined && earlier.first.step !== item.step
    const isExpanded = this.#expanded.has(item.step.exchange)
    const row = this.add(item, {
      ...content,
      weight: mergedWeight(content.weight, item, { isExpanded, isSeenBefore }),
    })
    this.#firstRows.getOrInsert(item.template, row)
    sameTemplate.push(row)
    sameWords.push(row)
    return row
  }

  /** A node may always repeat its reason. Another node shares the row only if it reasons about the same request. */
  #takesReason(row: OpenRow, reason: Item, node: Address): boolean {
    if (row.from.has(node)) return true
    const isSameRequest = reason.step.exchange.request === row.first.step.exchange.request
    return isSameRequest && !this.#hasReasonedSince(row, node)
  }

  /** Whether the message repeats one of the row's, or went out with them, as in a broadcast or the answers to one. */
  #takesMessage(row: OpenRow, { mark, step, isHeartbeat }: SentMessage): boolean {
    const earlier = row.messageOnLinkOf(mark)
    if (earlier !== undefined) {
      // As a mere repeat, a retry that arrives would leave the row saying that the message was lost.
      const isRetryThatArrives = isLost(earlier) && mark.fate === 'delivered'
      return !isRetryThatArrives
    }
    const isSameBroadcast = step === row.first.step
    if (isSameBroadcast) return true
    if (mark.sentUs - row.first.event.timeUs > togetherUs) return false
    // Heartbeats may each come from a timer of their own, so for them it is enough to be close in time.
    if (isHeartbeat) return true
    if (step.exchange !== row.first.step.exchange) return false
    const [firstSender] = row.from
    // A sender that has given a reason meanwhile, as for asking a stand-in, has begun something new.
    return mark.from !== firstSender || !this.#hasReasonedSince(row, firstSender)
  }

  /**
   * Whether a row below this one gives a reason of that node. If the node's next item joined this row, it would be listed
   * above the reason that led to it.
   */
  #hasReasonedSince(row: OpenRow, node: Address): boolean {
    const reasonAt = this.all.findLastIndex(
      ({ content, from }) => content.kind === 'reason' && from.has(node),
    )
    return reasonAt > this.all.indexOf(row)
  }
}

/**
 * An item that could not join a row with its own words is news, so it may have one row above the limit. An example is the
 * retry that arrives, below the row of the lost message.
 */
function withSpareRow(rowsMax: number, { sameWords }: LikeRows): number {
  return sameWords.length > 0 ? rowsMax + 1 : rowsMax
}
