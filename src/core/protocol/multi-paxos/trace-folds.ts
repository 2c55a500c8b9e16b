/** Folds that reconstruct chosen values, execution and proposals from the trace, for the invariants. */
import { canonicalJson } from '../../base/canonical-json.ts'
import { ballotText, compareBallots, type Ballot } from '../../model/algorithms/ballot.ts'
import type { NodeId } from '../../model/identity.ts'
import { isRoleNote } from '../../model/note.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant, Topics } from '../../trace/invariant.ts'
import { onDurableWrites } from '../../trace/durable-writes.ts'
import { traceRules, type EventCheck } from '../_parts/trace-rules.ts'
import { promisedIn, voteIn } from './durability.ts'
import {
  equalCommands,
  type Command,
  type MessageOf,
  type PaxosMessage,
  type PaxosNote,
  type ReportedVote,
  type Vote,
} from './messages.ts'

type BeginCheck = (context: ClusterContext) => EventCheck

const rules = traceRules('multi-paxos', 'violation')
export const { violation } = rules

export const diskEvents = ['wrote', 'synced', 'crashed', 'wiped', 'damaged'] as const

export const diskAnd = (...messages: PaxosMessage['type'][]): Topics => ({ events: diskEvents, messages })

/** The check must ignore all events outside `topics`. */
export function invariant(id: string, rule: string, topics: Topics, begin: BeginCheck): Invariant {
  return rules.invariant(id, rule, begin, topics)
}

export function commandText(command: Command | undefined): string {
  if (command === undefined) return 'multi-paxos.reason.nothing'
  return command === null ? 'no-op' : `${command.client}#${command.seq} ${canonicalJson(command.operation)}`
}

export function messageOf<T extends PaxosMessage['type']>(event: TraceEvent, type: T): MessageOf<T> | null {
  return event.kind === 'sent' && event.message.type === type ? (event.message as MessageOf<T>) : null
}

export function majority(context: ClusterContext): number {
  return Math.floor(context.nodes.length / 2) + 1
}

export type ChosenValue = { readonly command: Command; readonly seq: number }

/** A value is chosen when a majority of disks holds votes of one ballot for the slot. */
export function trackChosenValues(
  context: ClusterContext,
  onConflict: (slot: number, first: ChosenValue, second: ChosenValue) => void,
) {
  const chosen = new Map<number, ChosenValue>()
  const votes = new Map<number, (Vote & { readonly voters: Set<NodeId> })[]>()
  const observe = onDurableWrites((node, write, seq) => {
    const written = voteIn(write)
    if (written === null || written.vote.ballot === null) return
    const { ballot, command } = written.vote
    const known = votes.get(written.slot) ?? []
    let vote = known.find(
      (one) => compareBallots(one.ballot, ballot) === 0 && equalCommands(one.command, command),
    )
    if (vote === undefined)
      votes.set(written.slot, [...known, (vote = { ballot, command, voters: new Set() })])
    if (vote.voters.add(node).size < majority(context)) return
    const first = chosen.get(written.slot)
    const value = { command, seq }
    if (first === undefined) chosen.set(written.slot, value)
    else if (!equalCommands(first.command, value.command)) onConflict(written.slot, first, value)
  })
  return { chosen, observe }
}

/** Tracks each node's last executed slot, and checks MP2: slots are executed consecutively. */
export function trackExecution() {
  const executed = new Map<NodeId, number>()
  const observe: EventCheck = (event) => {
    if (event.kind !== 'noted') return null
    const note = event.note as PaxosNote
    if (note.kind === 'restored') executed.set(event.node, note.executed)
    if (note.kind === 'snapshotInstalled') executed.set(event.node, note.slot)
    if (note.kind !== 'executed') return null
    for (const slot of note.slots) {
      const expected = (executed.get(event.node) ?? 0) + 1
      if (slot !== expected) return violation('MP2', { node: event.node, slot, expected }, [event.seq])
      executed.set(event.node, slot)
    }
    return null
  }
  return { executed, observe }
}

/** The knowledge of a ballot's proposer at the end of phase 1. */
interface PhaseOne {
  /** The acceptors that promised, each with its first slot. */
  readonly promised: Map<NodeId, number>
  /** The highest vote reported for each slot; ballot null: known to be chosen. */
  readonly reported: Map<number, Vote>
  readonly seqs: number[]
  chosenUpTo: number
  /** The proposer's last executed slot when it became leader; null during phase 1. */
  executed: number | null
  readonly proposed: Set<number>
}

function newPhase(): PhaseOne {
  const initial = { seqs: [], chosenUpTo: 0, executed: null }
  return { ...initial, promised: new Map(), reported: new Map(), proposed: new Set() }
}

export interface Proposal {
  readonly ballot: Ballot
  readonly slot: number
  readonly command: Command
  readonly phaseOne: PhaseOne
}

export const proposalTopics: Topics = {
  events: [...diskEvents, 'delivered', 'noted'],
  messages: ['Promise', 'Accept'],
}

/** Follows phase 1 of every ballot, and returns each event's new proposals. */
export function trackProposals(): (event: TraceEvent) => readonly Proposal[] {
  const phases = new Map<string, PhaseOne>()
  const inFlight = new Map<number, { readonly from: NodeId; readonly promise: MessageOf<'Promise'> }>()
  const campaign = new Map<NodeId, PhaseOne>()
  const { executed, observe: watchExecution } = trackExecution()
  const phaseOf = (ballot: Ballot): PhaseOne => {
    const key = ballotText(ballot)
    return phases.getOrInsertComputed(key, newPhase)
  }
  const watchDisk = trackOwnPromises(executed, (node, ballot, votes, seq) => {
    const phase = phaseOf(ballot)
    campaign.set(node, phase)
    addPromise(phase, node, { fromSlot: 0, chosenUpTo: 0, votes }, seq)
  })
  return (event) => {
    const { kind } = event
    if (kind === 'delivered') {
      const arrived = inFlight.get(event.id)
      if (arrived !== undefined)
        addPromise(phaseOf(arrived.promise.ballot), arrived.from, arrived.promise, event.seq)
    } else if (kind === 'noted') {
      watchExecution(event)
      const phase = isRoleNote(event.note) && event.note.leads ? campaign.get(event.node) : undefined
      if (phase !== undefined) phase.executed ??= executed.get(event.node) ?? 0
    } else if (kind === 'sent') {
      const message = event.message as PaxosMessage
      if (message.type === 'Promise') inFlight.set(event.id, { from: event.from, promise: message })
      if (message.type === 'Accept') return firstProposals(message, phaseOf(message.ballot))
    } else watchDisk(event)
    return []
  }
}

/** Calls `visit` when a candidate's promise to itself is durable, with its votes for the unexecuted slots. */
function trackOwnPromises(
  executed: ReadonlyMap<NodeId, number>,
  visit: (node: NodeId, ballot: Ballot, votes: readonly ReportedVote[], seq: number) => void,
): (event: TraceEvent) => void {
  const votesByNode = new Map<NodeId, Map<number, Vote>>()
  const last = new Map<NodeId, number>()
  const observe = onDurableWrites((node, write, seq) => {
    const rows = votesByNode.getOrInsertComputed(node, () => new Map<number, Vote>())
    const row = voteIn(write)
    if (row !== null) {
      rows.set(row.slot, row.vote)
      last.set(node, Math.max(row.slot, last.get(node) ?? 0))
    }
    const ballot = promisedIn(write)
    if (ballot === null || ballot?.node !== node) return
    const votes: ReportedVote[] = []
    for (let slot = (executed.get(node) ?? 0) + 1; slot <= (last.get(node) ?? 0); slot++) {
      const vote = rows.get(slot)
      if (vote !== undefined) votes.push({ slot, ...vote })
    }
    visit(node, ballot, votes, seq)
  })
  return (event) => {
    observe(event)
    if (event.kind !== 'wiped') return
    votesByNode.delete(event.node)
    last.delete(event.node)
  }
}

function addPromise(
  phase: PhaseOne,
  from: NodeId,
  promise: Pick<MessageOf<'Promise'>, 'fromSlot' | 'chosenUpTo' | 'votes'>,
  seq: number,
): void {
  // Later promises were not known to the proposer when it took over.
  if (phase.executed !== null || phase.promised.has(from)) return
  phase.promised.set(from, promise.fromSlot)
  phase.seqs.push(seq)
  phase.chosenUpTo = Math.max(phase.chosenUpTo, promise.chosenUpTo)
  for (const { slot, ballot, command } of promise.votes) {
    const best = phase.reported.get(slot)
    if (best?.ballot === null) continue
    if (best === undefined || ballot === null || compareBallots(ballot, best.ballot) > 0) {
      phase.reported.set(slot, { ballot, command })
    }
  }
}

function firstProposals({ ballot, fromSlot, commands }: MessageOf<'Accept'>, phaseOne: PhaseOne): Proposal[] {
  const fresh: Proposal[] = []
  for (const [i, command] of commands.entries()) {
    const slot = fromSlot + i
    if (phaseOne.proposed.has(slot)) continue
    phaseOne.proposed.add(slot)
    fresh.push({ ballot, slot, command, phaseOne })
  }
  return fresh
}
