/** The coordinator crashes with its decision on disk, and the participants reach it by the termination protocol. */
import { textFor } from '../../text/catalogue-text.ts'
import { crashLeader, listOf, type TextbookMove } from '../_parts/textbook-move.ts'
import type { ThreePhaseNote } from './messages.ts'

export const textbookMove: TextbookMove<ThreePhaseNote> = {
  moves: crashLeader('decisionOnDisk'),
  outcome({ after }) {
    const first = after('decided').find(({ note }) => note.by === 'termination')
    if (first === undefined) return null
    const { txid, decision } = first.note
    const nodes = after('decided').flatMap(({ node, note }) =>
      note.txid === txid && note.decision === decision ? node : [],
    )
    return textFor('textbook.three-phase-commit.outcome', {
      node: first.node,
      decision,
      nodes: listOf(nodes),
    })
  },
}
