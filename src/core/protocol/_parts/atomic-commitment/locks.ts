/** A participant's locks. Work waits behind older transactions and resumes when they release their locks. */
import { assert } from '../../../base/assert.ts'
import {
  blockers,
  releaseLocks,
  requestLocks,
  type LockRequest,
} from '../../../model/algorithms/lock-table.ts'
import type { Txid } from '../../../model/algorithms/transaction-id.ts'
import { cancelTimer, note, setTimer } from '../effects.ts'
import type { AnyParticipant, LockedWork } from './state.ts'

/** Requests the locks of some work, which is granted or queued. False if it is refused because of a younger transaction. */
export function acquireLocks(
  node: AnyParticipant,
  work: LockedWork,
  accounts: readonly string[],
  mode: LockRequest['mode'],
): boolean {
  const { locks, granted, waiting } = node.volatile
  const { txid } = work.message
  const request = { txid, accounts, mode }
  const answer = requestLocks(locks, request)
  if (answer === 'granted') granted.push(work)
  if (answer !== 'waiting') return answer === 'granted'
  waiting.set(txid, work)
  const holders = blockers(locks, request, locks.queue.slice(0, -1))
  node.say?.('waitsForLock', { txid, accounts, holders: new Set(holders) })
  note(node, { kind: 'waited', txid, accounts, holders: [...new Set(holders)] })
  setTimer(node, `locks ${txid}`, node.settings.lockTimeoutUs)
  return true
}

/** Releases all locks of a transaction and unblocks the work that waited for them. */
export function release(node: AnyParticipant, txid: Txid): void {
  const { locks, waiting, granted } = node.volatile
  for (const next of releaseLocks(locks, txid)) {
    const work = waiting.get(next)
    assert(work !== undefined, `${node.self} granted locks to ${next}, which has no work to do.`)
    waiting.delete(next)
    granted.push(work)
    cancelTimer(node, `locks ${next}`)
  }
}
