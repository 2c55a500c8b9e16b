import type { Json } from '../../base/json.ts'
import { canonicalJson } from '../../base/canonical-json.ts'
import { ballotText, compareBallots, type Ballot } from '../../model/algorithms/ballot.ts'
import type { DurableWrite } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Violation } from '../../model/verdict.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import { onDurableWrites } from '../../trace/durable-writes.ts'
import { traceRules } from '../_parts/trace-rules.ts'
import { majorityOf, rolesOf } from './membership.ts'
import { sameValue, type MessageOf, type PaxosMessage, type PaxosNote, type Vote } from './messages.ts'
import { retryTimer, type AcceptorRow } from './state.ts'

const { invariant, violation } = traceRules('paxos', 'violation')

function messageOf<T extends PaxosMessage['type']>(event: TraceEvent, type: T): MessageOf<T> | null {
  return event.kind === 'sent' && event.message.type === type ? (event.message as MessageOf<T>) : null
}

function majority({ nodes, config }: ClusterContext): number {
  return majorityOf(rolesOf(nodes, config).acceptors)
}

function acceptorRowIn(write: DurableWrite): (AcceptorRow & { readonly key: string }) | null {
  if (write.kind !== 'put' || write.table !== 'acceptor') return null
  return { key: String(write.key), ...(write.value as AcceptorRow) }
}

type Choice = { readonly value: Json; readonly seq: number }

/** The chosen values, by the definition: a majority of acceptors has durable votes for the value in one ballot. */
function trackChosenValues(
  context: ClusterContext,
  visit: (key: string, choice: Choice, first: Choice) => void,
): { readonly chosen: ReadonlyMap<string, Choice>; readonly observe: (event: TraceEvent) => void } {
  const chosen = new Map<string, Choice>()
  const votes = new Map<string, Set<NodeId>>()
  const observe = onDurableWrites((node, write, seq) => {
    const row = acceptorRowIn(write)
    if (row === null || row.vote === null) return
    const { ballot, value } = row.vote
    const voters = votes.getOrInsertComputed(
      `${row.key} ${ballotText(ballot)} ${canonicalJson(value)}`,
      () => new Set<NodeId>(),
    )
    if (voters.has(node)) return
    voters.add(node)
    if (voters.size !== majority(context)) return
    const choice = { value, seq }
    const first = chosen.getOrInsert(row.key, choice)
    visit(row.key, choice, first)
  })
  return { chosen, observe }
}

/** P1: only one value is chosen for a decree. PAXOS-n are the rules in README.md. */
const agreement = invariant('P1', 'PAXOS-7', (context) => {
  let found: Violation | null = null
  const { observe } = trackChosenValues(context, (key, { value, seq }, first) => {
    if (sameValue(value, first.value)) return
    const values = { key, first: canonicalJson(first.value), second: canonicalJson(value) }
    found ??= violation('P1', values, [first.seq, seq])
  })
  return (event) => {
    observe(event)
    return found
  }
})

/** P2: a chosen value was proposed by a client. */
const validity = invariant('P2', 'PAXOS-6', (context) => {
  const proposed = new Set<string>()
  let found: Violation | null = null
  const { observe } = trackChosenValues(context, (key, { value, seq }) => {
    if (proposed.has(`${key} ${canonicalJson(value)}`)) return
    found ??= violation('P2', { key, value: canonicalJson(value) }, [seq])
  })
  return (event) => {
    if (event.kind === 'invoked' && event.operation.f === 'propose')
      proposed.add(`${event.operation.key} ${canonicalJson(event.operation.value)}`)
    observe(event)
    return found
  }
})

const oneValuePerBallot = invariant('P3', 'PAXOS-2', () => {
  const values = new Map<string, Choice>()
  return (event) => {
    const message = messageOf(event, 'Accept') ?? messageOf(event, 'Accepted')
    if (message === null) return null
    const { key, ballot, value } = message
    const first = values.getOrInsertComputed(`${key} ${ballotText(ballot)}`, () => ({
      value,
      seq: event.seq,
    }))
    if (sameValue(first.value, value)) return null
    const texts = { first: canonicalJson(first.value), second: canonicalJson(value) }
    return violation('P3', { key, ballot: ballotText(ballot), ...texts }, [first.seq, event.seq])
  }
})

/** An acceptor's commitments: the highest ballot that it promised, and every vote. */
interface Commitments {
  promised: Ballot | null
  seq: number
  readonly votes: Set<string>
}

/** P4: an acceptor never retracts a promise or votes below it. */
const promiseMonotonic = invariant('P4', 'PAXOS-4', () => {
  const commitments = new Map<string, Commitments>()
  const commitmentsOf = (node: string, key: string): Commitments =>
    commitments.getOrInsertComputed(`${node} ${key}`, () => ({ promised: null, seq: 0, votes: new Set() }))
  const raise = (entry: Commitments, ballot: Ballot | null, seq: number): void => {
    if (compareBallots(ballot, entry.promised) > 0) Object.assign(entry, { promised: ballot, seq })
  }
  const watchDisk = onDurableWrites((node, write, seq) => {
    const row = acceptorRowIn(write)
    if (row === null) return
    raise(commitmentsOf(node, row.key), row.promised, seq)
    raise(commitmentsOf(node, row.key), row.vote?.ballot ?? null, seq)
  })
  return (event) => {
    watchDisk(event)
    const promise = messageOf(event, 'Promise')
    if (promise !== null && event.kind === 'sent')
      raise(commitmentsOf(event.from, promise.key), promise.ballot, event.seq)
    if (event.kind !== 'wrote') return null
    for (const write of event.writes) {
      const row = acceptorRowIn(write)
      if (row === null) continue
      const retracted = retractedBallot(row, commitmentsOf(event.node, row.key))
      if (retracted === undefined) continue
      const { promised, seq } = commitmentsOf(event.node, row.key)
      const values = {
        key: row.key,
        node: event.node,
        promised: ballotText(promised),
        ballot: ballotText(retracted),
      }
      return violation('P4', values, [seq || event.seq, event.seq])
    }
    return null
  }
})

/** The ballot with which a row retracts a promise or vote; undefined if it does not. Records the vote. */
function retractedBallot(
  { promised, vote }: AcceptorRow,
  commitments: Commitments,
): Ballot | null | undefined {
  if (compareBallots(promised, commitments.promised) < 0) return promised
  if (vote === null) return undefined
  const name = `${ballotText(vote.ballot)} ${canonicalJson(vote.value)}`
  const isNew = !commitments.votes.has(name)
  commitments.votes.add(name)
  const isLow =
    compareBallots(vote.ballot, commitments.promised) < 0 || compareBallots(promised, vote.ballot) < 0
  return isNew && isLow ? vote.ballot : undefined
}

/** Only votes below the promised ballot count: a duplicated Prepare may be answered after the vote that it led to. */
const promiseAccuracy = invariant('P5', 'PAXOS-3', () => {
  type CastVote = { readonly ballot: Ballot; readonly seq: number }
  const votes = new Map<string, CastVote[]>()
  const recordVote = (node: string, key: string, ballot: Ballot, seq: number): void => {
    const list = votes.getOrInsert(`${node} ${key}`, [])
    if (!list.some((cast) => compareBallots(cast.ballot, ballot) === 0)) list.push({ ballot, seq })
  }
  const watchDisk = onDurableWrites((node, write, seq) => {
    const row = acceptorRowIn(write)
    if (row !== null && row.vote !== null) recordVote(node, row.key, row.vote.ballot, seq)
  })
  return (event) => {
    watchDisk(event)
    if (event.kind !== 'sent') return null
    const accepted = messageOf(event, 'Accepted')
    if (accepted !== null) recordVote(event.from, accepted.key, accepted.ballot, event.seq)
    const promise = messageOf(event, 'Promise')
    if (promise === null) return null
    const { key, ballot, vote } = promise
    const unreported = votes
      .get(`${event.from} ${key}`)
      ?.find(
        (cast) =>
          compareBallots(cast.ballot, ballot) < 0 && compareBallots(vote?.ballot ?? null, cast.ballot) < 0,
      )
    if (unreported === undefined) return null
    const ballots = { ballot: ballotText(unreported.ballot), promised: ballotText(ballot) }
    return violation('P5', { key, node: event.from, ...ballots }, [unreported.seq, event.seq])
  }
})

/** Phase 1 of a ballot as its proposer saw it: the promising acceptors, each with its vote. */
interface PhaseOne {
  readonly promised: Map<NodeId, Vote | null>
  readonly seqs: number[]
  isOver: boolean
}

/** Tracks the promises that arrive, including a proposer's own once it is durable. */
function trackPhaseOne(): {
  readonly phaseOf: (key: string, ballot: Ballot) => PhaseOne
  readonly observe: (event: TraceEvent) => void
} {
  const phases = new Map<string, PhaseOne>()
  const inFlight = new Map<number, { readonly from: NodeId; readonly promise: MessageOf<'Promise'> }>()
  const phaseOf = (key: string, ballot: Ballot): PhaseOne =>
    phases.getOrInsertComputed(`${key} ${ballotText(ballot)}`, () => ({
      promised: new Map(),
      seqs: [],
      isOver: false,
    }))
  const add = (phase: PhaseOne, from: NodeId, vote: Vote | null, seq: number): void => {
    if (phase.promised.has(from)) return
    phase.promised.set(from, vote)
    phase.seqs.push(seq)
  }
  const watchDisk = onDurableWrites((node, write, seq) => {
    const row = acceptorRowIn(write)
    if (row?.promised?.node === node) add(phaseOf(row.key, row.promised), node, row.vote, seq)
  })
  const observe = (event: TraceEvent): void => {
    watchDisk(event)
    const promise = messageOf(event, 'Promise')
    if (promise !== null && event.kind === 'sent') inFlight.set(event.id, { from: event.from, promise })
    const arrived = event.kind === 'delivered' ? inFlight.get(event.id) : undefined
    if (arrived === undefined) return
    const { from, promise: arrivedPromise } = arrived
    add(phaseOf(arrivedPromise.key, arrivedPromise.ballot), from, arrivedPromise.vote, event.seq)
  }
  return { phaseOf, observe }
}

/** P6: a proposer proposes only a value that phase 1 showed to be safe. */
const proposalSafety = invariant('P6', 'PAXOS-6', (context) => {
  const phases = trackPhaseOne()
  const quorum = majority(context)
  return (event) => {
    phases.observe(event)
    const accept = messageOf(event, 'Accept')
    if (accept === null) return null
    const { key, ballot, value } = accept
    const phase = phases.phaseOf(key, ballot)
    if (phase.isOver) return null
    phase.isOver = true
    if (isSafe([...phase.promised.values()], value, quorum)) return null
    const values = {
      key,
      ballot: ballotText(ballot),
      value: canonicalJson(value),
      promises: phase.promised.size,
    }
    return violation('P6', values, [...phase.seqs, event.seq])
  }
})

/**
 * Whether a value is safe to propose (ShowsSafeAt in Lamport's specification): some quorum has promised, and either
 * reported no vote or has the value as its highest vote.
 */
function isSafe(reported: readonly (Vote | null)[], value: Json, quorum: number): boolean {
  const highest = [null, ...reported.filter((vote) => vote !== null && sameValue(vote.value, value))]
  return highest.some(
    (highestVote) =>
      reported.filter((vote) => compareBallots(vote?.ballot ?? null, highestVote?.ballot ?? null) <= 0)
        .length >= quorum,
  )
}

/** P7: a learner learns only the chosen value. */
const learnedIsChosen = invariant('P7', 'PAXOS-7', (context) => {
  const { chosen, observe } = trackChosenValues(context, () => {})
  const learned = new Map<string, Choice>()
  return (event) => {
    observe(event)
    if (event.kind !== 'noted' || event.note.kind !== 'learned') return null
    const { key, value } = event.note as PaxosNote & { readonly kind: 'learned' }
    const first = learned.getOrInsertComputed(key, () => ({ value, seq: event.seq }))
    const choice = chosen.get(key)
    if (choice !== undefined && sameValue(choice.value, value) && sameValue(first.value, value)) return null
    const other = choice === undefined ? '–' : canonicalJson(choice.value)
    const values = { key, node: event.node, value: canonicalJson(value), chosen: other }
    return violation('P7', values, [choice?.seq ?? first.seq, event.seq])
  }
})

/** P8: each ballot is used by only one incarnation of one node. */
const ballotUnique = invariant('P8', 'PAXOS-2', () => {
  const incarnations = new Map<NodeId, number>()
  const users = new Map<
    string,
    { readonly node: string; readonly incarnation: number; readonly seq: number }
  >()
  return (event) => {
    if (event.kind === 'started') incarnations.set(event.node, event.incarnation)
    const message = messageOf(event, 'Prepare') ?? messageOf(event, 'Accept')
    if (message === null || event.kind !== 'sent') return null
    const { key, ballot } = message
    const user = { node: event.from, incarnation: incarnations.get(event.from) ?? 0, seq: event.seq }
    const first = users.getOrInsert(`${key} ${ballotText(ballot)}`, user)
    if (ballot.node === user.node && first.node === user.node && first.incarnation === user.incarnation)
      return null
    return violation('P8', { key, ballot: ballotText(ballot), node: user.node }, [first.seq, event.seq])
  }
})

/**
 * The number of retry timeouts that a proposer may need to notice its promises. After a pause, a timeout may fire just
 * as the promises arrive.
 */
const timeoutsMax = 2

/** P9: a proposer leaves phase 1 once a majority has promised. */
const majoritySuffices = invariant('P9', 'PAXOS-5', (context) => {
  const phases = trackPhaseOne()
  const quorum = majority(context)
  /** For each ballot that has a quorum while its proposer is still in phase 1, the number of timeouts since. */
  const timeoutCounts = new Map<string, number>()
  return (event) => {
    phases.observe(event)
    if (event.kind === 'started')
      for (const name of timeoutCounts.keys())
        if (name.startsWith(`${event.node} `)) timeoutCounts.delete(name)
    if (event.kind === 'fired') {
      for (const [name, count] of timeoutCounts)
        if (name.startsWith(`${event.node} ${event.timer} `)) timeoutCounts.set(name, count + 1)
    }
    const prepare = messageOf(event, 'Prepare')
    if (prepare === null || event.kind !== 'sent') return null
    const { key, ballot } = prepare
    const { promised, seqs } = phases.phaseOf(key, ballot)
    if (promised.size < quorum) return null
    const name = `${event.from} ${retryTimer(key)} ${ballotText(ballot)}`
    const count = timeoutCounts.getOrInsert(name, 0)
    if (count < timeoutsMax) return null
    const values = { key, node: event.from, ballot: ballotText(ballot), promises: promised.size, quorum }
    return violation('P9', values, [...seqs, event.seq])
  }
})

export const invariants: readonly Invariant[] = [
  agreement,
  validity,
  oneValuePerBallot,
  promiseMonotonic,
  promiseAccuracy,
  proposalSafety,
  learnedIsChosen,
  ballotUnique,
  majoritySuffices,
]
