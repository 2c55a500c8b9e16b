/** Leader Completeness: the leader crashes just after a commit, and its successor has that entry. */
import { textFor } from '../../text/catalogue-text.ts'
import { crashLeader, type TextbookMove } from '../_parts/textbook-move.ts'
import type { RaftNote } from './messages.ts'

export const textbookMove: TextbookMove<RaftNote> = {
  moves: crashLeader('entryCommitted'),
  outcome({ before, after }) {
    const entry = before('committed').findLast(({ note }) => note.counted)?.note
    const elected = after('role').find(({ note }) => note.leads)
    if (entry === undefined || elected === undefined) return null
    const {
      node,
      note: { epoch: term },
    } = elected
    const last = after('voted').find(({ note }) => note.candidate === node && note.term === term)?.note
      .candidateLast
    if (last === undefined) return null
    const hasEntry = last.term >= entry.term && last.index >= entry.index
    return textFor(`textbook.raft.${hasEntry ? 'outcome' : 'lacks'}`, { node, term, index: entry.index })
  },
}
