/** Failure-free commit: the groups' replicated state machines, then the coordinator's leader, then a shard's leader. */
import { assert } from '../../base/assert.ts'
import { isCongested, shedExpired } from '../../model/algorithms/admission-queue.ts'
import { changesOf, type Change } from '../../model/clients/bank.ts'
import { compareTxids, type Txid } from '../../model/algorithms/transaction-id.ts'
import { commandOperation } from '../_parts/nested.ts'
import { cancelTimer, note, setTimer } from '../_parts/effects.ts'
import { sendToGroup, shardOf, coordinatorName } from './membership.ts'
import { termOf, type AbortReason, type InterGroupMessage } from './messages.ts'
import { beginReadOnly, confirmReadOnly } from './read.ts'
import {
  asJson,
  coordinatorDataOf,
  stepRaft,
  reply,
  shardDataOf,
  type Command,
  type Coordination,
  type CoordinatorCommand,
  type CoordinatorData,
  type CoordinatorResult,
  type ClientRequest,
  type GroupMembership,
  type PreparedRecord,
  type ShardCommand,
  type ShardData,
  type ShardedNode,
  type ShardResult,
  type Transaction,
} from './state.ts'

type MessageOf<T extends InterGroupMessage['type']> = InterGroupMessage & { readonly type: T }

// Applies a command to a shard's state machine.

/** SC-2: applies a `prepare` or `finish` command of a shard's log. */
export function applyToShard(data: ShardData, command: ShardCommand): ShardResult {
  if (command.kind === 'finish') return finish(data, command)
  const { txid, floor } = command
  if (compareTxids(floor, data.floor) > 0) {
    data.floor = floor
    for (const old of data.finished.keys()) if (compareTxids(old, floor) < 0) data.finished.delete(old)
  }
  const balances = command.reading ? Object.fromEntries(data.balances) : null
  if (data.prepared.has(txid)) return { kind: 'prepared', txid, vote: 'yes', reason: null, balances }
  const record = recordOf(data, command)
  const reason = noVoteReasonOf(data, txid, record)
  const { reading, accounts, writes } = record
  const vote = reason === null ? 'yes' : 'no'
  if (reason === null) data.prepared.set(txid, record)
  else if (reason !== 'late') data.finished.set(txid, 'abort')
  data.facts.push({
    kind: 'voted',
    txid,
    vote,
    reason,
    reading,
    accounts,
    writes: reason === null ? writes : [],
  })
  return { kind: 'prepared', txid, vote, reason, balances: reason === null ? balances : null }
}

function recordOf(
  data: ShardData,
  { reading, changes, participants }: ShardCommand & { kind: 'prepare' },
): PreparedRecord {
  const accounts = reading ? [...data.balances.keys()] : [...new Set(changes.map(({ account }) => account))]
  const balances = new Map<string, number>()
  const writes = changes.map(({ account, delta }) => {
    const balance = (balances.get(account) ?? data.balances.get(account) ?? 0) + delta
    balances.set(account, balance)
    return { account, delta, balance }
  })
  return { reading, accounts, writes, participants }
}

/** SC-10: there is no lock waiting in the log. A conflicting transaction is refused and retried. */
function noVoteReasonOf(data: ShardData, txid: Txid, record: PreparedRecord): AbortReason | null {
  if (data.finished.has(txid) || compareTxids(txid, data.floor) < 0) return 'late'
  for (const other of data.prepared.values()) {
    if (other.reading && record.reading) continue
    if (other.accounts.some((account) => record.accounts.includes(account))) return 'locked'
  }
  return record.writes.some(({ balance }) => balance < 0) ? 'insufficient funds' : null
}

function finish(data: ShardData, { txid, decision }: ShardCommand & { kind: 'finish' }): ShardResult {
  const record = data.prepared.get(txid)
  if (record === undefined) {
    const before = compareTxids(txid, data.floor) < 0 ? decision : null
    return { kind: 'finished', txid, decision: data.finished.get(txid) ?? before }
  }
  data.prepared.delete(txid)
  data.finished.set(txid, decision)
  const { reading } = record
  const writes = decision === 'commit' ? record.writes : []
  for (const { account, balance } of writes) data.balances.set(account, balance)
  data.facts.push({ kind: 'decided', txid, decision, at: 'shard', reading, writes })
  return { kind: 'finished', txid, decision }
}

/** SC-3: the coordinator's log decides, answers each client request once, and forgets fully acknowledged transactions. */
export function applyToCoordinator(data: CoordinatorData, command: CoordinatorCommand): CoordinatorResult {
  const { txid } = command
  if (command.kind === 'end') {
    data.commits.delete(txid)
    return { kind: 'ended', txid }
  }
  const { decision, participants, client, seq } = command
  const last = data.sessions.get(client)
  if (last === undefined || last.seq <= seq) data.sessions.set(client, { seq, reply: command.reply })
  if (decision === 'commit') {
    data.commits.set(txid, participants)
    data.facts.push({ kind: 'decided', txid, decision, at: 'coordinator', reading: false, writes: [] })
  }
  return { kind: 'decided', txid, decision }
}

/** Proposes a command to the group's log. Its result arrives once it is committed, if this node still leads. */
export function propose(node: ShardedNode, membership: GroupMembership, command: Command): void {
  assert(membership.leads !== null, `${node.self} proposes to ${membership.group.name} without leading it.`)
  const seq = ++membership.proposalCount
  membership.proposals.set(seq, command)
  const operation = commandOperation(membership.group.name, asJson(command))
  const client = `${node.self}@${membership.leads}`
  stepRaft(node, membership, { kind: 'requested', nowUs: node.nowUs, client, seq, operation })
}

export function isProposed(membership: GroupMembership, kind: string, txid: Txid): boolean {
  return [...membership.proposals.values()].some(
    (proposal) => proposal.kind === kind && proposal.txid === txid,
  )
}

// The coordinator's leader.

/** A queue up to this length is caused by ordinary lock contention or a failover, and does not count as overload. */
const shortQueueMax = 6

/**
 * Starts the queued requests that conflict with no active transaction: in arrival order, or newest first under
 * overload.
 */
export function beginQueuedRequests(node: ShardedNode): void {
  const membership = node.parts.get(coordinatorName)
  const { coordination } = node
  if (coordination === null || membership?.leads !== coordination.term) return
  const lockedAccounts = new Set<string>()
  // A read-only transaction locks all accounts.
  let areAllLocked = false
  for (const { changes, reading, phase } of coordination.transactions.values()) {
    if (phase === 'committed') continue
    if (reading) areAllLocked = true
    for (const { account } of changes) lockedAccounts.add(account)
  }
  const waiting: ClientRequest[] = []
  const { orders } = coordination
  const { voteTimeoutUs } = node.settings
  const isOverloaded = orders.length > shortQueueMax && isCongested(orders, node.nowUs, voteTimeoutUs)
  for (const request of isOverloaded ? orders.toReversed() : orders) {
    const { operation } = request
    const accounts = operation.f === 'transfer' ? [operation.from, operation.to] : null
    if (areAllLocked || (accounts?.some((account) => lockedAccounts.has(account)) ?? lockedAccounts.size > 0))
      waiting.push(request)
    else begin(node, coordination, request)
    if (accounts === null) areAllLocked = true
    else for (const account of accounts) lockedAccounts.add(account)
  }
  coordination.orders = isOverloaded ? waiting.toReversed() : waiting
  if (!isOverloaded) return
  // Not a rejection, which would have to be logged (SC-12): another leader may have committed an earlier attempt.
  for (const request of shedExpired(coordination.orders, node.nowUs, voteTimeoutUs))
    reply(node, request, { kind: 'redirected', reason: 'overloaded', to: null })
}

function begin(node: ShardedNode, coordination: Coordination, request: ClientRequest): void {
  const { operation } = request
  if (operation.f === 'read-balances') return beginReadOnly(node, coordination, request)
  assert(operation.f === 'transfer', `The bank cannot ${operation.f}.`)
  const changes = changesOf(operation)
  const shards = node.groups.length - 1
  const participants = [...new Set(changes.map(({ account }) => shardOf(account, shards)))]
  openTransaction(node, coordination, request, participants, changes)
}

/** Opens a transaction with the next id in this leader's term. */
export function openTransaction(
  node: ShardedNode,
  coordination: Coordination,
  request: ClientRequest,
  participants: readonly string[],
  changes: readonly Change[],
): void {
  const txid = `${coordination.term}.${++coordination.count}`
  const reading = request.operation.f === 'read-balances'
  const transaction: Transaction = {
    txid,
    order: request,
    participants,
    changes,
    reading,
    phase: 'voting',
    votes: new Map(),
    acks: new Set(),
    balances: new Map(),
    askedUs: node.nowUs,
  }
  coordination.transactions.set(txid, transaction)
  const { client, seq } = request
  note(node, { kind: 'began', txid, client, seq, participants, reading })
  setTimer(node, `votes ${txid}`, node.settings.voteTimeoutUs)
  for (const group of participants) sendPrepare(node, transaction, group)
}

export function sendPrepare(node: ShardedNode, transaction: Transaction, group: string): void {
  const { txid, participants, reading } = transaction
  const shards = node.groups.length - 1
  const changes = transaction.changes.filter(({ account }) => shardOf(account, shards) === group)
  const floor = floorOf(node)
  sendToGroup(node, { type: 'Prepare', group, by: node.self, txid, floor, participants, changes, reading })
}

/** The low watermark: the oldest open transaction, or else the next id. All transactions below it have ended. */
function floorOf(node: ShardedNode): Txid {
  const { term, count, transactions } = node.coordination!
  const next = `${term}.${count + 1}`
  return [...transactions.keys()].reduce((low, txid) => (compareTxids(txid, low) < 0 ? txid : low), next)
}

/** Counts a shard's vote, and commits or aborts once the votes determine the decision (SC-1). */
export function onVote(node: ShardedNode, membership: GroupMembership, message: MessageOf<'Vote'>): void {
  const { txid, group, vote, reason, balances } = message
  const coordination = node.coordination!
  const transaction = coordination.transactions.get(txid)
  if (transaction === undefined) {
    if (vote === 'yes') sendOutcome(node, membership, group, txid)
    return
  }
  if (transaction.phase === 'committed') return sendDecision(node, group, txid, 'Commit')
  if (transaction.phase !== 'voting') return
  transaction.votes.set(group, vote)
  for (const [account, balance] of Object.entries(balances ?? {})) transaction.balances.set(account, balance)
  const decision = node.rules.decide([...transaction.votes.values()], transaction.participants.length)
  if (decision === 'abort') abortTransaction(node, membership, transaction, reason ?? 'late')
  if (decision !== 'commit') return
  if (transaction.reading) confirmReadOnly(node, membership, transaction)
  else commit(node, membership, transaction)
}

/** Proposes the commit decision. It takes effect when the coordinator's group has committed it. */
export function commit(node: ShardedNode, membership: GroupMembership, transaction: Transaction): void {
  const { txid, participants, order: request } = transaction
  if (request === null) return
  transaction.phase = 'deciding'
  cancelTimer(node, `votes ${txid}`)
  const { client, seq } = request
  const answer = { kind: 'done', value: null } as const
  if (node.rules.sendsBeforeCommitted) announce(node, transaction)
  propose(node, membership, {
    kind: 'decide',
    txid,
    decision: 'commit',
    participants,
    client,
    seq,
    reply: answer,
  })
}

export function onDecided(node: ShardedNode, command: CoordinatorCommand & { kind: 'decide' }): void {
  const transaction = node.coordination?.transactions.get(command.txid)
  if (command.decision === 'abort') return reply(node, command, command.reply)
  if (transaction?.phase === 'deciding') announce(node, transaction)
}

function announce(node: ShardedNode, transaction: Transaction): void {
  const { txid, participants, order: request } = transaction
  transaction.phase = 'committed'
  transaction.askedUs = node.nowUs
  for (const group of participants) sendDecision(node, group, txid, 'Commit')
  if (request !== null) reply(node, request, { kind: 'done', value: null })
}

export function sendDecision(node: ShardedNode, group: string, txid: Txid, type: 'Commit' | 'Abort'): void {
  sendToGroup(node, { type, group, by: node.self, txid })
}

/** Counts a shard's acknowledgement, and forgets the transaction once all have arrived (SC-4). */
export function onAck(
  node: ShardedNode,
  membership: GroupMembership,
  { txid, group }: MessageOf<'Ack'>,
): void {
  const transaction = node.coordination!.transactions.get(txid)
  if (transaction?.phase !== 'committed') return
  transaction.acks.add(group)
  if (!node.rules.mayForget(transaction.acks.size, transaction.participants.length)) return
  node.coordination!.transactions.delete(txid)
  propose(node, membership, { kind: 'end', txid })
}

/** The abort reasons after which a retry may succeed. */
const transientReasons: readonly AbortReason[] = ['locked', 'late']

/** Presumed abort: no decision is logged. Only a client's final reply is. */
export function abortTransaction(
  node: ShardedNode,
  membership: GroupMembership,
  transaction: Transaction,
  reason: AbortReason,
): void {
  const { txid, order: request, participants, votes, reading } = transaction
  const coordination = node.coordination!
  coordination.transactions.delete(txid)
  cancelTimer(node, `votes ${txid}`)
  note(node, { kind: 'gaveUp', txid, reason })
  for (const group of participants) if (votes.get(group) !== 'no') sendDecision(node, group, txid, 'Abort')
  if (request === null) return
  const { client, seq, attempt } = request
  if ((reading || transientReasons.includes(reason)) && attempt < node.settings.attempts) {
    const timer = `again ${client} ${seq}`
    coordination.resting.set(timer, { ...request, attempt: attempt + 1 })
    return setTimer(node, timer, 3_000 * attempt, 12_000 * attempt)
  }
  const answer = { kind: 'rejected', reason } as const
  // A read-only transaction is not recorded, because a retry is harmless.
  if (reading) return reply(node, request, answer)
  propose(node, membership, {
    kind: 'decide',
    txid,
    decision: 'abort',
    participants,
    client,
    seq,
    reply: answer,
  })
}

/**
 * SC-5: sends a shard the outcome of a transaction. If the transaction is from this term or earlier, and is neither in
 * memory nor in the log, it was never committed.
 */
export function sendOutcome(node: ShardedNode, membership: GroupMembership, group: string, txid: Txid): void {
  if (termOf(txid) > node.coordination!.term) return
  const transaction = node.coordination!.transactions.get(txid)
  if (transaction !== undefined) {
    if (transaction.phase === 'committed') sendDecision(node, group, txid, 'Commit')
    return
  }
  const committed = node.rules.readsLog && coordinatorDataOf(membership).commits.has(txid)
  sendDecision(node, group, txid, committed ? 'Commit' : 'Abort')
}

// A shard's leader.

/** SC-2: the shard votes once its group has committed the prepare record. */
export function onPrepare(
  node: ShardedNode,
  membership: GroupMembership,
  message: MessageOf<'Prepare'>,
): void {
  const { txid, floor, participants, changes, reading } = message
  if (isProposed(membership, 'prepare', txid)) return
  const prepared = shardDataOf(membership).prepared.get(txid)
  if (prepared !== undefined && !prepared.reading) return vote(node, membership, yesVoteOf(txid))
  propose(node, membership, { kind: 'prepare', txid, floor, participants, changes, reading })
  if (node.rules.votesBeforeCommitted) voteFromMemory(node, membership, message)
}

function yesVoteOf(txid: Txid): ShardResult & { kind: 'prepared' } {
  return { kind: 'prepared', txid, vote: 'yes', reason: null, balances: null }
}

/** Used by the injected bugs that violate SC-2 and SC-7: votes from memory, without waiting for the log. */
export function voteFromMemory(
  node: ShardedNode,
  membership: GroupMembership,
  message: MessageOf<'Prepare'>,
): void {
  const data = shardDataOf(membership)
  const record = recordOf(data, { ...message, kind: 'prepare' })
  const balances = message.reading ? Object.fromEntries(data.balances) : null
  if (noVoteReasonOf(data, message.txid, record) === null)
    vote(node, membership, { ...yesVoteOf(message.txid), balances })
}

export function vote(
  node: ShardedNode,
  membership: GroupMembership,
  result: ShardResult & { kind: 'prepared' },
): void {
  const { txid, reason, balances } = result
  const { name } = membership.group
  sendToGroup(node, { type: 'Vote', group: name, by: node.self, txid, vote: result.vote, reason, balances })
}

/** Proposes the decision to the shard's log. A commit that is already there is acknowledged again. */
export function onDecision(
  node: ShardedNode,
  membership: GroupMembership,
  { type, txid }: MessageOf<'Commit' | 'Abort'>,
): void {
  const data = shardDataOf(membership)
  const decision = type === 'Commit' ? 'commit' : 'abort'
  if (isProposed(membership, 'finish', txid)) return
  if (data.prepared.has(txid)) return propose(node, membership, { kind: 'finish', txid, decision })
  const isCommitted = data.finished.get(txid) === 'commit' || compareTxids(txid, data.floor) < 0
  if (decision === 'commit' && isCommitted) acknowledge(node, membership, txid)
}

export function acknowledge(node: ShardedNode, membership: GroupMembership, txid: Txid): void {
  sendToGroup(node, { type: 'Ack', group: membership.group.name, by: node.self, txid })
}
