/** A Multi-Paxos node's face: its ballot, a candidate's promises, and its last slots. */
import type { NodeFace } from '../../model/display/node-face.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { chipsRow, entryChips, headOf, tallyOf, tallyRows, textRow } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import type { PaxosState } from './state.ts'

export function face({ volatile, durable, quorum, nodes }: PaxosState, { view }: FaceContext): NodeFace {
  const { role, executed } = volatile
  const ballot = role.kind === 'follower' ? durable.promised : role.ballot
  const tally =
    role.kind === 'candidate' ? tallyOf('paxos.promises', role.answers.count, quorum, nodes.length) : null
  const slots = {
    ...entryChips(view, ''),
    summary: textFor('face.executedTo', { index: executed }),
    openMeaning: textFor('face.open.unchosen'),
  }
  return {
    ...headOf(view),
    ...(ballot === null && { subtitle: textFor('face.paxos.noPromise') }),
    tally,
    timer: role.kind === 'leader' ? null : 'suspect',
    rows: [
      slots.chips.length === 0 && executed > 0 ? textRow('snapshot', slots.summary) : chipsRow('log', slots),
      ...tallyRows(tally),
    ],
  }
}
