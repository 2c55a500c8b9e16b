import { unreachable } from '../../base/unreachable.ts'
import {
  abbreviateStore,
  type LogRow,
  type NodeView,
  type RequestCells,
} from '../../model/display/node-view.ts'
import { requestCells } from '../../model/display/operation-text.ts'
import { txidText } from '../../text/argument-types.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { compareTxids, type Txid } from '../../model/algorithms/transaction-id.ts'
import { isCoordinatorGroup } from './membership.ts'
import type { Decision } from './messages.ts'
import {
  coordinatorDataOf,
  nested,
  shardDataOf,
  type Command,
  type GroupMembership,
  type ShardedNode,
} from './state.ts'

const logRowsMax = 50

interface DisplayRole {
  readonly role: 'coordinator' | 'shardLeader' | 'coordinatorReplica' | 'shardReplica' | 'spare'
  readonly leads: boolean
  readonly epoch: number
  /** The group membership that is displayed first. */
  readonly part: GroupMembership | null
}

/** The node's most significant role: coordinator leader, then shard leader, then replica. */
export function roleOf(node: ShardedNode): DisplayRole {
  const parts = [...node.parts.values()]
  const part = parts.find((membership) => membership.leads !== null) ?? parts[0] ?? null
  if (part === null) return { role: 'spare', leads: false, epoch: 0, part }
  const epoch = part.leads ?? part.member.state.term
  const leads = part.leads !== null
  if (isCoordinatorGroup(part))
    return { role: leads ? 'coordinator' : 'coordinatorReplica', leads, epoch, part }
  // Many shards have leaders, but the cluster's leader is that of the coordinator group.
  return { role: leads ? 'shardLeader' : 'shardReplica', leads: false, epoch, part }
}

/** A node's state for display. */
export function describe(node: ShardedNode): NodeView {
  const { role, leads, epoch, part } = roleOf(node)
  const inner = part === null ? null : nested.inner.describe(part.member.state)
  const isBlocked = [...node.doubts.values()].some(({ isNoted }) => isNoted) && part?.leads !== null
  const isLeader = role === 'coordinator' || role === 'shardLeader'
  return {
    role: `sharded-commit.role.${role}`,
    shape: part === null ? 'outside' : isBlocked ? 'blocked' : isLeader ? 'leader' : 'follower',
    leads,
    epoch,
    epochText:
      part === null ? null : textFor('sharded-commit.groupTerm', { group: part.group.name, number: epoch }),
    leader: part?.member.state.leader ?? null,
    progress: inner?.progress ?? { decided: 0, length: 0 },
    facts: [...node.parts.values()].flatMap((membership) => factsOf(node, membership)),
    log: transactionsOf([...node.parts.values()]),
    trouble: problemOf(node),
    store: balancesOf(node),
  }
}

function factsOf(node: ShardedNode, part: GroupMembership): NodeView['facts'] {
  const { name, members } = part.group
  const fact = (label: string, value: string | number): NodeView['facts'][number] => ({
    label: `sharded-commit.fact.${label}`,
    value: txidText(String(value)),
  })
  const { state } = part.member
  const common = [
    fact('group', `${name} (${members.join(' ')})`),
    fact('leader', `${state.leader ?? '–'}, ${state.term}`),
    fact('commit', state.commit),
  ]
  if (!isCoordinatorGroup(part)) {
    const { prepared, floor } = shardDataOf(part)
    return [...common, fact('prepared', [...prepared.keys()].join(' ') || '–'), fact('floor', floor)]
  }
  const open = [...coordinatorDataOf(part).commits.keys()].join(' ') || '–'
  const { coordination } = node
  if (coordination === null) return [...common, fact('commits', open)]
  const active = [...coordination.transactions.values()].map(({ txid, phase }) => `${txid} ${phase}`)
  return [
    ...common,
    fact('commits', open),
    fact('transactions', active.join(', ') || '–'),
    fact('orders', coordination.orders.length),
  ]
}

/** The latest transactions in the logs of the node's groups. */
function transactionsOf(parts: readonly GroupMembership[]): LogRow[] {
  const rows = new Map<Txid, LogRow>()
  const isRead = new Map<Txid, boolean>()
  for (const part of parts) {
    const { log, base, applied } = part.member.state
    const first = Math.max(0, log.length - logRowsMax)
    const seen = new Set<Txid>()
    log.forEach((entry, i) => {
      const operation = entry.kind === 'command' ? entry.operation : null
      if (operation?.f !== 'append') return
      const command = operation.value as unknown as Command
      // A duplicate or late prepare changes nothing about the transaction.
      const isRepeated = command.kind === 'prepare' && seen.has(command.txid)
      seen.add(command.txid)
      if (isRepeated || i < first) return
      if (command.kind === 'prepare') isRead.set(command.txid, command.reading)
      const isApplied = base.index + i + 1 <= applied
      const isRefused =
        isApplied && command.kind === 'prepare' && !shardDataOf(part).prepared.has(command.txid)
      // After a snapshot, such a prepare may also be the duplicate of one whose transaction has ended.
      if (isRefused && base.index > 0) return
      const row = rowAfter(command, isApplied, rows.get(command.txid), isRead.get(command.txid))
      rows.set(command.txid, isRefused ? { ...row, epoch: 'REFUSED', status: 'decided' } : row)
    })
  }
  return [...rows.values()]
    .sort((a, b) => compareTxids(String(a.index), String(b.index)))
    .slice(-logRowsMax)
    .map((row) => ({ ...row, index: txidText(String(row.index)) }))
}

/**
 * An entry that is not applied yet is tentative, because a majority may lack it. `isRead` is undefined if the
 * transaction's prepare is not among the entries shown.
 */
function rowAfter(
  command: Command,
  isApplied: boolean,
  before: LogRow | undefined,
  isRead: boolean | undefined,
): LogRow {
  const { txid: index } = command
  const text = before?.text ?? ''
  switch (command.kind) {
    case 'prepare': {
      const changes = command.changes.map(({ account, delta }) => `${account}${delta < 0 ? '' : '+'}${delta}`)
      const summary = command.reading ? 'read balances' : changes.join(' ')
      return { index, epoch: isApplied ? 'PREPARED' : 'PREPARING', text: summary, status: 'tentative' }
    }
    case 'decide':
      return decidedRow(index, command.decision, isApplied, requestCells(text, command))
    case 'finish':
      // A read releases its locks by an abort, also if it succeeded.
      if (isApplied && command.decision !== 'commit' && isRead !== false)
        return {
          index,
          epoch: isRead === true ? 'READ ENDED' : 'RELEASED',
          text,
          status: 'decided',
          isReleased: true,
        }
      return decidedRow(index, command.decision, isApplied, {
        text,
        ...(before?.request && { request: before.request }),
      })
    case 'end':
      return before ?? decidedRow(index, 'commit', isApplied, { text })
    default:
      return unreachable(command)
  }
}

function decidedRow(index: Txid, decision: Decision, isApplied: boolean, cells: RequestCells): LogRow {
  if (!isApplied) return { ...cells, index, epoch: 'DECIDING', status: 'tentative' }
  return decision === 'commit'
    ? { ...cells, index, epoch: 'COMMITTED', status: 'applied' }
    : { ...cells, index, epoch: 'ABORTED', status: 'decided' }
}

function problemOf(node: ShardedNode): CatalogueText | null {
  for (const part of node.parts.values()) {
    const { name } = part.group
    const { state } = part.member
    if (state.leader === null) return textFor('sharded-commit.trouble.leaderless', { group: name })
    const doubts = [...node.doubts].filter(
      ([doubtKey, { isNoted }]) => isNoted && doubtKey.startsWith(`${name} `),
    )
    if (part.leads !== null && doubts.length > 0)
      return textFor('sharded-commit.trouble.doubt', { group: name, count: doubts.length })
  }
  return null
}

function balancesOf(node: ShardedNode): NodeView['store'] {
  const shards = [...node.parts.values()].filter((part) => !isCoordinatorGroup(part))
  return abbreviateStore(new Map(shards.flatMap((part) => [...shardDataOf(part).balances])))
}
