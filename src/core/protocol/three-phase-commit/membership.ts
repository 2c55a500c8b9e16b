/**
 * The sites of a transaction. The coordinator and the placement of accounts are fixed; see
 * `../_parts/atomic-commitment/membership.ts`.
 */
import { required } from '../../base/assert.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import type { PreparedRecord } from '../_parts/atomic-commitment/state.ts'
import type { Participant } from './state.ts'

/** The record of a participant's yes vote, which lists the transaction's other sites. */
export function recordOf(state: Participant, txid: Txid): PreparedRecord {
  return required(state.durable.prepared.get(txid), `${state.self} has not prepared ${txid}.`)
}

export function othersOf(state: Participant, { coordinator, participants }: PreparedRecord): NodeId[] {
  return [coordinator, ...participants].filter((node) => node !== state.self)
}
