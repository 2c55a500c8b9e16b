/** A node is paused, and the others suspect it as they would a crashed one. */
import { textFor } from '../../text/catalogue-text.ts'
import { fault, listOf, type TextbookMove } from '../_parts/textbook-move.ts'
import type { MembershipNote } from './messages.ts'

export const textbookMove: TextbookMove<MembershipNote> = {
  moves: () => [fault({ kind: 'pause', target: 'n4' }, 1500)],
  outcome({ after }) {
    const nodes = [
      ...new Set(after('detector-silent').flatMap(({ node, note }) => (note.peer === 'n4' ? node : []))),
    ]
    if (nodes.length === 0) return null
    const isBack = after('detector-trusted').some(({ note }) => note.peer === 'n4')
    return textFor(`textbook.membership.${isBack ? 'outcome' : 'suspected'}`, {
      nodes: listOf(nodes),
    })
  },
}
