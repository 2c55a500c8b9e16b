/** The writes on the disks of a replicated log: in a row of the log, or within a snapshot. */
import type { Json } from '../base/json.ts'
import type { DurableWrite, Key } from '../model/durable.ts'
import type { ClientId, NodeId } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import { isSameCommand, type LoggedCommand } from './applied-logs.ts'
import {
  PerDisk,
  type FollowedWrite,
  type Retention,
  type Survivors,
  type StoredWrites,
  type WriteListener,
} from './stored-writes.ts'

export interface LogSnapshot {
  /** The last entry that it covers. */
  readonly index: number
  /** The epoch of each entry, for a protocol whose logs may diverge. By default, an index alone identifies an entry. */
  epochAt?(index: number): number
}

export interface LogTables {
  readonly log: string
  /** Null for an entry without a client's operation. */
  commandOf(row: Json): LoggedCommand | null
  readonly snapshots: string
  /** Null for any other row of that table. */
  snapshotOf(key: Key, row: Json): LogSnapshot | null
  /** The part of the log that a message between nodes carries. */
  cargoOf(message: Message): LogCargo
}

export interface LogCargo {
  readonly commands?: readonly (LoggedCommand | null)[]
  readonly snapshot?: LogSnapshot | undefined
}

interface LogDisk {
  readonly rows: Map<number, LoggedCommand>
  readonly snapshots: Map<Key, LogSnapshot>
}

export class LoggedWrites {
  readonly #tables: LogTables
  readonly #listener: WriteListener
  readonly #disks = new PerDisk<LogDisk>(() => ({ rows: new Map(), snapshots: new Map() }))
  /** By client and operation number, the indexes at which any log has had the command. A retry can add one. */
  readonly #indexes = new Map<ClientId, number[][]>()
  /** By epoch and index, the applied commands. Snapshots consist of these. */
  readonly #applied = new Map<number, Map<number, LoggedCommand | null>>()
  /** By index, the command that was applied last. */
  readonly #latest = new Map<number, LoggedCommand | null>()
  /** The first index at which two nodes have applied different commands, so that their snapshots differ too. */
  #forkIndex = Infinity

  constructor(tables: LogTables, listener: WriteListener) {
    this.#tables = tables
    this.#listener = listener
  }

  /** The members of `StoredWrites` that all logs have in common. */
  get fold(): Pick<StoredWrites, 'stored' | 'wiped' | 'acknowledged' | 'retentionOf' | 'follow'> {
    return {
      stored: (node, write) => {
        if (write.table === this.#tables.log) this.#onLogWrite(node, write)
        else if (write.table === this.#tables.snapshots) this.#onSnapshotWrite(node, write)
      },
      wiped: (node) => void this.#disks.delete(node),
      acknowledged: (write) => this.#listener.expect((node) => this.#holds(node, write)),
      retentionOf: (write, survivors) => this.#retentionOf(write, survivors),
      follow: (write) => this.follow(write, (index) => this.#latest.get(index)),
    }
  }

  /** Some node has applied that entry to its state machine. */
  applied(index: number, command: LoggedCommand | null, epoch = 0): void {
    this.#latest.set(index, command)
    const commands = this.#applied.getOrInsertComputed(epoch, () => new Map<number, LoggedCommand | null>())
    const known = commands.get(index)
    if (known === undefined) {
      commands.set(index, command)
      if (command !== null) this.#place(index, command)
    } else if (!isSameCommand(known, command)) this.#forkIndex = Math.min(this.#forkIndex, index)
  }

  /** The others take over the leader's log. Without a leader, any disk that has the write may yet prevail. */
  #retentionOf(write: LoggedCommand, { leader, survives }: Survivors): Retention | null {
    if (leader !== null) return this.#holds(leader, write) ? 'kept' : 'gone'
    const held = [...this.#disks.keys()].filter(survives).map((node) => this.#holds(node, write))
    if (!held.includes(true)) return 'gone'
    return held.includes(false) ? null : 'kept'
  }

  #holds(node: NodeId, command: LoggedCommand): boolean {
    const { rows, snapshots } = this.#disks.of(node)
    for (const index of this.#indexesOf(command)) {
      if (isSameCommand(rows.get(index) ?? null, command)) return true
      for (const snapshot of snapshots.values())
        if (isSameCommand(this.#within(snapshot, index), command)) return true
    }
    return false
  }

  /** The command that the node's disk has at that index. */
  commandAt(node: NodeId, index: number): LoggedCommand | null {
    const { rows, snapshots } = this.#disks.of(node)
    const snapshot = [...snapshots.values()].find((one) => index <= one.index)
    return rows.get(index) ?? (snapshot ? this.#within(snapshot, index) : null)
  }

  #within(snapshot: LogSnapshot, index: number): LoggedCommand | null {
    if (index > snapshot.index) return null
    if (index >= this.#forkIndex) this.#listener.undetermined()
    return this.#applied.get(snapshot.epochAt?.(index) ?? 0)?.get(index) ?? null
  }

  #indexesOf({ client, seq }: LoggedCommand): readonly number[] {
    return this.#indexes.get(client)?.[seq] ?? []
  }

  /** `committedAt` is null for an entry without a client's operation, and undefined where nothing is committed yet. */
  follow(
    write: LoggedCommand,
    committedAt: (index: number) => LoggedCommand | null | undefined,
  ): FollowedWrite {
    const isWrite = (command: LoggedCommand | null = null): boolean => isSameCommand(command, write)
    return {
      isOn: (node) => this.#holds(node, write),
      decision: () => {
        const committed = this.#indexesOf(write).map(committedAt)
        if (committed.some(isWrite)) return 'committed'
        return committed.length === 0 || committed.includes(undefined) ? null : 'displaced'
      },
      isIn: (message) => {
        const { commands = [], snapshot } = this.#tables.cargoOf(message)
        const covered = snapshot ? this.#indexesOf(write).map((index) => this.#within(snapshot, index)) : []
        return commands.some(isWrite) || covered.some(isWrite)
      },
      entry: () => {
        const indexes = this.#indexesOf(write)
        return indexes.length === 1 ? indexes[0]! : null
      },
    }
  }

  #place(index: number, { client, seq }: LoggedCommand): void {
    const bySeq = this.#indexes.getOrInsert(client, [])
    const indexes = bySeq[seq]
    if (indexes === undefined) bySeq[seq] = [index]
    else if (!indexes.includes(index)) indexes.push(index)
  }

  #onLogWrite(node: NodeId, write: DurableWrite): void {
    const { rows } = this.#disks.of(node)
    const command = write.kind === 'put' ? this.#tables.commandOf(write.value) : null
    let isLost = false
    for (const index of keysChangedBy(write, rows)) {
      const before = rows.get(index)
      if (command === null) rows.delete(index)
      else {
        rows.set(index, command)
        this.#place(index, command)
      }
      isLost ||= before !== undefined && !this.#holds(node, before)
    }
    if (isLost) this.#listener.lost(node)
  }

  #onSnapshotWrite(node: NodeId, write: DurableWrite): void {
    const { snapshots } = this.#disks.of(node)
    const snapshot = write.kind === 'put' ? this.#tables.snapshotOf(write.key, write.value) : null
    for (const key of keysChangedBy(write, snapshots)) {
      const before = snapshots.get(key)
      if (snapshot === null) snapshots.delete(key)
      else snapshots.set(key, snapshot)
      if (before !== undefined && ![...snapshots.values()].some((other) => includes(other, before)))
        this.#listener.lost(node)
    }
  }
}

function keysChangedBy<K extends Key>(write: DurableWrite, rows: ReadonlyMap<K, unknown>): K[] {
  if (write.kind === 'put' || write.kind === 'delete') return [write.key as K]
  const { kind, key: bound } = write
  return [...rows.keys()].filter((key) =>
    kind === 'deleteFrom' ? Number(key) >= bound : Number(key) <= bound,
  )
}

/** Logs that agree on an entry agree on all earlier ones. */
function includes(snapshot: LogSnapshot, other: LogSnapshot): boolean {
  return snapshot.index >= other.index && snapshot.epochAt?.(other.index) === other.epochAt?.(other.index)
}
