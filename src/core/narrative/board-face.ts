/** The face with which the board, and a lab's report of it, show a node. */
import type { BoardRules, Position } from '../lab/board/board.ts'
import { briefFace, faceOf, type FaceRow, type NodeFace } from '../model/display/node-face.ts'
import type { NodeId } from '../model/identity.ts'
import { textFor, verbatim } from '../text/catalogue-text.ts'
import { valueText } from './sequence/fields.ts'

/** Null for a crashed node whose disk the board cannot show. */
export function boardFace(
  { requests }: BoardRules,
  { nodes, tiles }: Position,
  node: NodeId,
): NodeFace | null {
  const { view } = nodes.find((status) => status.node === node)!
  const isAlone = nodes.length === 1
  if (!isAlone && node in tiles) return tiles[node]!
  if (view === null) return null
  const face = faceOf(view)
  const named = Object.values(requests).flatMap(({ operation }): unknown[] => Object.values(operation))
  const shown = isAlone ? [] : briefFace(face).items.map(({ label }) => label.values['text'])
  const stored = Object.entries(view.store)
    .filter(([key]) => named.includes(key) && !shown.includes(key))
    .map(([key, value]): FaceRow => ({
      kind: 'text',
      label: verbatim(key),
      text: verbatim(valueText(value)),
    }))
  // A cluster of one node stands for a plain server, whose role and log would only distract.
  if (isAlone) return { ...face, title: textFor('board.server'), subtitle: null, detail: null, rows: stored }
  return { ...face, rows: [...face.rows, ...stored] }
}
