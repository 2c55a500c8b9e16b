import type { NodeView } from '../../model/display/node-view.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { coordinatorView, blockedTransactionsOf, participantView } from '../_parts/atomic-commitment/view.ts'
import { isRecovering } from './termination.ts'
import { othersOf, recordOf } from './membership.ts'
import type { Coordinator, Participant, ThreePhaseState } from './state.ts'

/** A node's state for display. */
export function describe(state: ThreePhaseState): NodeView {
  if (state.role === 'coordinator') {
    const view = coordinatorView(state)
    return { ...view, trouble: coordinatorProblemOf(state) ?? view.trouble }
  }
  const { doubts } = state.volatile
  const prepared = [...doubts].map(([txid, { stage }]) => `${txid}: ${stage}`).join(', ')
  const view = participantView(state, prepared, (txid) => doubts.get(txid)?.stage.toUpperCase() ?? 'WORKING')
  return { ...view, trouble: participantProblemOf(state) }
}

/** Describes the transactions that the coordinator cannot decide alone, because it is recovering or has no majority. */
function coordinatorProblemOf({ settings, volatile }: Coordinator): CatalogueText | null {
  const blocked = [...volatile.transactions.values()].filter(
    ({ phase, isLate }) => phase === 'recovering' || (phase === 'pre-committing' && isLate),
  )
  if (blocked.length === 0) return null
  const key = settings.termination === 'majority' ? 'noMajority' : 'recovering'
  return textFor(`three-phase-commit.trouble.${key}`, {
    txids: blocked.map(({ txid }) => txid).join(' '),
    nodes: [...new Set(blocked.flatMap(({ participants }) => participants))].sort().join(' '),
  })
}

/** Describes the oldest blocked transaction: its locks, the time blocked, and the sites that may know the outcome. */
function participantProblemOf(state: Participant): CatalogueText | null {
  const doubts = blockedTransactionsOf(state)
  if (doubts[0] === undefined) return null
  const [txid, uncertainty] = doubts[0]
  const record = recordOf(state, txid)
  const key = isRecovering(state, uncertainty) ? 'recovering' : 'noMajority'
  return textFor(`three-phase-commit.trouble.${key}In`, {
    txid,
    ms: Math.round((state.nowUs - uncertainty.sinceUs) / 1000),
    accounts: record.writes.map(({ account }) => account).join(' '),
    others: othersOf(state, record).join(' '),
    count: doubts.length,
  })
}
