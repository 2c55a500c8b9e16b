/** A storage node's face: its fragments, and the acknowledgements of the write that it coordinates. */
import type { NodeFace } from '../../model/display/node-face.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { chipsRow, headOf, keyChips, tallyOf, tallyRows } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import { indexOf, type ErasureNode } from './state.ts'

export function face(node: ErasureNode, { view }: FaceContext): NodeFace {
  const { nodes, operations, missing, rules, settings } = node
  const write = [...operations.values()].findLast(({ phase }) => phase.kind === 'preWrite')
  const tally =
    write === undefined
      ? null
      : tallyOf('dynamo.writing', write.heard.size, rules.writeQuorum(settings), nodes.length)
  return {
    ...headOf(view),
    subtitle:
      missing.size > 0
        ? textFor('face.erasure.missing', { count: missing.size })
        : textFor('face.erasure.fragment', { number: indexOf(node, node.self) + 1, total: nodes.length }),
    tally,
    timer: write === undefined ? null : `timeout ${write.id}`,
    rows: [
      chipsRow('erasure.fragments', keyChips(view, view.progress.length, 'noFragment')),
      ...tallyRows(tally),
    ],
  }
}
