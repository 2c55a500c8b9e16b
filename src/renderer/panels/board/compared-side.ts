import type { Position } from '../../../core/lab/board/board.ts'
import type { Violation } from '../../../core/lab/board/saved-play.ts'
import type { NodeId } from '../../../core/model/identity.ts'

/** One of the two positions of a comparison. */
export interface ComparedSide {
  readonly name: 'plain' | 'changed'
  readonly title: string
  readonly tone: 'correct' | 'broken' | 'other'
  readonly position: Position
  readonly violations: readonly Violation[]
  /** The nodes to draw attention to, and a few words for the edge of a card. */
  readonly marked: readonly NodeId[]
  readonly tags: ReadonlyMap<NodeId, string>
}
