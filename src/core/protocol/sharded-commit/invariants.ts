import type { Txid } from '../../model/algorithms/transaction-id.ts'
import type { Violation } from '../../model/verdict.ts'
import type { EventOf } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import { completeConfig } from '../contract.ts'
import { raftConfig, innerInvariants } from '../_parts/nested.ts'
import { raft } from '../raft/machine.ts'
import { groupsOf, shardNames, coordinatorName } from './membership.ts'
import { termOf, type InterGroupMessage, type Decision, type ShardedNote } from './messages.ts'
import { raftOf } from './recovery.ts'
import { openingBalance } from '../../model/clients/bank.ts'
import { traceRules, type EventCheck } from '../_parts/trace-rules.ts'
import { nested } from './state.ts'

const { invariant, violation } = traceRules('sharded-commit', 'broken')

/**
 * AC1 to AC4 are the atomic commitment properties, between groups. SC1 to SC4 tie two-phase commit to the groups' logs.
 * Raft's own invariants are checked for each group. SC-n are the rules in README.md.
 */
export const invariants: readonly Invariant[] = [
  invariant('AC1', 'SC-3', agreement),
  invariant('AC2', 'SC-1', commitValidity),
  invariant('AC3', 'SC-6', abortValidity),
  invariant('AC4', 'SC-4', irrevocability),
  invariant('SC1', 'SC-2', replicatedPrepare),
  invariant('SC2', 'SC-3', replicatedDecision),
  invariant('SC3', 'SC-5', presumptionSafety),
  invariant('SC4', 'SC-10', strictLocking),
  ...innerInvariants(
    {
      nested,
      groups: ({ nodes, config }) => groupsOf(nodes, config),
      protocolOf: (group, { config, accounts }) => raftOf(group, Number(config['shards']), accounts),
      configOf: ({ config }) => raftConfig(completeConfig(raft.configFields, {}), config),
    },
    (rule) => `SC-9 ${rule}`,
  ).map((raftInvariant) => ({ ...raftInvariant, title: `sharded-commit.invariant.${raftInvariant.id}` })),
]

function onNote(observe: (note: ShardedNote, event: EventOf<'noted'>) => Violation | null): EventCheck {
  return (event) => (event.kind === 'noted' ? observe(event.note as ShardedNote, event) : null)
}

const decisionKey = (decision: Decision): string => `sharded-commit.decision.${decision}`

/** AC1: all replicas of all groups reach the same decision on a transaction. */
function agreement(): EventCheck {
  const first = new Map<Txid, { decision: Decision; where: string; seq: number }>()
  return onNote((note, { node, seq }) => {
    if (note.kind !== 'decided' || note.reading) return null
    const location = `${node} (${note.group})`
    const previous = first.get(note.txid)
    if (previous === undefined) first.set(note.txid, { decision: note.decision, where: location, seq })
    if (previous === undefined || previous.decision === note.decision) return null
    const decisions = {
      firstDecision: decisionKey(previous.decision),
      secondDecision: decisionKey(note.decision),
    }
    return violation('AC1', { txid: note.txid, first: previous.where, second: location, ...decisions }, [
      previous.seq,
      seq,
    ])
  })
}

/** AC2: a commit requires a yes vote from every participant, each committed in that shard's log. */
function commitValidity(): EventCheck {
  const participants = new Map<Txid, readonly string[]>()
  const yesVotes = new Set<string>()
  return onNote((note, { node, seq }) => {
    if (note.kind === 'began') participants.set(note.txid, note.participants)
    if (note.kind === 'voted' && note.vote === 'yes') yesVotes.add(`${note.group} ${note.txid}`)
    if (note.kind !== 'decided' || note.decision !== 'commit') return null
    const missing = (participants.get(note.txid) ?? []).filter(
      (group) => !yesVotes.has(`${group} ${note.txid}`),
    )
    if (missing.length === 0) return null
    return violation('AC2', { node, txid: note.txid, missing: missing.join(' ') }, [seq])
  })
}

/** AC3: an abort follows a no vote, a timeout for the transaction, a crash, or a leader change since it began. */
function abortValidity(): EventCheck {
  const undecided = new Set<Txid>()
  const abortableTxids = new Set<Txid>()
  let newestTerm = 0
  return (event) => {
    if (event.kind === 'crashed') for (const txid of undecided) abortableTxids.add(txid)
    if (event.kind === 'fired' && event.timer.startsWith('votes '))
      abortableTxids.add(event.timer.slice('votes '.length))
    if (event.kind !== 'noted') return null
    const note = event.note as ShardedNote
    if (note.kind === 'tookOver') {
      for (const txid of undecided) abortableTxids.add(txid)
      if (note.group === coordinatorName) newestTerm = Math.max(newestTerm, note.term)
    }
    if (note.kind === 'began') {
      undecided.add(note.txid)
      // The transaction's coordinator does not yet know that it was deposed.
      if (termOf(note.txid) < newestTerm) abortableTxids.add(note.txid)
    }
    if (note.kind === 'voted' && note.vote === 'no') abortableTxids.add(note.txid)
    if (note.kind !== 'decided' || note.reading) return null
    if (note.decision === 'commit' || abortableTxids.has(note.txid)) return null
    return violation('AC3', { node: event.node, txid: note.txid, group: note.group }, [event.seq])
  }
}

/** AC4: no replica reverses a decision, even when it reapplies its log. */
function irrevocability(): EventCheck {
  const decided = new Map<string, { decision: Decision; seq: number }>()
  return onNote((note, { node, seq }) => {
    if (note.kind !== 'decided' || note.reading) return null
    const key = `${node} ${note.group} ${note.txid}`
    const previous = decided.get(key)
    if (previous === undefined) decided.set(key, { decision: note.decision, seq })
    if (previous === undefined || previous.decision === note.decision) return null
    const decisions = { first: decisionKey(previous.decision), second: decisionKey(note.decision) }
    return violation('AC4', { node, group: note.group, txid: note.txid, ...decisions }, [previous.seq, seq])
  })
}

/** SC1: a yes vote is sent only after the group has committed and applied the prepare record. */
function replicatedPrepare(): EventCheck {
  const applied = new Set<string>()
  return (event) => {
    if (event.kind === 'noted') {
      const note = event.note as ShardedNote
      if (note.kind === 'voted' && note.vote === 'yes') applied.add(`${note.group} ${note.txid}`)
    }
    if (event.kind !== 'sent') return null
    const message = event.message as InterGroupMessage
    if (message.type !== 'Vote' || message.vote !== 'yes') return null
    if (applied.has(`${message.group} ${message.txid}`)) return null
    const { group, txid } = message
    return violation('SC1', { node: event.from, group, txid }, [event.seq])
  }
}

/** SC2: no commit is sent before the coordinator group has committed the decision. */
function replicatedDecision(): EventCheck {
  const decided = new Set<Txid>()
  return (event) => {
    if (event.kind === 'noted') {
      const note = event.note as ShardedNote
      if (note.kind === 'decided' && note.at === 'coordinator' && note.decision === 'commit')
        decided.add(note.txid)
    }
    if (event.kind !== 'sent') return null
    const message = event.message as InterGroupMessage
    if (message.type !== 'Commit' || decided.has(message.txid)) return null
    const { group, txid } = message
    return violation('SC2', { node: event.from, group, txid }, [event.seq])
  }
}

/**
 * SC3: no Abort is sent for a committed transaction. The coordinator forgets a commit only once all shards have applied
 * it.
 */
function presumptionSafety(): EventCheck {
  const committed = new Map<Txid, number>()
  const participants = new Map<Txid, readonly string[]>()
  const committedAtShard = new Set<string>()
  return (event) => {
    if (event.kind === 'sent') {
      const message = event.message as InterGroupMessage
      const before = message.type === 'Abort' ? committed.get(message.txid) : undefined
      if (message.type !== 'Abort' || before === undefined) return null
      const { group, txid } = message
      // A late inquiry: all shards have the decision, and it has been forgotten.
      if (committedAtShard.has(`${group} ${txid}`)) return null
      return violation('SC3.told', { node: event.from, group, txid }, [before, event.seq])
    }
    if (event.kind !== 'noted') return null
    const note = event.note as ShardedNote
    if (note.kind === 'began') participants.set(note.txid, note.participants)
    if (note.kind === 'decided' && note.decision === 'commit') {
      if (note.at === 'shard') committedAtShard.add(`${note.group} ${note.txid}`)
      else if (!committed.has(note.txid)) committed.set(note.txid, event.seq)
    }
    if (note.kind !== 'ended') return null
    const missing = (participants.get(note.txid) ?? []).filter(
      (group) => !committedAtShard.has(`${group} ${note.txid}`),
    )
    if (missing.length === 0) return null
    const values = { node: event.node, txid: note.txid, missing: missing.join(' ') }
    return violation('SC3.forgotten', values, [event.seq])
  }
}

/**
 * SC4: on every replica an account is locked from the yes vote until the decision. Each commit applies to the balance
 * left by earlier commits, and no balance becomes negative.
 */
function strictLocking({ config }: ClusterContext): EventCheck {
  type Locks = Map<string, { txid: Txid; reading: boolean; seq: number }>
  const replicas = new Map<string, Locks>()
  const shards = shardNames(Number(config['shards']))
  /** Per shard: balances in the order in which any replica first applied each commit. */
  const balances = new Map(shards.map((shard) => [shard, new Map<string, number>()]))
  const committedAtShard = new Set<string>()
  return (event) => {
    if (event.kind === 'crashed') {
      for (const key of replicas.keys()) if (key.startsWith(`${event.node} `)) replicas.delete(key)
    }
    if (event.kind !== 'noted') return null
    const note = event.note as ShardedNote
    // A snapshot replaces entries that this replica never applied.
    if (note.kind === 'group' && note.note.kind === 'snapshotInstalled')
      replicas.delete(`${event.node} ${note.group}`)
    if (note.kind !== 'voted' && note.kind !== 'decided') return null
    const { txid, group } = note
    const key = `${event.node} ${group}`
    const locks = replicas.getOrInsertComputed(
      key,
      () => new Map<string, { txid: Txid; reading: boolean; seq: number }>(),
    )
    if (note.kind === 'voted') {
      if (note.vote === 'no') return null
      for (const account of note.accounts) {
        const holder = locks.get(account)
        if (holder !== undefined && holder.txid !== txid && !(holder.reading && note.reading)) {
          const values = { node: event.node, group, account, txid, holder: holder.txid }
          return violation('SC4.lock', values, [holder.seq, event.seq])
        }
        locks.set(account, { txid, reading: note.reading, seq: event.seq })
      }
      return null
    }
    for (const [account, holder] of locks) if (holder.txid === txid) locks.delete(account)
    if (note.at !== 'shard' || note.decision !== 'commit' || committedAtShard.has(`${group} ${txid}`))
      return null
    committedAtShard.add(`${group} ${txid}`)
    for (const { account, delta, balance } of note.writes) {
      const before = balances.get(group)?.get(account) ?? openingBalance
      balances.get(group)?.set(account, balance)
      if (balance === before + delta && balance >= 0) continue
      const values = { node: event.node, group, txid, account, before, delta, balance }
      return violation('SC4.balance', values, [event.seq])
    }
    return null
  }
}
