/**
 * The transcript lists the messages, moves (faults, heals and interventions) and decisions around a moment of a run. This
 * file has its types, and the functions that shorten it for the screen. It is made in these stages:
 *
 * 1. `subjects.ts` picks the subject: the latest group of moves, or the workload's ordinary traffic before the first move.
 * 2. `items.ts` collects everything that could be listed, and groups it by the request or timeout that caused it.
 * 3. `rows.ts` makes the rows: `lister.ts` selects among the items, and `row-list.ts` merges what is alike.
 * 4. `weights.ts` gives each row a weight, which is its priority. Where room is short, the functions below keep the rows
 * with the highest.
 */
import type { RequestId } from '../model/display/disk-table.ts'
import type { Address } from '../model/identity.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { MessageMark } from '../narrative/message-mark.ts'
import type { Position } from './subjects.ts'

export interface Transcript {
  /** In the order of the trace. */
  readonly rows: readonly TranscriptRow[]
  /** The number of less important rows that the limit leaves out. */
  readonly omitted: number
  /** False before the run's first move, while the subject is the ordinary traffic. */
  readonly hasMoves: boolean
  /** No exchange of the traffic is listed. */
  readonly onlyMoves: boolean
  /** The last moment of the previous group of moves, to which the user can go back. Null if there is no such group. */
  readonly earlier: Position | null
  /** The time after which the last move is no longer followed, once it has passed. */
  readonly endedUs: number | null
  /** Why the nodes' reasons are missing: a light recording, too many events, or a run that this build replays differently. */
  readonly limit: 'light' | 'heavy' | 'diverged' | null
}

/** One row, which may stand for several like messages or events. Its position in the trace is that of the first. */
export interface TranscriptRow extends Position {
  readonly kind: 'move' | 'request' | 'answer' | 'message' | 'reason' | 'event'
  /** The senders, the nodes that give the reason, or the client. */
  readonly from: readonly Address[]
  readonly to: readonly Address[]
  /** The receivers that have lost all of the row's messages. */
  readonly missed: readonly Address[]
  /** The receivers for which one of its messages waits, because they are paused. */
  readonly paused: readonly Address[]
  /** Summaries of the row's first few messages. In a row of the kind `message`, all have the same words. */
  readonly marks: readonly MessageMark[]
  /** Null in a row of messages, which is shown with the words of its `marks`. */
  readonly text: CatalogueText | null
  /** The id of the protocol's rule that a reason cites. */
  readonly rule?: string | undefined
  /** Names the request that the row belongs to, where that could be unclear. */
  readonly aside?: CatalogueText | undefined
  /**
   * The id of a move that was lost before it could be applied. It has no event, and shares the position of the one before
   * it.
   */
  readonly lostMove?: number
  /** It belongs to a request that the user has sent, and not to one of the workload's. */
  readonly isOwn: boolean
  /** It belongs to the exchange of the query's `waiting` request. */
  readonly isWaiting?: boolean
  /** A node begins to lead in it, or discards entries of its log. */
  readonly isMilestone?: boolean
  /** The number of later occurrences that this row stands for. They may differ in details such as an index. */
  readonly repeats: number
  /** Where room is short, the lightest rows give way. */
  readonly weight: number
}

export interface TranscriptQuery {
  readonly timeUs: number
  readonly seq?: number
  /** Lists no exchange of the traffic. */
  readonly onlyMoves?: boolean
  /** Lists only what an operator could observe. */
  readonly hidesFaults?: boolean
  /** The request whose wait the screen shows. Its exchange is listed in full. */
  readonly waiting?: RequestId
}

/**
 * The brief list has at most `waitingRowsMax` rows of a waiting request, and is filled up to about `heightMin` lines of
 * text.
 */
const brief = { waitingRowsMax: 3, heightMin: 4 }

/**
 * Selects the entries of the brief list, which is the transcript's short form, and keeps their order. It has the moves, the
 * user's requests, new leaders, the heaviest rows of the waiting request, and the entries for which `isWanted` holds. A
 * short list is filled with the heaviest other rows, so that a healthy cluster shows something too.
 */
export function briefRows<Entry extends { readonly row: TranscriptRow; readonly weight: number }>(
  entries: readonly Entry[],
  isWanted: (entry: Entry) => boolean = () => false,
): Entry[] {
  const isEssential = ({ kind, isOwn, isMilestone }: TranscriptRow): boolean =>
    kind === 'move' || isOwn || isMilestone === true
  // A request that is retried gets the same reason each time. Of the rows with the same text, only the last is kept.
  const wordsOf = ({ row }: Entry): string => JSON.stringify(row.text ?? row.seq)
  const byWords = new Map(entries.filter(({ row }) => row.isWaiting).map((entry) => [wordsOf(entry), entry]))
  const waiting = [...byWords.values()]
  const kept = new Set([
    ...entries.filter((entry) => isEssential(entry.row) || isWanted(entry)),
    ...fitting(waiting, brief.waitingRowsMax),
  ])
  const others = entries.filter((entry) => !kept.has(entry) && !entry.row.isWaiting)
  // In lines of text.
  const heightOf = ({ row }: Entry): number => (row.kind === 'reason' ? 2 : 1)
  const heightLeft = brief.heightMin - [...kept].reduce((sum, entry) => sum + heightOf(entry), 0)
  const filling = heightLeft > 0 ? fitting(others, heightLeft, heightOf) : []
  return entries.filter((entry) => kept.has(entry) || filling.includes(entry))
}

/**
 * The heaviest rows whose sizes add up to at most `room`, in their original order. Of equally heavy ones, the later are
 * preferred. The heaviest row is kept even if it does not fit, so the result is empty only if `rows` is.
 */
export function fitting<R extends { readonly weight: number }>(
  rows: readonly R[],
  room: number,
  sizeOf: (row: R) => number = () => 1,
): R[] {
  const kept = new Set<R>()
  let left = room
  for (const row of rows.toReversed().sort((a, b) => b.weight - a.weight)) {
    left -= sizeOf(row)
    if (left < 0 && kept.size > 0) break
    kept.add(row)
  }
  return rows.filter((row) => kept.has(row))
}
