/** The coordinator crashes once its decision is replicated, and another replica finishes the transaction. */
import { textFor } from '../../text/catalogue-text.ts'
import { crashLeader, type TextbookMove } from '../_parts/textbook-move.ts'
import { coordinatorName } from './membership.ts'
import type { ShardedNote } from './messages.ts'

export const textbookMove: TextbookMove<ShardedNote> = {
  moves: crashLeader('decisionReplicated'),
  outcome({ before, after }) {
    const txid = before('decided').findLast(({ note }) => note.at === 'coordinator')?.note.txid
    const ended = after('ended').find(({ note }) => note.txid === txid)
    if (ended !== undefined) return textFor('textbook.sharded-commit.outcome', { node: ended.node })
    const idle = after('tookOver').find(({ note }) => note.group === coordinatorName && note.open === 0)
    return idle === undefined ? null : textFor('textbook.sharded-commit.finished', { node: idle.node })
  },
}
