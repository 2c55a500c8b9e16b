/** The leader crashes once a command is chosen, and its successor keeps that command in its slot. */
import { textFor } from '../../text/catalogue-text.ts'
import { crashLeader, type TextbookMove } from '../_parts/textbook-move.ts'
import type { PaxosNote } from './messages.ts'

export const textbookMove: TextbookMove<PaxosNote> = {
  moves: crashLeader('commandExecuted'),
  outcome({ before, after }) {
    const slot = before('executed').at(-1)?.note.slots.at(-1)
    const node = after('role').find(({ note }) => note.leads)?.node
    if (slot === undefined || node === undefined) return null
    // A node executes the slots in order.
    const hasPassed = after('executed').some(
      (event) => event.node === node && event.note.slots.at(-1)! > slot,
    )
    if (!hasPassed) return null
    const commands = [...before('executed'), ...after('executed')].flatMap(({ note }) =>
      note.slots.includes(slot) ? JSON.stringify(note.commands[note.slots.indexOf(slot)]) : [],
    )
    return textFor(`textbook.multi-paxos.${new Set(commands).size === 1 ? 'outcome' : 'replaced'}`, {
      node,
      slot,
    })
  },
}
