/**
 * Read-only transactions are decided by the votes, in one phase; see `../_parts/atomic-commitment/read-only-transactions.ts`.
 */
import type { NodeId } from '../../model/identity.ts'
import { recordValues } from '../_parts/atomic-commitment/read-only-transactions.ts'
import type { MessageOf } from './messages.ts'
import { sendCanCommit } from './commit.ts'
import type { Coordinator } from './state.ts'

/** Once all participants have reported their balances, they vote on having held their locks since. */
export function onValues(state: Coordinator, from: NodeId, message: MessageOf<'Values'>): void {
  const transaction = recordValues(state, from, message)
  if (transaction === null) return
  for (const node of transaction.participants) sendCanCommit(state, transaction, node, [])
}
