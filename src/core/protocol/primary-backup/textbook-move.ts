/** The primary crashes, and the view service promotes a backup. */
import { textFor } from '../../text/catalogue-text.ts'
import { crashLeader, listOf, type TextbookMove } from '../_parts/textbook-move.ts'
import type { PrimaryBackupNote } from './messages.ts'

export const textbookMove: TextbookMove<PrimaryBackupNote> = {
  moves: crashLeader(),
  outcome({ after }) {
    const viewed = after('viewed').find(({ note }) =>
      after('tookOver').some(({ node }) => node === note.view.primary),
    )
    if (viewed === undefined || viewed.note.dead.length === 0) return null
    const { dead, view } = viewed.note
    return textFor('textbook.primary-backup.outcome', {
      node: viewed.node,
      silent: listOf(dead),
      primary: view.primary,
    })
  },
}
