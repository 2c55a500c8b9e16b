/** Three-phase commit on the board. */
import type { NodeId } from '../../model/identity.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { commitOperandText, createCommitObserver } from '../_parts/atomic-commitment/guide.ts'
import type { Guide } from '../_parts/guide.ts'
import { statesText } from './explain.ts'
import type { SiteState } from './messages.ts'
import { questions, reasons, rewordedBy, type ThreePhaseReason } from './reasons.ts'
import type { ThreePhaseState } from './state.ts'

export const guide: Guide<ThreePhaseState, ThreePhaseReason> = {
  area: 'commit',
  reasons,
  rewordedBy,
  questions,
  operandText(name, operand) {
    if (name === 'state') return textFor(`three-phase-commit.state.${operand as SiteState}`)
    if (name === 'states') return statesText(Object.fromEntries(operand as Map<NodeId, SiteState>))
    return commitOperandText(name, operand)
  },
  createObserver: () => createCommitObserver(),
}
