/** Three-phase commit on the board. */
import type { NodeId } from '../../model/identity.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { commitOperandText, commitTile, createCommitObserver } from '../atomic-commitment/guide.ts'
import type { Guide } from '../guide.ts'
import { statesText } from './explain.ts'
import type { SiteState } from './messages.ts'
import { questions, reasons, rewordedBy, rules, type ThreePhaseReason } from './reasons.ts'
import type { ThreePhaseState } from './state.ts'
import { isRecovering } from './termination.ts'

export const guide: Guide<ThreePhaseState, ThreePhaseReason> = {
  area: 'commit',
  rules,
  reasons,
  rewordedBy,
  questions,
  operandText(name, operand) {
    if (name === 'state') return textFor(`three-phase-commit.state.${operand as SiteState}`)
    if (name === 'states') return statesText(Object.fromEntries(operand as Map<NodeId, SiteState>))
    return commitOperandText(name, operand)
  },
  tileOf: (node, isUp) => commitTile(node, isUp, (txid) => stageOf(node, txid, isUp)),
  createObserver: () => createCommitObserver(),
}

/** A running participant shows the state that it would report, and a crashed one the state on its disk. */
function stageOf(node: ThreePhaseState, txid: Txid, isUp: boolean): string {
  if (node.role !== 'participant') return 'prepared'
  const uncertainty = node.volatile.doubts.get(txid)
  if (isUp && uncertainty !== undefined && isRecovering(node, uncertainty)) return 'recovering'
  return node.durable.stages.get(txid) ?? 'prepared'
}
