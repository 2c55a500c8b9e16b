import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { applyOnce, sessionsSnapshot, type Sessions } from '../../model/algorithms/session.ts'
import { storeMachine, type MachineFor, type StateMachine } from '../../model/algorithms/state-machine.ts'
import type { Store } from '../../model/algorithms/store.ts'
import type { Violation } from '../../model/verdict.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant, Topics } from '../../trace/invariant.ts'
import { mirrorOf, type Mirror } from './cluster-mirror.ts'
import { durability } from './durability.ts'
import { hasQuorum, isOneStep } from './membership.ts'
import type { RaftMessage, RaftNote } from './messages.ts'
import { correctRules } from './mutants.ts'
import type { SnapshotRow } from './recovery.ts'
import { isSameEntry, type Entry, type Position } from './state.ts'

/**
 * The invariants R1 to R18, as folds over the trace. Each names the rule of README.md that it checks (RAFT-n). They
 * check each event against a mirror of the cluster, which is built from the nodes' notes and writes. They apply the
 * correct rules regardless of any injected bug. A light recording has only role notes, so only R1 is checked there.
 */
export const invariants: readonly Invariant[] = [
  invariant('R1', 'RAFT-1', { notes: ['role'] }, () => {
    const leaders = new Map<number, { node: NodeId; seq: number }>()
    return onNote((note, { node, seq }) => {
      if (note.kind !== 'role' || !note.leads) return null
      const first = leaders.getOrInsertComputed(note.epoch, () => ({ node, seq }))
      if (first.node === node) return null
      return violation('R1', { node, term: note.epoch, other: first.node }, [first.seq, seq])
    })
  }),
  invariant('R2', 'RAFT-5', { notes: ['truncated'] }, (mirror) =>
    onNote((note, { node, seq }) => {
      const { leads } = mirror.stateOf(node)
      if (note.kind !== 'truncated' || leads === null) return null
      return violation('R2', { node, index: note.from, term: leads }, [seq])
    }),
  ),
  invariant(
    'R3',
    'RAFT-6',
    { notes: ['restored', 'snapshotInstalled', 'truncated', 'appended'] },
    logMatching,
  ),
  invariant('R4', 'RAFT-9', { notes: ['role'] }, (mirror) =>
    onNote((note, { node, seq }) => {
      if (note.kind !== 'role' || !note.leads) return null
      const state = mirror.stateOf(node)
      for (const [index, { entry, commitTerm, event }] of mirror.committed) {
        if (commitTerm >= note.epoch || index <= state.base.index) continue
        if (!isSameEntry(state.entryAt(index), entry))
          return violation('R4', { node, term: note.epoch, index }, [event, seq])
      }
      return null
    }),
  ),
  invariant('R5', 'RAFT-10', { notes: ['committed', 'applied'] }, stateMachineSafety),
  invariant('R6', 'RAFT-10', { notes: ['truncated', 'committed'] }, (mirror) =>
    onNote((note, { node, seq }) => {
      const state = mirror.stateOf(node)
      if (note.kind === 'truncated' && note.from <= state.commit)
        return violation('R6', { node, index: note.from }, [seq])
      if (note.kind !== 'committed' || (note.index >= state.commit && note.index <= state.last.index))
        return null
      return violation('R6', { node, index: note.index }, [seq])
    }),
  ),
  invariant('R7', 'RAFT-3', { messages: ['RequestVote', 'VoteResponse'] }, () => {
    // A vote counts once it has been sent. A vote that a crash lost before it was durable was never cast.
    const votes = new Map<string, { candidate: NodeId; seq: number }>()
    return (event) => {
      if (event.kind !== 'sent') return null
      const { type, term, granted } = event.message as unknown as RaftMessage & { granted?: boolean }
      if (type !== 'RequestVote' && !(type === 'VoteResponse' && granted === true)) return null
      const { from: node, seq } = event
      const candidate = type === 'RequestVote' ? node : event.to
      const first = votes.getOrInsertComputed(`${node} ${term}`, () => ({ candidate, seq }))
      if (first.candidate === candidate) return null
      return violation('R7', { node, candidate, term, other: first.candidate }, [first.seq, seq])
    }
  }),
  invariant('R8', 'RAFT-2', { events: ['wiped', 'sent'], notes: ['termRaised', 'restored'] }, termMonotonic),
  invariant('R9', 'RAFT-9', { notes: ['committed'] }, (mirror) =>
    onNote((note, { node, seq }) => {
      if (note.kind !== 'committed' || !note.counted) return null
      const { index, term } = note
      const state = mirror.stateOf(node)
      const entryTerm = state.entryAt(index)?.term ?? 0
      if (entryTerm !== term) return violation('R9term', { node, index, term, other: entryTerm }, [seq])
      const { configuration } = state.configuration()
      const holds = (voter: NodeId): boolean => mirror.disks.hasEntry(voter, index, term)
      if (hasQuorum(configuration, correctRules.quorumSize, holds)) return null
      const held = configuration.voters.filter(holds).length
      const quorum = correctRules.quorumSize(configuration.voters.length)
      return violation('R9', { node, index, term, held, quorum }, [seq])
    }),
  ),
  invariant('R10', 'RAFT-11', { messages: ['AppendResponse'] }, (mirror) => (event) => {
    if (event.kind !== 'sent' || event.message.type !== 'AppendResponse') return null
    const rule = durability.find((durabilityRule) => durabilityRule.message === 'AppendResponse')!
    const missing = rule.missing(event.message, mirror.disks.diskOf(event.from), event.from, event.to)
    if (missing === null) return null
    const index = (event.message as unknown as { match?: number }).match ?? 0
    return violation('R10', { node: event.from, index }, [event.seq])
  }),
  invariant('R11', 'RAFT-4', { notes: ['voted'] }, (mirror) =>
    onNote((note, { node, seq }) => {
      if (note.kind !== 'voted' || note.candidate === node) return null
      if (correctRules.isUpToDate(note.candidateLast, mirror.stateOf(node).last)) return null
      return violation('R11', { node, candidate: note.candidate, term: note.term }, [seq])
    }),
  ),
  invariant('R12', 'RAFT-14', { notes: ['appended'] }, configurationRules),
  invariant('R13', 'RAFT-16', { events: ['invoked', 'completed'], notes: ['readServed'] }, readLinearizable),
  invariant('R14', 'RAFT-17', { notes: ['readServed'] }, (mirror) =>
    onNote((note, { node, seq }) => {
      if (note.kind !== 'readServed' || note.by !== 'lease') return null
      const { term } = mirror.stateOf(node)
      if (mirror.newestCommit.term <= term) return null
      return violation('R14', { node, term, other: mirror.newestCommit.term }, [
        mirror.newestCommit.event,
        seq,
      ])
    }),
  ),
  invariant('R15', 'RAFT-12', { messages: ['PreVote'], notes: ['termRaised'] }, (mirror) => (event) => {
    if (event.kind === 'noted') {
      const note = event.note as RaftNote
      if (note.kind !== 'termRaised' || note.because !== 'PreVote') return null
      return violation('R15', { node: event.node, term: note.term }, [event.seq])
    }
    if (event.kind !== 'sent' || event.message.type !== 'PreVote') return null
    const { term } = event.message as unknown as { term: number }
    const expected = mirror.stateOf(event.from).term + 1
    return term === expected ? null : violation('R15', { node: event.from, term }, [event.seq])
  }),
  snapshotInvariant(storeMachine),
  invariant('R17', 'RAFT-18', { notes: ['restored', 'snapshotInstalled', 'applied'] }, exactlyOnce),
  invariant('R18', 'RAFT-20', { events: ['damaged'], notes: ['restored'] }, ({ disks }) => {
    const damaged = new Map<NodeId, number>()
    const check = onNote((note, { node, seq }) => {
      const cause = damaged.get(node)
      if (note.kind !== 'restored' || cause === undefined) return null
      damaged.delete(node)
      const lost = disks.findLostState(node, note)
      return lost && violation('index' in lost ? 'R18' : 'R18vote', { node, ...lost }, [cause, seq])
    })
    return (event) => {
      if (event.kind === 'damaged') damaged.set(event.node, event.seq)
      return check(event)
    }
  }),
]

/** R16, the only invariant that depends on the state machine. */
export function snapshotInvariant(machineFor: MachineFor<Store>): Invariant {
  return invariant('R16', 'RAFT-13', { events: ['wrote'] }, (mirror, { workload, accounts }) =>
    snapshotRules(mirror, machineFor(workload, accounts)),
  )
}

type EventCheck = (event: TraceEvent) => Violation | null

interface RaftTopics extends Topics {
  readonly messages?: readonly RaftMessage['type'][]
  readonly notes?: readonly RaftNote['kind'][]
}

/** The check runs before the mirror applies the event. It must ignore all events outside `topics`. */
function invariant(
  id: string,
  rule: string,
  topics: RaftTopics,
  begin: (mirror: Mirror, context: ClusterContext) => EventCheck,
): Invariant {
  return {
    id,
    rule,
    title: `raft.invariant.${id}`,
    begin(context) {
      const mirror = mirrorOf(context)
      const check = begin(mirror, context)
      return {
        observe(event) {
          mirror.advanceTo(event)
          return check(event)
        },
        subscription: { ...topics, skip: mirror.advanceTo },
        end: () => null,
      }
    },
  }
}

function onNote(check: (note: RaftNote, event: EventOf<'noted'>) => Violation | null): EventCheck {
  return (event) => (event.kind === 'noted' ? check(event.note as RaftNote, event) : null)
}

function violation(id: string, values: CatalogueText['values'], events: readonly number[]): Violation {
  return { sentence: textFor(`raft.broken.${id}`, values), events }
}

/** The first entry that was seen at an index and term, and the one before it in that log. */
interface SeenEntry {
  readonly entry: Entry
  readonly previous: SeenEntry | null
  readonly seq: number
  /** The next entry seen at the same index with another term. */
  readonly otherTerm: SeenEntry | null
}

/**
 * R3, Log Matching: entries with the same index and term are equal, and so are their predecessors. By induction, the
 * whole prefixes are equal.
 */
function logMatching(): EventCheck {
  const entriesByIndex = new Map<number, SeenEntry>()
  const prefixes = new Map<NodeId, { base: number; entries: (SeenEntry | null)[] }>()
  const findSeenEntry = (index: number, term: number): SeenEntry | null => {
    let seen = entriesByIndex.get(index) ?? null
    while (seen !== null && seen.entry.term !== term) seen = seen.otherTerm
    return seen
  }
  const rebase = (node: NodeId, { index, term }: Position): void => {
    prefixes.set(node, { base: index, entries: [findSeenEntry(index, term)] })
  }
  const extend = (entries: readonly Entry[], { node, seq }: EventOf<'noted'>): Violation | null => {
    const { base, entries: seenEntries } = prefixes.get(node)!
    for (const entry of entries) {
      const previous = seenEntries.at(-1) ?? null
      const index = base + seenEntries.length
      let first = findSeenEntry(index, entry.term)
      if (first === null)
        entriesByIndex.set(
          index,
          (first = { entry, previous, seq, otherTerm: entriesByIndex.get(index) ?? null }),
        )
      seenEntries.push(first)
      if (entry.kind !== 'damaged' && (first.previous !== previous || !isSameEntry(first.entry, entry)))
        return violation('R3', { node, index, term: entry.term }, [first.seq, seq])
    }
    return null
  }
  return onNote((note, event) => {
    if (note.kind === 'restored') {
      rebase(event.node, note.base)
      return extend(note.entries, event)
    }
    if (note.kind === 'snapshotInstalled' && !note.kept) rebase(event.node, note)
    const prefix = prefixes.get(event.node)
    if (prefix === undefined) return null
    if (note.kind === 'truncated') prefix.entries.length = Math.max(1, note.from - prefix.base)
    return note.kind === 'appended' ? extend(note.entries, event) : null
  })
}

function stateMachineSafety(mirror: Mirror): EventCheck {
  return onNote((note, { node, seq }) => {
    if (note.kind !== 'committed' && note.kind !== 'applied') return null
    const state = mirror.stateOf(node)
    const [from, to] =
      note.kind === 'committed' ? [state.commit + 1, note.index] : ([note.from, note.to] as const)
    if (note.kind === 'applied' && (from !== state.applied + 1 || to > state.commit))
      return violation('R5', { node, index: to }, [seq])
    for (let index = Math.max(from, state.base.index + 1); index <= to; index++) {
      const first = mirror.committed.get(index)
      if (first !== undefined && !isSameEntry(first.entry, state.entryAt(index)))
        return violation('R5', { node, index }, [first.event, seq])
    }
    return null
  })
}

/** A node never returns to a term below one that it has persisted or sent. */
function termMonotonic(mirror: Mirror): EventCheck {
  const highestSentTerms = new Map<NodeId, number>()
  return (event) => {
    if (event.kind === 'sent') {
      const { type, term } = event.message as unknown as { type: string; term?: number }
      // A pre-vote and its response carry a term that no node has entered.
      if (term !== undefined && term > (highestSentTerms.get(event.from) ?? 0) && !type.startsWith('PreVote'))
        highestSentTerms.set(event.from, term)
      return null
    }
    if (event.kind === 'wiped') highestSentTerms.delete(event.node)
    if (event.kind !== 'noted') return null
    const note = event.note as RaftNote
    const { node, seq } = event
    if (note.kind === 'termRaised' && note.term <= mirror.stateOf(node).term)
      return violation('R8', { node, term: note.term, other: mirror.stateOf(node).term }, [seq])
    if (note.kind !== 'restored') return null
    const saved = mirror.disks.diskOf(node).get('hardState')?.get('current') as { term: number } | undefined
    const floor = Math.max(highestSentTerms.get(node) ?? 0, saved?.term ?? 0)
    return note.term >= floor ? null : violation('R8', { node, term: note.term, other: floor }, [seq])
  }
}

function configurationRules(mirror: Mirror): EventCheck {
  return onNote((note, { node, seq }) => {
    const state = mirror.stateOf(node)
    if (note.kind !== 'appended' || state.leads === null) return null
    const offset = note.entries.findIndex((entry) => entry.kind === 'configuration')
    const entry = note.entries[offset]
    if (entry?.kind !== 'configuration') return null
    const before = state.configuration()
    const pending = before.index > state.commit
    const hasCommitted = (state.entryAt(state.commit)?.term ?? state.base.term) === state.leads
    if (!pending && hasCommitted && isOneStep(before.configuration, entry.configuration)) return null
    return violation('R12', { node, index: note.from + offset }, [seq])
  })
}

/** Each acknowledged operation has a log index. Later reads must be served at or after it. */
function readLinearizable(mirror: Mirror): EventCheck {
  let acknowledged = 0
  const minIndexes: { [client: string]: number[] } = {}
  return (event) => {
    if (event.kind === 'invoked') (minIndexes[event.client] ??= [])[event.op] = acknowledged
    if (event.kind === 'completed' && event.outcome === 'ok')
      acknowledged = Math.max(acknowledged, mirror.indexOf.get(`${event.client}#${event.op}`) ?? 0)
    if (event.kind !== 'noted') return null
    const note = event.note as RaftNote
    if (note.kind !== 'readServed') return null
    const floor = minIndexes[note.client]?.[note.seq] ?? 0
    if (note.index >= floor) return null
    return violation('R13', { node: event.node, index: note.index, other: floor }, [event.seq])
  }
}

/** A snapshot must equal the result of applying the committed entries up to its index. */
function snapshotRules(mirror: Mirror, machine: StateMachine<Store>): EventCheck {
  // Each node's replay continues from its last snapshot, so many snapshots cost no more than one.
  interface Replay {
    index: number
    readonly store: Store
    readonly sessions: Sessions
  }
  const replays = new Map<NodeId, Replay>()
  const stateAt = (node: NodeId, index: number): string | null => {
    const cached = replays.get(node)
    const fresh = cached === undefined || cached.index > index
    const replay: Replay = fresh ? { index: 0, store: machine.create(), sessions: new Map() } : cached
    replays.set(node, replay)
    for (; replay.index < index; replay.index++) {
      const entry = mirror.committed.get(replay.index + 1)?.entry
      if (entry === undefined) return null
      if (entry.kind !== 'command') continue
      const { client, seq, operation } = entry
      applyOnce(replay.store, replay.sessions, client, seq, operation, machine.execute)
    }
    return canonicalJson([machine.snapshot(replay.store), sessionsSnapshot(replay.sessions)])
  }
  return (event) => {
    if (event.kind !== 'wrote') return null
    for (const write of event.writes) {
      if (write.table !== 'snapshot' || write.kind !== 'put') continue
      const { index, store, sessions } = write.value as unknown as SnapshotRow
      if (stateAt(event.node, index) !== canonicalJson([store, sessions]))
        return violation('R16', { node: event.node, index }, [event.seq])
    }
    return null
  }
}

function exactlyOnce(mirror: Mirror): EventCheck {
  const seen = new Map<NodeId, Map<string, number>>()
  const begin = (node: NodeId, sessions: Json): void => {
    const pairs = sessions as unknown as readonly (readonly [string, number])[]
    seen.set(node, new Map(pairs.map(([client, seq]) => [client, seq])))
  }
  return onNote((note, { node, seq }) => {
    if (note.kind === 'restored') begin(node, note.sessions)
    if (note.kind === 'snapshotInstalled' && !note.kept) begin(node, note.sessions)
    const sessions = seen.get(node)
    if (note.kind !== 'applied' || sessions === undefined) return null
    const state = mirror.stateOf(node)
    for (let index = note.from; index <= note.to; index++) {
      const entry = state.entryAt(index)
      if (entry?.kind !== 'command') continue
      const repeated = entry.seq <= (sessions.get(entry.client) ?? 0)
      if (repeated && !note.skipped.includes(index))
        return violation('R17', { node, client: entry.client, seq: entry.seq, index }, [seq])
      if (!repeated) sessions.set(entry.client, entry.seq)
    }
    return null
  })
}
