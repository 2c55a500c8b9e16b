import { ballotText, compareBallots, type Ballot } from '../../model/algorithms/ballot.ts'
import type { Response } from '../../model/envelope.ts'
import type { NodeId } from '../../model/identity.ts'
import { isReadOnly, type Reply } from '../../model/operation.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import { applyOnce, type Sessions } from '../../model/algorithms/session.ts'
import { storeFor } from '../../model/algorithms/store.ts'
import type { Violation } from '../../model/verdict.ts'
import type { EventOf } from '../../trace/event.ts'
import type { Invariant, Topics } from '../../trace/invariant.ts'
import { UnrepairedRows } from '../../trace/unrepaired-rows.ts'
import { onDurableWrites } from '../../trace/durable-writes.ts'
import { promisedIn, restoredVoteIn, voteIn } from './durability.ts'
import { equalCommands, type Command, type PaxosNote } from './messages.ts'
import {
  trackChosenValues,
  commandText,
  diskAnd,
  diskEvents,
  trackExecution,
  invariant,
  majority,
  messageOf,
  proposalTopics,
  trackProposals,
  violation,
  type ChosenValue,
  type Proposal,
} from './trace-folds.ts'

/** P3: a ballot proposes only one command per slot. MPAXOS-n are the rules in README.md. */
const oneValuePerBallot = invariant('P3', 'MPAXOS-7', { messages: ['Accept'] }, () => {
  const proposed = new Map<string, ChosenValue>()
  return (event) => {
    const accept = messageOf(event, 'Accept')
    if (accept === null) return null
    for (const [i, command] of accept.commands.entries()) {
      const slot = accept.fromSlot + i
      const ballot = ballotText(accept.ballot)
      const key = `${slot}/${ballot}`
      const first = proposed.get(key)
      if (first === undefined) proposed.set(key, { command, seq: event.seq })
      if (first === undefined || equalCommands(first.command, command)) continue
      const values = { slot, ballot, first: commandText(first.command), second: commandText(command) }
      return violation('P3', values, [first.seq, event.seq])
    }
    return null
  }
})

type SentBallot = { readonly ballot: Ballot; readonly seq: number }

/** P4: an acceptor never writes a ballot below one that it has promised or accepted. */
const promiseMonotonic = invariant('P4', 'MPAXOS-3', diskAnd('Promise', 'Accepted'), () => {
  const reportedVotes = new Map<NodeId, SentBallot>()
  const unrepairedRows = new UnrepairedRows()
  const checkNotLower = (event: EventOf<'wrote'>, ballot: Ballot | null): Violation | null => {
    const last = reportedVotes.get(event.node)
    if (last === undefined || compareBallots(ballot, last.ballot) >= 0) return null
    const values = { node: event.node, promised: ballotText(last.ballot), ballot: ballotText(ballot) }
    return violation('P4', values, [last.seq, event.seq])
  }
  return (event) => {
    unrepairedRows.observe(event)
    const promise = messageOf(event, 'Promise') ?? messageOf(event, 'Accepted')
    if (promise !== null && event.kind === 'sent') {
      const last = reportedVotes.get(event.from)
      if (last === undefined || compareBallots(promise.ballot, last.ballot) > 0) {
        reportedVotes.set(event.from, { ballot: promise.ballot, seq: event.seq })
      }
    }
    if (event.kind !== 'wrote') return null
    for (const write of event.writes) {
      if (restoredVoteIn(write, unrepairedRows, event.node) !== null) continue
      // A row that is known to be chosen (ballot null) is not a vote.
      const ballot = voteIn(write)?.vote.ballot ?? promisedIn(write)
      const found =
        ballot === undefined || (ballot === null && voteIn(write) !== null)
          ? null
          : checkNotLower(event, ballot)
      if (found !== null) return found
    }
    return null
  }
})

/** P5: a promise reports every vote that the acceptor has cast for the open slots. */
const promiseAccuracy = invariant('P5', 'MPAXOS-2', { messages: ['Promise', 'Accepted'] }, () => {
  const reportedVotes = new Map<NodeId, Map<number, SentBallot>>()
  return (event) => {
    const accepted = messageOf(event, 'Accepted')
    if (accepted !== null && event.kind === 'sent') {
      const votes = reportedVotes.getOrInsertComputed(event.from, () => new Map<number, SentBallot>())
      for (let slot = accepted.fromSlot; slot <= accepted.toSlot; slot++) {
        const last = votes.get(slot)
        if (last !== undefined && compareBallots(last.ballot, accepted.ballot) >= 0) continue
        votes.set(slot, { ballot: accepted.ballot, seq: event.seq })
      }
    }
    const promise = messageOf(event, 'Promise')
    if (promise === null || event.kind !== 'sent') return null
    const votes = reportedVotes.get(event.from) ?? new Map<number, SentBallot>()
    const reported = new Map(promise.votes.map((vote) => [vote.slot, vote.ballot]))
    for (const [slot, vote] of votes) {
      if (slot <= promise.chosenUpTo) votes.delete(slot)
      else if (slot >= promise.fromSlot) {
        const report = reported.get(slot)
        if (report === null || (report !== undefined && compareBallots(report, vote.ballot) >= 0)) continue
        const values = {
          node: event.from,
          slot,
          ballot: ballotText(vote.ballot),
          promised: ballotText(promise.ballot),
        }
        return violation('P5', values, [vote.seq, event.seq])
      }
    }
    return null
  }
})

/** An invariant over proposals. `findViolation` returns the values for a violation's message, or null. */
function proposalInvariant(
  id: string,
  rule: string,
  findViolation: (proposal: Proposal, quorum: number) => CatalogueText['values'] | null,
): Invariant {
  return invariant(id, rule, proposalTopics, (context) => {
    const observe = trackProposals()
    return (event) => {
      for (const proposal of observe(event)) {
        const values = findViolation(proposal, majority(context))
        if (values === null) continue
        const { ballot, slot, phaseOne } = proposal
        return violation(id, { ballot: ballotText(ballot), slot, ...values }, [...phaseOne.seqs, event.seq])
      }
      return null
    }
  })
}

/** P6: a proposer proposes the highest vote that phase 1 reported for the slot. */
const proposalSafety = proposalInvariant('P6', 'MPAXOS-6', ({ slot, command, phaseOne }) => {
  const reported = phaseOne.reported.get(slot)
  if (reported === undefined || equalCommands(reported.command, command)) return null
  return { first: commandText(reported.command), second: commandText(command) }
})

/** MP5: a no-op never replaces a reported command. */
const noOpOnlyInGaps = proposalInvariant('MP5', 'MPAXOS-6', ({ slot, command, phaseOne }) => {
  const reported = phaseOne.reported.get(slot)
  if (command !== null || reported === undefined || reported.command === null) return null
  return { first: commandText(reported.command) }
})

/** MP4: a proposer completes phase 1 for a slot before it proposes a command. */
const phaseOneFirst = proposalInvariant('MP4', 'MPAXOS-5', (proposal, quorum) => {
  const reason = phaseOrderProblem(proposal, quorum)
  return reason === null ? null : { reason: `multi-paxos.reason.${reason}` }
})

function phaseOrderProblem({ slot, command, phaseOne }: Proposal, quorum: number): string | null {
  const { promised, reported, proposed, chosenUpTo, executed } = phaseOne
  if (promised.size < quorum) return 'noQuorum'
  if ([...promised.values()].filter((fromSlot) => fromSlot <= slot).length < quorum) return 'notCovered'
  if (slot <= chosenUpTo) return 'knownChosen'
  if (command === null || reported.has(slot)) return null
  const skipsReportedSlot = [...reported.keys()].some(
    (reportedSlot) => reportedSlot > (executed ?? 0) && reportedSlot < slot && !proposed.has(reportedSlot),
  )
  return skipsReportedSlot ? 'reportedFirst' : null
}

const ballotUses: Topics = { events: ['started'], messages: ['Prepare', 'Accept'] }

/** P8: each ballot is used by only one incarnation of one node. */
const ballotUnique = invariant('P8', 'MPAXOS-1', ballotUses, () => {
  const incarnations = new Map<NodeId, number>()
  const users = new Map<
    string,
    { readonly node: NodeId; readonly incarnation: number; readonly seq: number }
  >()
  return (event) => {
    if (event.kind === 'started') incarnations.set(event.node, event.incarnation)
    const message = messageOf(event, 'Prepare') ?? messageOf(event, 'Accept')
    if (message === null || event.kind !== 'sent') return null
    const { ballot } = message
    const user = { node: event.from, incarnation: incarnations.get(event.from) ?? 0, seq: event.seq }
    const first = users.getOrInsert(ballotText(ballot), user)
    if (ballot.node === user.node && first.node === user.node && first.incarnation === user.incarnation)
      return null
    return violation('P8', { ballot: ballotText(ballot), node: user.node }, [first.seq, event.seq])
  }
})

/** MP1: only one command is chosen for each slot. */
const slotAgreement = invariant('MP1', 'MPAXOS-7', diskAnd(), (context) => {
  let found: Violation | null = null
  const { observe } = trackChosenValues(context, (slot, first, second) => {
    const values = { slot, first: commandText(first.command), second: commandText(second.command) }
    found ??= violation('MP1', values, [first.seq, second.seq])
  })
  return (event) => {
    observe(event)
    return found
  }
})

const prefixExecution = invariant('MP2', 'MPAXOS-9', { events: ['noted'] }, () => trackExecution().observe)

const executions: Topics = { events: diskEvents, notes: ['executed'] }

/** MP3: a node executes only chosen commands. */
const chosenBeforeExecuted = invariant('MP3', 'MPAXOS-8', executions, (context) => {
  const { chosen, observe } = trackChosenValues(context, () => {})
  return (event) => {
    observe(event)
    if (event.kind !== 'noted' || event.note.kind !== 'executed') return null
    const { slots, commands } = event.note as PaxosNote & { readonly kind: 'executed' }
    for (const [i, slot] of slots.entries()) {
      const first = chosen.get(slot)
      const command = commands[i] ?? null
      if (first !== undefined && equalCommands(first.command, command)) continue
      const values = {
        node: event.node,
        slot,
        first: commandText(first?.command),
        second: commandText(command),
      }
      return violation('MP3', values, [first?.seq ?? event.seq, event.seq])
    }
    return null
  }
})

const replies: Topics = { events: ['invoked'], messages: ['Response'], notes: ['executed'] }

/** A reference state machine executes the noted log, and every client reply must match its result. */
const atMostOnce = invariant('MP6', 'MPAXOS-11', replies, (context) => {
  const store = storeFor(context.workload, context.accounts)
  const sessions: Sessions = new Map()
  const results = new Map<string, { readonly reply: Reply; readonly seq: number }>()
  const writes = new Set<string>()
  let executed = 0
  const execute = (slot: number, command: Command, seq: number): void => {
    if (slot !== executed + 1) return
    executed = slot
    if (command === null) return
    const reply = applyOnce(store, sessions, command.client, command.seq, command.operation)
    const key = `${command.client}#${command.seq}`
    if (!results.has(key)) results.set(key, { reply, seq })
  }
  return (event) => {
    if (event.kind === 'invoked' && !isReadOnly(event.operation)) writes.add(`${event.client}#${event.op}`)
    if (event.kind === 'noted' && event.note.kind === 'executed') {
      const { slots, commands } = event.note as PaxosNote & { readonly kind: 'executed' }
      for (const [i, slot] of slots.entries()) execute(slot, commands[i] ?? null, event.seq)
    }
    if (event.kind !== 'sent' || event.message.type !== 'Response') return null
    const { seq, reply } = event.message as Response
    const key = `${event.to}#${seq}`
    const result = results.get(key)
    // A read by index leaves no command in the log.
    if (reply.kind !== 'done' || (result === undefined && !writes.has(key))) return null
    const returned = JSON.stringify(reply.value)
    const first =
      result === undefined || result.reply.kind !== 'done'
        ? 'multi-paxos.reason.nothing'
        : JSON.stringify(result.reply.value)
    if (first === returned) return null
    return violation('MP6', { client: event.to, seq, first, second: returned }, [
      result?.seq ?? event.seq,
      event.seq,
    ])
  }
})

/** MP7: a slot is cleared only if a snapshot covers it and a majority still stores it. */
const compactionSafety = invariant('MP7', 'MPAXOS-14', diskAnd(), (context) => {
  const rows = new Map(context.nodes.map((node) => [node, new Set<number>()]))
  const covered = new Map<NodeId, number>()
  const cleared = new Map<NodeId, number>()
  let found: Violation | null = null
  const storesSlot = (node: NodeId, slot: number): boolean =>
    (covered.get(node) ?? 0) >= slot || rows.get(node)!.has(slot)
  const onCleared = (node: NodeId, upTo: number, seq: number): void => {
    const fail = (slot: number, reason: string): void => {
      found ??= violation('MP7', { node, slot, reason: `multi-paxos.reason.${reason}` }, [seq])
    }
    if ((covered.get(node) ?? 0) < upTo) fail(upTo, 'noSnapshot')
    for (let slot = (cleared.get(node) ?? 0) + 1; slot <= upTo; slot++) {
      if (context.nodes.filter((member) => storesSlot(member, slot)).length < majority(context))
        fail(slot, 'fewHold')
      rows.get(node)!.delete(slot)
    }
    cleared.set(node, Math.max(upTo, cleared.get(node) ?? 0))
  }
  const observe = onDurableWrites((node, write, seq) => {
    const written = voteIn(write)
    if (written !== null) rows.get(node)!.add(written.slot)
    else if (write.kind === 'put' && write.table === 'snapshot')
      covered.set(node, (write.value as { readonly slot: number }).slot)
    else if (write.kind === 'deleteUpTo' && write.table === 'slots') onCleared(node, write.key, seq)
  })
  return (event) => {
    observe(event)
    if (event.kind === 'wiped') {
      rows.get(event.node)!.clear()
      covered.delete(event.node)
    }
    return found
  }
})

/** MP8: a node with damaged rows sends no Prepare or Promise, and a repair restores the same command. */
const recoverySafety = invariant('MP8', 'MPAXOS-16, MPAXOS-17', diskAnd('Prepare', 'Promise'), () => {
  const unrepairedRows = new UnrepairedRows()
  return (event) => {
    unrepairedRows.observe(event)
    if (event.kind === 'sent' && (event.message.type === 'Prepare' || event.message.type === 'Promise')) {
      const damage = unrepairedRows.first(event.from)
      return (
        damage &&
        violation('MP8', { node: event.from, table: damage.table, key: damage.key }, [
          damage.event,
          event.seq,
        ])
      )
    }
    if (event.kind !== 'wrote') return null
    for (const write of event.writes) {
      const vote = restoredVoteIn(write, unrepairedRows, event.node)
      if (vote?.isSame === false)
        return violation('MP8.other', { node: event.node, slot: vote.slot }, [vote.event, event.seq])
    }
    return null
  }
})

export const invariants: readonly Invariant[] = [
  oneValuePerBallot,
  promiseMonotonic,
  promiseAccuracy,
  proposalSafety,
  ballotUnique,
  slotAgreement,
  prefixExecution,
  chosenBeforeExecuted,
  phaseOneFirst,
  noOpOnlyInGaps,
  atMostOnce,
  compactionSafety,
  recoverySafety,
]
