import { hashOf } from '../base/hash.ts'
import type { Json } from '../base/json.ts'
import { mapKeyOf } from '../base/map-key.ts'
import { openingBalances } from '../model/clients/bank.ts'
import { ringPositionOf } from '../model/algorithms/hash-ring.ts'
import type { ClientId, NodeId } from '../model/identity.ts'
import { isReadOnly, type Operation } from '../model/operation.ts'
import type { ReplicaListener, ReplicaVersion, RollbackTest } from './replica-model.ts'

export interface LoggedCommand {
  readonly client: ClientId
  readonly seq: number
  readonly operation: Operation
}

interface Change {
  readonly key: string
  readonly before: ReplicaVersion
  readonly after: ReplicaVersion
}

/** An applied log entry. Replicas share the entries of a common prefix, so all logs together form a tree. */
interface Entry {
  readonly parent: Entry | undefined
  readonly index: number
  readonly epoch: number
  readonly command: LoggedCommand | null
  /** The client's highest sequence number before this entry: a retry has no effect. */
  readonly seqBefore: number
  readonly changes: readonly Change[]
}

interface Replica {
  /** The entry with index i is at i - 1. */
  readonly log: Entry[]
  readonly versions: Map<string, ReplicaVersion>
  readonly sessions: Map<ClientId, number>
}

/**
 * The state of replicated state machines, derived from the log entries that each has applied. The version of a register
 * or an account is its value; that of a set or a list is a hash of its elements.
 */
export class AppliedLogs {
  readonly #listener: ReplicaListener
  readonly #balances: ReadonlyMap<string, number>
  readonly #replicas = new Map<NodeId, Replica>()
  /** Every entry that was applied, by index - 1, oldest first. */
  readonly #entries: Entry[][] = []
  /** By `client/seq`, the entries at or after the first index at which two logs have differed. */
  readonly #forked = new Map<string, Set<Entry>>()
  #forkIndex = Infinity
  #isReliable = true

  constructor(listener: ReplicaListener, accounts: number | undefined) {
    this.#listener = listener
    this.#balances = new Map(Object.entries(openingBalances(accounts)))
  }

  /** False once a node has skipped an entry, or loaded a snapshot of entries that no node was seen to apply. */
  get isReliable(): boolean {
    return this.#isReliable
  }

  /** The node applies its next entry. `epoch` is its term or view, where the log records one. */
  apply(node: NodeId, index: number, command: LoggedCommand | null, epoch: number = 0): void {
    const replica = this.#replica(node)
    if (index !== replica.log.length + 1) this.#isReliable = false
    if (!this.#isReliable) return
    const parent = replica.log.at(-1)
    const existing = this.#entries[index - 1]?.find(
      (entry) => entry.parent === parent && entry.epoch === epoch && isSameCommand(entry.command, command),
    )
    const entry = existing ?? this.#newEntry(replica, command, epoch)
    redo(replica, entry)
    for (const { key, after } of entry.changes) this.#listener.versionChanged(node, key, after)
  }

  /**
   * Sets the node's state to the state after entry `index`, as when it loads a snapshot. `source` is the node whose
   * disk held the snapshot, if known.
   */
  load(node: NodeId, index: number, source: NodeId | null, epoch?: number): void {
    const matchesEpoch = (entry: Entry | undefined): boolean =>
      entry !== undefined && (epoch ?? entry.epoch) === entry.epoch
    const atSource = source === null ? undefined : this.#replica(source).log[index - 1]
    let entry = matchesEpoch(atSource) ? atSource : this.#entries[index - 1]?.findLast(matchesEpoch)
    if (entry === undefined && index !== 0) this.#isReliable = false
    if (!this.#isReliable) return
    const replica = this.#replica(node)
    const before = new Map(replica.versions)
    const missing: Entry[] = []
    for (; entry !== undefined && !holds(replica, entry); entry = entry.parent) missing.push(entry)
    while (replica.log.length > (entry?.index ?? 0)) undo(replica)
    for (const logEntry of missing.reverse()) redo(replica, logEntry)
    for (const [key, version] of replica.versions)
      if (version !== (before.get(key) ?? null)) this.#listener.versionChanged(node, key, version)
  }

  hasApplied(node: NodeId, write: LoggedCommand): boolean {
    return this.#replica(node).log.some(({ command }) => isSameCommand(command, write))
  }

  /** A write is rolled back if the logs have forked before it and no replica, running or not, has it applied. */
  rollbackTest(): RollbackTest {
    if (this.#forked.size === 0) return null
    const replicas = [...this.#replicas.values()]
    return ({ client, op }) => {
      const entries = [...(this.#forked.get(`${client}/${op}`) ?? [])]
      return entries.length > 0 && !entries.some((entry) => replicas.some((replica) => holds(replica, entry)))
    }
  }

  #replica(node: NodeId): Replica {
    return this.#replicas.getOrInsertComputed(node, () => ({
      log: [],
      versions: new Map(),
      sessions: new Map(),
    }))
  }

  #newEntry({ log, versions, sessions }: Replica, command: LoggedCommand | null, epoch: number): Entry {
    const index = log.length + 1
    const seqBefore = command === null ? 0 : (sessions.get(command.client) ?? 0)
    const written =
      command === null || command.seq <= seqBefore ? [] : this.#writes(command.operation, versions)
    const changes = written.map(([key, after]) => ({ key, before: versions.get(key) ?? null, after }))
    const entry: Entry = { parent: log.at(-1), index, epoch, command, seqBefore, changes }
    const entriesAtIndex = (this.#entries[index - 1] ??= [])
    entriesAtIndex.push(entry)
    if (index >= this.#forkIndex) this.#markForked(entry)
    else if (entriesAtIndex.length > 1) {
      for (const logEntry of this.#entries.slice(index - 1, this.#forkIndex - 1).flat())
        this.#markForked(logEntry)
      this.#forkIndex = index
    }
    return entry
  }

  #markForked(entry: Entry): void {
    if (entry.command === null || entry.changes.length === 0) return
    const id = `${entry.command.client}/${entry.command.seq}`
    this.#forked.set(id, (this.#forked.get(id) ?? new Set()).add(entry))
  }

  /** The keys that an operation changes, with their new versions. */
  #writes(operation: Operation, versions: Replica['versions']): [string, ReplicaVersion][] {
    if (operation.f === 'write') return [[operation.key, mapKeyOf(operation.value)]]
    if (operation.f === 'cas') {
      const isMatch = (versions.get(operation.key) ?? mapKeyOf(null)) === mapKeyOf(operation.from)
      return isMatch ? [[operation.key, mapKeyOf(operation.to)]] : []
    }
    if (operation.f === 'txn') {
      const written = new Map<string, ReplicaVersion>()
      for (const [f, key, value] of operation.steps) {
        if (f === 'w') written.set(key, mapKeyOf(value))
        if (f === 'append') written.set(key, chainHash(written.get(key) ?? versions.get(key) ?? null, value))
      }
      return [...written]
    }
    if (operation.f === 'transfer') {
      const { from, to, amount } = operation
      const [source, target] = [from, to].map((key) => versions.get(key) ?? this.#balances.get(key))
      if (typeof source !== 'number' || typeof target !== 'number' || source < amount || from === to)
        return []
      const version = (key: string, balance: number): [string, ReplicaVersion] => [
        key,
        balance === this.#balances.get(key) ? null : balance,
      ]
      return [version(from, source - amount), version(to, target + amount)]
    }
    if (isReadOnly(operation) || !('key' in operation)) return []
    const before = versions.get(operation.key) ?? null
    // A sum, because the order of additions does not matter.
    if (operation.f === 'add')
      return [[operation.key, (Number(before) || 0) + ringPositionOf(String(operation.element))]]
    return [[operation.key, chainHash(before, operation)]]
  }
}

function chainHash(before: ReplicaVersion, change: Json): ReplicaVersion {
  return hashOf(`${before} ${mapKeyOf(change)}`)
}

function holds({ log }: Replica, entry: Entry): boolean {
  return log[entry.index - 1] === entry
}

function redo({ log, versions, sessions }: Replica, entry: Entry): void {
  log.push(entry)
  if (entry.command !== null) sessions.set(entry.command.client, Math.max(entry.seqBefore, entry.command.seq))
  for (const { key, after } of entry.changes) versions.set(key, after)
}

function undo({ log, versions, sessions }: Replica): void {
  const { command, seqBefore, changes } = log.pop()!
  if (command !== null) sessions.set(command.client, seqBefore)
  for (const { key, before } of changes) versions.set(key, before)
}

/** Operations are compared too, because a Byzantine node or a damaged disk may have changed one. */
export function isSameCommand(a: LoggedCommand | null, b: LoggedCommand | null): boolean {
  if (a === null || b === null) return a === b
  if (a.client !== b.client || a.seq !== b.seq) return false
  return a.operation === b.operation || mapKeyOf(a.operation) === mapKeyOf(b.operation)
}
