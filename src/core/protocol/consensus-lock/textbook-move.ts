/** The lock service’s leader crashes just after a grant, which its successor has in its log. */
import { textFor } from '../../text/catalogue-text.ts'
import { crashLeader, type TextbookMove } from '../_parts/textbook-move.ts'
import type { LockNote } from './messages.ts'

export const textbookMove: TextbookMove<LockNote> = {
  moves: crashLeader('lockGranted'),
  outcome({ before, after }) {
    const grant = before('granted').at(-1)?.note
    const node = after('tookOver')[0]?.node
    const isKnown = [...before('granted'), ...after('granted')].some(
      (event) =>
        event.node === node && event.note.token === grant?.token && event.note.session === grant.session,
    )
    if (grant === undefined || node === undefined || !isKnown) return null
    // A session's id begins with that of its worker.
    const holder = grant.session.split('/')[0]!
    return textFor('textbook.consensus-lock.outcome', { node, holder, token: grant.token })
  },
}
