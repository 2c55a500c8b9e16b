import { required } from '../../base/assert.ts'
import type { NodeView } from '../../model/display/node-view.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { coordinatorOf } from '../_parts/atomic-commitment/membership.ts'
import { coordinatorView, blockedTransactionsOf, participantView } from '../_parts/atomic-commitment/view.ts'
import type { Participant, TwoPhaseState } from './state.ts'

/** A node's state for display. */
export function describe(state: TwoPhaseState): NodeView {
  if (state.role === 'coordinator') return coordinatorView(state)
  const { durable, volatile } = state
  const prepared = [...durable.prepared.keys()].join(' ')
  const view = participantView(state, prepared, (txid) => (volatile.voted.has(txid) ? 'PREPARED' : 'WORKING'))
  return { ...view, trouble: problemOf(state) }
}

/** Describes the oldest in-doubt transaction: its locks, the time blocked, and that the peers are uncertain too. */
function problemOf(state: Participant): CatalogueText | null {
  const blocked = blockedTransactionsOf(state)
  if (blocked[0] === undefined) return null
  const [txid, { sinceUs, uncertain }] = blocked[0]
  const { participants, writes } = required(
    state.durable.prepared.get(txid),
    `${state.self} doubts ${txid}, which it has not prepared.`,
  )
  const others = participants.filter((node) => node !== state.self)
  const allInDoubt = others.length > 0 && others.every((node) => uncertain.has(node))
  return textFor(`two-phase-commit.trouble.${allInDoubt ? 'allInDoubt' : 'inDoubt'}`, {
    txid,
    ms: Math.round((state.nowUs - sinceUs) / 1000),
    accounts: writes.map(({ account }) => account).join(' '),
    coordinator: coordinatorOf(state.nodes),
    others: others.join(' '),
    count: blocked.length,
  })
}
