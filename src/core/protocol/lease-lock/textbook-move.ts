import { textFor } from '../../text/catalogue-text.ts'
import { fault, request, type TextbookMove } from '../_parts/textbook-move.ts'
import type { LeaseLockNote } from './messages.ts'

/**
 * Kleppmann's example: the lock's holder is paused until its lease has ended. The other worker gets a job, so that it
 * takes the lock meanwhile.
 */
export const pausedHolder: TextbookMove<LeaseLockNote> = {
  moves: ({ clientCount }) => [
    fault({ kind: 'pause', target: 'n3', roles: { n3: 'holder' }, atMoment: 'lockGranted' }, 1000),
    {
      ...request(clientCount + 1, { f: 'increment', key: 'k1', by: 1 }, 'n4'),
      roles: { n4: 'worker' },
      atMoment: 'lockGranted',
    },
  ],
  outcome({ after }) {
    const [fenced] = after('fenced')
    if (fenced === undefined) return null
    const { worker, token, highest } = fenced.note
    return textFor('textbook.lease-lock.outcome', { node: fenced.node, worker, token, highest })
  },
}
