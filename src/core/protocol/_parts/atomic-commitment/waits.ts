/**
 * The waits that two-phase and three-phase commit share. A coordinator waits for room in its queue and for votes; a
 * participant for locks and for its disk. An order is a client's request that the coordinator has accepted.
 */
import { blockers } from '../../../model/algorithms/lock-table.ts'
import type { NodeId } from '../../../model/identity.ts'
import type { RequestSubject, Wait, WaitSubject } from '../../../model/wait.ts'
import { textFor } from '../../../text/catalogue-text.ts'
import { fromDisk, fromNodes, fromOwnWait, fromTimer, isFor, redirecting, waiting } from '../waits.ts'
import { coordinatorOf } from './membership.ts'
import type { AnyCoordinator, AnyParticipant, Transaction } from './state.ts'
import { missingFrom } from './transactions.ts'

export function aboutTransaction(txid: string): WaitSubject {
  return { kind: 'transaction', txid }
}

/** The subject's transaction, until its decision is announced. */
export function undecidedTransactionOf<T extends Transaction>(
  { volatile }: AnyCoordinator<T>,
  subject: WaitSubject,
): T | undefined {
  const isSubject = ({ txid, order }: T): boolean => {
    if (subject.kind === 'transaction') return subject.txid === txid
    return subject.kind === 'request' && order !== null && isFor(subject, order)
  }
  return [...volatile.transactions.values()].find((one) => one.phase !== 'committed' && isSubject(one))
}

/** The wait of a request that is queued, because the coordinator runs only a limited number of transactions at once. */
export function queueWait(
  { self, volatile, settings }: AnyCoordinator,
  request: RequestSubject,
): Wait | null {
  if (!volatile.orders.some((order) => isFor(request, order))) return null
  const text = textFor('wait.atomic-commitment.queue', { node: self, limit: settings.inFlightMax })
  return waiting(
    text,
    [...volatile.underWay].map((txid) => fromOwnWait(aboutTransaction(txid))),
    { reason: 'contention' },
  )
}

/**
 * The coordinator's wait for a transaction that is reading the participants' balances, collecting votes, or writing its
 * commit record.
 */
export function decisionWait({ self }: AnyCoordinator, transaction: Transaction): Wait {
  const { txid, phase, participants } = transaction
  if (phase === 'committing') {
    const text = textFor('wait.atomic-commitment.commitRecord', { node: self, txid })
    return waiting(text, [fromDisk], { rule: 'write-then-announce' })
  }
  const about = aboutTransaction(txid)
  const missing = missingFrom(transaction, phase === 'reading' ? transaction.readers : transaction.votes)
  const count = { has: participants.length - missing.length, needs: participants.length }
  const values = { node: self, txid, ...count }
  const timeout = fromTimer(`votes ${txid}`)
  if (phase === 'reading') {
    // A participant that gives up its read locks votes no without being asked.
    const alsoEndedBy = [timeout, ...fromNodes(participants, ['Vote'], about)]
    const text = textFor('wait.atomic-commitment.balances', values)
    // A participant that has already voted will send no balances, so only the timeout can end the wait.
    const isHopeless = missing.some((participant) => transaction.votes.has(participant))
    return waiting(text, isHopeless ? [timeout] : fromNodes(missing, ['Values'], about), {
      count,
      reason: isHopeless ? 'timeout' : 'work',
      alsoEndedBy,
    })
  }
  const text = textFor('wait.atomic-commitment.votes', values)
  return waiting(text, fromNodes(missing, ['Vote'], about), {
    count,
    rule: 'all-yes',
    alsoEndedBy: [timeout],
  })
}

/** `voteRequest` is the type of the message that asks for the vote. The wait after a yes vote differs by protocol. */
export function participantWait(
  node: AnyParticipant,
  subject: WaitSubject,
  { voteRequest, doubtWait }: { voteRequest: string; doubtWait: (txid: string) => Wait | null },
): Wait | null {
  if (subject.kind === 'request') return referral(node, subject)
  if (subject.kind !== 'transaction') return null
  return waitBeforeVote(node, subject.txid, voteRequest) ?? doubtWait(subject.txid)
}

function referral({ self, nodes }: AnyParticipant, request: RequestSubject): Wait {
  const to = coordinatorOf(nodes)
  return redirecting(textFor('wait.atomic-commitment.participant', { node: self, to }), { to, request })
}

function waitBeforeVote(node: AnyParticipant, txid: string, voteRequest: string): Wait | null {
  const { self, durable, volatile } = node
  if (volatile.waiting.has(txid)) return lockWait(node, txid)
  if (volatile.reading.has(txid)) {
    const sources = fromNodes([coordinatorOf(node.nodes)], [voteRequest, 'Abort'], aboutTransaction(txid))
    const text = textFor('wait.atomic-commitment.readLocks', { node: self, txid })
    return waiting(text, sources, { alsoEndedBy: [fromTimer(`reading ${txid}`)] })
  }
  if (!durable.prepared.has(txid) || volatile.voted.has(txid)) return null
  const text = textFor('wait.atomic-commitment.preparedRecord', { node: self, txid })
  return waiting(text, [fromDisk], { rule: 'write-then-vote' })
}

/**
 * The wait of a transaction in the queue for locks. The text names the first account that it cannot lock, and one
 * transaction in its way.
 */
function lockWait({ self, volatile: { locks } }: AnyParticipant, txid: string): Wait | null {
  const position = locks.queue.findIndex((request) => request.txid === txid)
  const request = locks.queue[position]
  if (request === undefined) return null
  // A transaction is in the way if it holds a conflicting lock, or is ahead in the queue for one.
  const blockersOf = (accounts: readonly string[]): string[] =>
    blockers(locks, { ...request, accounts }, locks.queue.slice(0, position))
  const account = request.accounts.find((one) => blockersOf([one]).length > 0)
  if (account === undefined) return null
  const holder = blockersOf([account])[0]!
  return waiting(
    textFor('wait.atomic-commitment.lock', { node: self, txid, account, holder }),
    [...new Set(blockersOf(request.accounts))].map((one) => fromOwnWait(aboutTransaction(one))),
    { reason: 'contention', alsoEndedBy: [fromTimer(`locks ${txid}`)] },
  )
}

/** The coordinator and the other participants of a transaction that is prepared here. */
export function otherSitesOf({ self, durable }: AnyParticipant, txid: string): NodeId[] {
  const record = durable.prepared.get(txid)
  if (record === undefined) return []
  return [record.coordinator, ...record.participants].filter((site) => site !== self)
}
