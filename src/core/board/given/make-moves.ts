/** Makes moves in a play that must be possible, such as `deliver n1>n2 RequestVote`. */
import { assert } from '../../base/assert.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Play } from '../play.ts'

export function makeMoves(play: Play, ...moves: readonly string[]): void {
  for (const move of moves) assert(play.take(move) !== null, `The move "${move}" is not possible.`)
}

/** Loses the messages from and to these nodes, and restarts them. */
export function crashAndRestart(play: Play, nodes: readonly NodeId[]): void {
  for (const move of ['isolate', 'restart', 'reconnect'])
    makeMoves(play, ...nodes.map((node) => `${move} ${node}`))
}
