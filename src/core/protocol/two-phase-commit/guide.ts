/** Two-phase commit on the board. */
import type { Fact } from '../../model/display/guide.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { commitOperandText, createCommitObserver } from '../_parts/atomic-commitment/guide.ts'
import { namesText, type Guide } from '../_parts/guide.ts'
import { questions, reasons, rewordedBy, type TwoPhaseReason } from './reasons.ts'
import type { TwoPhaseState } from './state.ts'

export const guide: Guide<TwoPhaseState, TwoPhaseReason> = {
  area: 'commit',
  reasons,
  rewordedBy,
  questions,
  operandText: commitOperandText,
  // TPC-5: a transaction that the coordinator has neither committed nor in progress can only abort.
  createObserver: () =>
    createCommitObserver((txid, uncertain, nodes): Fact[] => {
      const coordinator = nodes.find((node) => node.role === 'coordinator')
      if (coordinator === undefined || coordinator.volatile.transactions.has(txid)) return []
      const text = textFor('fact.commit.aborted', { txid, nodes: namesText(uncertain) })
      return [{ id: 'aborted', nodes: [coordinator.self], tone: 'warning', text, rules: [] }]
    }),
}
