/**
 * An exchange is a request or timeout with all the messages that it causes. This file chooses the few exchanges that the
 * transcript tells, which means that it lists them in full. Of all others it lists only what is unusual.
 *
 * An utterance is a message or event that could be listed, and a move is a fault, a heal or an intervention. A
 * message's `mark` is its summary, with its fate. A background message is a heartbeat or a periodic poll.
 */
import type { RequestId } from '../model/display/disk-table.ts'
import { isClient, type Address } from '../model/identity.ts'
import type { TraceEvent } from '../trace/event.ts'
import { isLost, type Exchange, type Utterance } from './utterances.ts'

export interface ToldOptions {
  readonly moves: readonly TraceEvent[]
  /** No example of the traffic is told. */
  readonly onlyMoves: boolean
  /** The unanswered request that the screen is explaining. */
  readonly waiting: RequestId | undefined
}

/** The user's requests, the waiting request, the exchanges that a move has interrupted, and one example for each move. */
export function toldExchanges(past: readonly Utterance[], options: ToldOptions): Set<Exchange> {
  const { moves, onlyMoves, waiting } = options
  const firstMoveSeq = moves[0]?.seq ?? 0
  const lastSeq = past.at(-1)?.event.seq ?? 0
  // A dropped message is recorded one event after the move that drops it, and so may lie just past the last utterance.
  const wasInterrupted = ({ interruptedSeq }: Exchange): boolean =>
    interruptedSeq !== undefined && firstMoveSeq <= interruptedSeq && interruptedSeq <= lastSeq + 1
  const concerned = past
    .map(({ step }) => step.exchange)
    .filter(
      (exchange) => exchange.request?.isOwn || isOfRequest(exchange, waiting) || wasInterrupted(exchange),
    )
  return new Set([...concerned, ...(onlyMoves ? [] : examples(past, moves))])
}

export function isOfRequest({ invocation }: Exchange, request: RequestId | undefined): boolean {
  return request !== undefined && invocation?.client === request.client && invocation.op === request.seq
}

/**
 * Picks exchanges that show what the moves did, at most one after each move. It is the first that is either of these:
 *
 * - a request that loses a message, which shows the effect of a fault;
 * - an exchange that reaches a node which had missed a message before the move, which shows the repair after a heal.
 *
 * A move that is itself a request needs no example. If there are no moves, the example is the workload's first request.
 */
function examples(past: readonly Utterance[], moves: readonly TraceEvent[]): Exchange[] {
  const found: Exchange[] = []
  const moveSeqs = new Set(moves.map(({ seq }) => seq))
  /** The event at which each node first missed a message. */
  const firstMissSeqs = new Map<Address, number>()
  let latestMoveSeq = 0
  let needsExample = moves.length === 0
  for (const utterance of past) {
    if (moveSeqs.has(utterance.event.seq)) {
      latestMoveSeq = utterance.event.seq
      needsExample = utterance.kind !== 'request'
    }
    if (utterance.kind !== 'message' || utterance.isBackground) continue
    const { mark, end, step } = utterance
    if (isLost(mark) && !firstMissSeqs.has(mark.to)) firstMissSeqs.set(mark.to, end!.event.seq)
    const hadMissedBeforeMove = (firstMissSeqs.get(mark.to) ?? Infinity) < latestMoveSeq
    const isRepair = hadMissedBeforeMove && mark.fate === 'delivered' && !isClient(mark.from)
    const isTypicalRequest = step.exchange.request !== undefined && (moves.length === 0 || isLost(mark))
    if (needsExample && (isRepair || isTypicalRequest)) {
      found.push(step.exchange)
      needsExample = false
    }
  }
  return found
}
