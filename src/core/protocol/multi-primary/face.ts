/** A primary's face: its keys, and how many of its updates some peer has not confirmed. */
import type { NodeFace } from '../../model/display/node-face.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { chipsRow, headOf, keyChips } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import type { MultiPrimaryNode } from './state.ts'

export function face({ copies }: MultiPrimaryNode, { view }: FaceContext): NodeFace {
  const { length, decided } = view.progress
  return {
    ...headOf(view),
    subtitle: textFor('face.multiPrimary.unconfirmed', { count: length - decided }),
    timer: 'gossip',
    rows: [chipsRow('data', keyChips(view, copies.size))],
  }
}
