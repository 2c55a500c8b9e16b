/** The coordinator crashes with its decision on disk, so that the participants block. */
import { textFor } from '../../text/catalogue-text.ts'
import { crashLeader, listOf, type TextbookMove } from '../_parts/textbook-move.ts'
import type { TwoPhaseNote } from './messages.ts'

export const textbookMove: TextbookMove<TwoPhaseNote> = {
  moves: crashLeader('decisionOnDisk'),
  outcome({ after }) {
    const blocked = [...new Set(after('blocked').map(({ node }) => node))].sort()
    if (blocked.length === 0) return null
    return textFor('textbook.two-phase-commit.outcome', { nodes: listOf(blocked), count: blocked.length })
  },
}
