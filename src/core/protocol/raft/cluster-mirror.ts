/** The cluster's state as reconstructed from the trace, for Raft's invariants: logs, commits and durable writes. */
import type { NodeId } from '../../model/identity.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { ClusterContext } from '../../trace/invariant.ts'
import { DurableDisks } from './durability.ts'
import { initialConfiguration, type Configuration } from './membership.ts'
import type { RaftNote } from './messages.ts'
import { isSameEntry, noPosition, type Entry, type Position } from './state.ts'

const mirrors = new WeakMap<ClusterContext, Mirror>()

/** All invariants of a run share one mirror, so that a log of millions of entries is stored once. */
export function mirrorOf(context: ClusterContext): Mirror {
  return mirrors.getOrInsertComputed(context, () => new Mirror(context))
}

/** One node's state, reconstructed from its notes. */
class MirroredNode {
  term = 0
  leads: number | null = null
  commit = 0
  applied = 0
  base: Position = noPosition
  entries: Entry[] = []
  /** The configurations in ascending index order. The first is the snapshot's, or the initial one. */
  configurations: { index: number; configuration: Configuration }[]

  constructor(initial: Configuration) {
    this.configurations = [{ index: 0, configuration: initial }]
  }

  get last(): Position {
    const index = this.base.index + this.entries.length
    return { index, term: this.entries.at(-1)?.term ?? this.base.term }
  }

  entryAt(index: number): Entry | null {
    return this.entries[index - this.base.index - 1] ?? null
  }

  /** The configuration in effect. */
  configuration(): { index: number; configuration: Configuration } {
    return this.configurations.at(-1)!
  }

  configure(from: number, entries: readonly Entry[]): void {
    for (const [i, entry] of entries.entries())
      if (entry.kind === 'configuration' && from + i > this.configuration().index)
        this.configurations.push({ index: from + i, configuration: entry.configuration })
  }

  truncate(from: number): void {
    this.entries.length = Math.max(0, from - this.base.index - 1)
    this.configurations = this.configurations.filter((entry, i) => i === 0 || entry.index < from)
  }

  append(entries: readonly Entry[]): void {
    this.configure(this.last.index + 1, entries)
    for (const entry of entries) this.entries.push(entry)
  }

  applyNote(note: RaftNote): void {
    const { kind } = note
    if (kind === 'role') this.leads = note.leads ? note.epoch : null
    if (kind === 'termRaised') this.term = note.term
    if (kind === 'truncated') this.truncate(note.from)
    if (kind === 'committed') this.commit = note.index
    if (kind === 'applied') this.applied = note.to
    if (kind === 'restored') {
      Object.assign(this, { term: note.term, leads: null })
      this.#reset(note.base, note.snapshotIndex, note)
      this.entries = [...note.entries]
      this.configure(note.base.index + 1, note.entries)
    }
    if (kind === 'snapshotInstalled' && !note.kept) this.#reset(note, note.index, note)
    if (kind === 'snapshotTaken') this.#forgetUpTo(note.index)
  }

  /** Discards the entries that a snapshot covers. */
  #forgetUpTo(index: number): void {
    const term = this.entryAt(index)?.term
    if (term === undefined) return
    this.entries.splice(0, index - this.base.index)
    this.base = { index, term }
  }

  #reset(base: Position, applied: number, { configuration }: { configuration: Configuration }): void {
    Object.assign(this, { base, entries: [], commit: applied, applied })
    this.configurations = [{ index: applied, configuration }]
  }
}

/** The cluster's state: the logs, the first entry committed at each index, and the durable contents of each disk. */
export class Mirror {
  readonly committed = new Map<number, { entry: Entry; commitTerm: number; event: number }>()
  /** The index at which each command (`client#seq`) with a waiting client took effect. */
  readonly indexOf = new Map<string, number>()
  readonly disks = new DurableDisks()
  newestCommit = { term: 0, event: 0 }
  readonly #nodes: ReadonlyMap<NodeId, MirroredNode>
  #next: TraceEvent | null = null

  constructor({ nodes, config }: ClusterContext) {
    const initial = initialConfiguration(nodes, Number(config['initialVoters'] ?? 0))
    this.#nodes = new Map(nodes.map((node) => [node, new MirroredNode(initial)]))
  }

  stateOf(node: NodeId): MirroredNode {
    return this.#nodes.get(node)!
  }

  /** Applies all events before this one. Every invariant calls it, so it is idempotent. */
  readonly advanceTo = (event: TraceEvent): void => {
    if (event === this.#next) return
    if (this.#next !== null) this.#see(this.#next)
    this.#next = event
  }

  #see(event: TraceEvent): void {
    const { kind } = event
    if (kind === 'sent' || kind === 'delivered' || kind === 'fired') return
    if (kind === 'noted') return this.#onNote(event)
    this.disks.observe(event)
    if (kind === 'crashed') this.stateOf(event.node).leads = null
    else if (kind === 'completed') this.indexOf.delete(`${event.client}#${event.op}`)
  }

  #onNote({ node, seq, note }: EventOf<'noted'>): void {
    const fact = note as RaftNote
    const state = this.stateOf(node)
    if (fact.kind === 'committed') {
      for (let index = state.commit + 1; index <= fact.index; index++) {
        const entry = state.entryAt(index)
        if (entry === null || this.committed.has(index)) continue
        this.committed.set(index, { entry, commitTerm: fact.term, event: seq })
        const name = entry.kind === 'command' ? `${entry.client}#${entry.seq}` : null
        if (name !== null && !this.indexOf.has(name)) this.indexOf.set(name, index)
      }
      if (fact.counted && fact.term > this.newestCommit.term)
        this.newestCommit = { term: fact.term, event: seq }
    }
    if (fact.kind === 'appended') state.append(this.#intern(state, fact.entries))
    else state.applyNote(fact)
  }

  /** Reuses equal entries that another node's log has at the same index, so that each is stored once. */
  #intern(state: MirroredNode, entries: readonly Entry[]): readonly Entry[] {
    const from = state.last.index + 1
    return entries.map((entry, i) => {
      for (const other of this.#nodes.values()) {
        const existing = other.entryAt(from + i)
        if (existing !== null && isSameEntry(existing, entry)) return existing
      }
      return entry
    })
  }
}
