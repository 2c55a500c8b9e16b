/**
 * Lists a transcript's moves, which are its faults, heals and interventions. A burst is a series of moves in quick
 * succession.
 */
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { repeat, togetherUs, type Draft, type Drafts } from './drafts.ts'
import { moveKey, moveText, type MoveContext } from './move-text.ts'
import type { Utterance } from './utterances.ts'
import { weights } from './weights.ts'

/** Takes the moves in order. */
export class MoveLister {
  readonly #drafts: Drafts
  readonly #context: MoveContext
  /** The moves that the latest row of moves names. */
  #lastMoves: TraceEvent[] = []

  constructor(drafts: Drafts, context: MoveContext) {
    this.#drafts = drafts
    this.#context = context
  }

  take(move: Utterance): void {
    const { event } = move
    this.#drafts.closeRows()
    const previous = this.#lastMoves.at(-1)
    if (previous === undefined || isNewBurst(event, previous)) this.#drafts.forgetEchoes()
    const above = this.#moveRowAbove()
    const differsOnlyInTargets = above !== null && moveKey(above.first.event) === moveKey(event)
    if (differsOnlyInTargets) this.#addTargets(above, event)
    else this.#addOrRepeat(above, move)
  }

  /** "Crash of n1" becomes "Crash of n1 and n5". */
  #addTargets(row: Draft, move: TraceEvent): void {
    this.#lastMoves = [...this.#lastMoves, move]
    row.text = moveText(this.#lastMoves, this.#context)
  }

  /** A move that reads exactly like the row above, such as a second firing of one timer, only raises that row's count. */
  #addOrRepeat(above: Draft | null, move: Utterance): void {
    this.#lastMoves = [move.event]
    const text = moveText(this.#lastMoves, this.#context)
    const readsAlike = above !== null && JSON.stringify(above.text) === JSON.stringify(text)
    if (readsAlike) repeat(above)
    else this.#drafts.add(move, { kind: 'move', text, weight: weights.move })
  }

  /** The last row, if it is a move's. Answers below it are ignored. */
  #moveRowAbove(): Draft | null {
    const last = this.#drafts.all.findLast(({ kind }) => kind !== 'answer')
    return last?.kind === 'move' ? last : null
  }
}

/** The `seq` at which each burst of moves but the first begins. */
export function burstSeqs(moves: readonly TraceEvent[]): number[] {
  return moves.filter((move, i) => i > 0 && isNewBurst(move, moves[i - 1]!)).map(({ seq }) => seq)
}

function isNewBurst(move: TraceEvent, previous: TraceEvent): boolean {
  return move.timeUs - previous.timeUs > togetherUs
}

/** For each way in which a node stops: the fault whose row says so, and the event with which the node is back. */
const stops = {
  crashed: { faultKind: 'crash', endKind: 'started' },
  paused: { faultKind: 'pause', endKind: 'resumed' },
} as const

/** Whether the event only repeats a move's row, as "n2 crashed" does below "Crash of n2". Lost writes are news. */
export function isSaidByMove(event: TraceEvent, moves: readonly TraceEvent[]): boolean {
  const isPlainStop = event.kind === 'paused' || (event.kind === 'crashed' && event.lost.length === 0)
  return isPlainStop && isStoppedByMove(event, moves)
}

/** Whether an earlier move has stopped the node in this way, and the node has not been back since, which is a move too. */
function isStoppedByMove(stop: EventOf<'crashed' | 'paused'>, moves: readonly TraceEvent[]): boolean {
  const { faultKind, endKind } = stops[stop.kind]
  const earlier = moves.filter(({ seq }) => seq < stop.seq)
  const stopsNode = (move: TraceEvent): boolean =>
    move.kind === 'injected' && move.faultKind === faultKind && move.targets.includes(stop.node)
  const bringsNodeBack = (move: TraceEvent): boolean => move.kind === endKind && move.node === stop.node
  const latest = earlier.findLast((move) => stopsNode(move) || bringsNodeBack(move))
  return latest !== undefined && stopsNode(latest)
}
