/** The primary equivocates. The backups execute nothing different, and change the view. */
import { textFor } from '../../text/catalogue-text.ts'
import { fault, type TextbookMove } from '../_parts/textbook-move.ts'
import type { PbftNote } from './messages.ts'

export const textbookMove: TextbookMove<PbftNote> = {
  moves: () => [fault({ kind: 'byzantine', target: 'leader', behaviour: 'equivocate' })],
  outcome({ after, nodesBefore }) {
    const liar = nodesBefore.find(({ view }) => view?.leads)?.node
    const digests = new Map<number, string>()
    for (const {
      node,
      note: { seq, digest },
    } of after('executed')) {
      if (node === liar) continue
      if ((digests.get(seq) ?? digest) !== digest) return textFor('textbook.pbft.disagree', { seq })
      digests.set(seq, digest)
    }
    const next = after('role').find(({ node, note }) => note.leads && node !== liar)
    return next === undefined
      ? null
      : textFor('textbook.pbft.outcome', { node: next.node, view: next.note.epoch })
  },
}
