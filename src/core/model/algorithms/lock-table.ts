import { compareTxids, type Txid } from './transaction-id.ts'

/**
 * One participant's account locks. A request acquires all its locks atomically, in arrival order.
 *
 * To prevent deadlock, a transaction may wait only for older ones. If it conflicts with a younger one, it is
 * refused and retried under a new id, so the wait-for graph has no cycle. This is wait-die (Rosenkrantz, Stearns
 * and Lewis 1978) with the ages reversed: here a holder has usually voted and cannot be wounded, and requests
 * arrive almost in age order, so few transactions abort.
 */
export interface Locks {
  readonly held: Map<string, Holding>
  queue: LockRequest[]
}

export interface Holding {
  readonly mode: LockRequest['mode']
  readonly txids: Set<Txid>
}

export interface LockRequest {
  readonly txid: Txid
  readonly accounts: readonly string[]
  readonly mode: 'shared' | 'exclusive'
}

export function requestLocks(locks: Locks, request: LockRequest): 'granted' | 'waiting' | 'refused' {
  const before = blockers(locks, request, locks.queue)
  if (before.length === 0) {
    hold(locks, request)
    return 'granted'
  }
  if (before.some((txid) => compareTxids(txid, request.txid) > 0)) return 'refused'
  locks.queue.push(request)
  return 'waiting'
}

/** Releases a transaction's locks and queued requests. Returns the transactions that acquire their locks as a result. */
export function releaseLocks(locks: Locks, txid: Txid): Txid[] {
  for (const [account, { txids }] of locks.held) {
    if (txids.delete(txid) && txids.size === 0) locks.held.delete(account)
  }
  const waiting: LockRequest[] = []
  const granted: Txid[] = []
  for (const request of locks.queue) {
    if (request.txid === txid) continue
    if (blockers(locks, request, waiting).length > 0) waiting.push(request)
    else {
      hold(locks, request)
      granted.push(request.txid)
    }
  }
  locks.queue = waiting
  return granted
}

/** The transactions that a request must wait for: conflicting holders, and those ahead of it in the queue. */
export function blockers(locks: Locks, request: LockRequest, ahead: readonly LockRequest[]): Txid[] {
  const conflicts = (mode: LockRequest['mode']): boolean =>
    mode === 'exclusive' || request.mode === 'exclusive'
  const holders = request.accounts.flatMap((account) => {
    const holding = locks.held.get(account)
    return holding === undefined || !conflicts(holding.mode) ? [] : [...holding.txids]
  })
  const queued = ahead.filter(
    (other) => conflicts(other.mode) && other.accounts.some((account) => request.accounts.includes(account)),
  )
  return [...holders, ...queued.map((other) => other.txid)].filter((txid) => txid !== request.txid)
}

/** Takes locks unconditionally, as for a prepared transaction after a restart. */
export function hold(locks: Locks, { txid, accounts, mode }: LockRequest): void {
  for (const account of accounts) {
    const holding = locks.held.get(account)
    if (holding === undefined) locks.held.set(account, { mode, txids: new Set([txid]) })
    else holding.txids.add(txid)
  }
}
