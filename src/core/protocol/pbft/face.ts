/** A PBFT replica's face: its view, the quorum that its next request awaits, and the end of its log. */
import type { NodeFace, Tally } from '../../model/display/node-face.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { chipsRow, entryChips, headOf, tallyOf, tallyRows, textRow } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import { viewChangeCount, votesFor } from './describe.ts'
import type { PbftState } from './state.ts'

export function face(state: PbftState, { view }: FaceContext): NodeFace {
  const { executed } = state.volatile
  const tally = awaitedQuorum(state)
  const log = { ...entryChips(view, 'v'), summary: textFor('face.executedTo', { index: executed }) }
  return {
    ...headOf(view),
    tally,
    timer: state.durable.active ? 'request' : 'newView',
    // A stable checkpoint replaces the log.
    rows: [
      log.chips.length === 0 && executed > 0 ? textRow('snapshot', log.summary) : chipsRow('pbft.log', log),
      ...tallyRows(tally),
    ],
  }
}

/** The primary sends no Prepare, because its pre-prepare counts as one. */
function awaitedQuorum(state: PbftState): Tally | null {
  const { durable, volatile, quorum } = state
  const total = state.nodes.length
  if (!durable.active) return tallyOf('pbft.viewChanges', viewChangeCount(state), quorum, total)
  const next = durable.log.get(volatile.executed + 1)
  if (!next?.accepted || next.committed) return null
  return next.prepared?.prePrepare.view === next.accepted.view
    ? tallyOf('pbft.commits', votesFor(next, next.commits), quorum, total)
    : tallyOf('pbft.prepares', votesFor(next, next.prepares), quorum - 1, total - 1)
}
