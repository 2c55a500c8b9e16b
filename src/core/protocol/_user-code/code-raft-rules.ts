/**
 * Checks the safety rules of figure 2 of the Raft paper on the views of a user's protocol, whatever its messages are. A
 * view counts once the node's earlier writes are durable, because only then can others rely on it.
 */
import type { CodeNote, CodeView } from '../../code/notes.ts'
import type { Response } from '../../model/envelope.ts'
import type { Address, NodeId } from '../../model/identity.ts'
import type { InterventionAction } from '../../model/intervention.ts'
import { isReadOnly } from '../../model/operation.ts'
import type { Violation } from '../../model/verdict.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { InvariantFold } from '../../trace/invariant.ts'
import { DurableClaims } from '../_parts/durable-claims.ts'

const numberFields = ['term', 'lastLogIndex', 'lastLogTerm', 'commitIndex', 'commitTerm'] as const

/** The fields that the view of a Raft node must report. `commitTerm` is the term of the entry at `commitIndex`. */
type RaftView = { readonly [field in (typeof numberFields)[number]]: number } & {
  readonly role: string
  readonly votedFor: NodeId | null
}

interface Report {
  readonly node: NodeId
  readonly seq: number
  readonly view: RaftView
  readonly isRestart: boolean
}

/** By the Log Matching Property, an entry also identifies the log up to it. */
interface EntryId {
  readonly index: number
  readonly term: number
}

interface Term {
  /** The last entry of each candidate when it voted for itself. */
  readonly candidates: Map<NodeId, EntryId>
  readonly votes: Map<NodeId, NodeId>
  /** The candidate with a majority of the votes. */
  winner: NodeId | null
  /** The highest entry of this term that each node has had during this term. */
  readonly held: Map<NodeId, number>
}

/** The first elections of a correct cluster may overlap. */
const electedByUs = 1_000_000

export function raftRulesFold(nodes: readonly NodeId[]): InvariantFold {
  const rules = new RaftRules(nodes.length)
  const pending = new DurableClaims<Report>()
  const crashed = new Set<NodeId>()
  const writers = new Set<Address>()
  let count = 0
  /** Whether the clients have been silenced, and nothing else has been done to the run. */
  let isIdle: boolean | null = null

  function check(reports: readonly Report[]): Violation | null {
    for (const report of reports) {
      count++
      const violation = rules.check(report)
      if (violation !== null) return violation
    }
    return null
  }

  return {
    observe(event) {
      if (event.kind === 'intervened' || event.kind === 'injected' || event.kind === 'invoked')
        isIdle = isIdle === null && 'deed' in event && isSilence(event.deed)
      if (event.kind === 'crashed') crashed.add(event.node)
      if (event.kind === 'invoked') {
        if (isReadOnly(event.operation)) writers.delete(event.client)
        else writers.add(event.client)
      }
      // Otherwise views that never change would break no rule.
      if (event.kind === 'sent' && !rules.hasCommitted && writers.has(event.to))
        if ((event.message as Response).reply.kind === 'done')
          return { sentence: textFor('raftRules.answeredEarly', { node: event.from }), events: [event.seq] }
      if (event.kind !== 'noted') return check(pending.observe(event))
      const { node, seq } = event
      const note = event.note as CodeNote
      if (note.kind !== 'view') return null
      const field = invalidField(note.view)
      if (field !== null) return { sentence: textFor('raftRules.view', { node, field }), events: [seq] }
      const view = note.view as RaftView
      const needless =
        isIdle === true && event.timeUs > electedByUs ? rules.needlessElection(node, view) : null
      if (needless !== null) return { sentence: needless, events: [seq] }
      return check(pending.add(node, { node, seq, view, isRestart: crashed.delete(node) }))
    },
    subscription: {
      events: ['crashed', 'injected', 'intervened', 'invoked', 'sent', 'synced', 'wrote'],
      notes: ['view'],
    },
    end: () => null,
    conclusion: () => ({ answer: 'ok', sentence: textFor('raftRules.ok', { count }) }),
  }
}

function isSilence(deed: InterventionAction): boolean {
  return deed.kind === 'traffic' && deed.ratePerSecond === 0
}

function invalidField(view: CodeView): string | null {
  if (typeof view['role'] !== 'string') return 'role'
  if (typeof view['votedFor'] !== 'string' && view['votedFor'] !== null) return 'votedFor'
  return numberFields.find((field) => !Number.isInteger(view[field])) ?? null
}

class RaftRules {
  readonly #majority: number
  readonly #latest = new Map<NodeId, Report>()
  readonly #terms = new Map<number, Term>()
  /** The latest entry that a majority has had during its own term. It and all before it are committed. */
  #committed: EntryId = { index: 0, term: 0 }

  constructor(nodeCount: number) {
    this.#majority = Math.floor(nodeCount / 2) + 1
  }

  get hasCommitted(): boolean {
    return this.#committed.index > 0
  }

  check(report: Report): Violation | null {
    const { node, seq } = report
    const previous = this.#latest.get(node)
    this.#latest.set(node, report)
    this.#record(report)
    if (previous === undefined) return null
    const before = previous.view
    const sentence =
      (report.isRestart ? restartProblem(report, before) : logProblem(report, before)) ??
      this.#voteProblem(report, before) ??
      this.#leaderProblem(report) ??
      this.#commitProblem(report, before)
    return sentence === null ? null : { sentence, events: [previous.seq, seq] }
  }

  /** An election against a leader that the node has followed, or by that leader itself. */
  needlessElection(node: NodeId, { role, term }: RaftView): CatalogueText | null {
    const before = this.#latest.get(node)?.view
    if (before === undefined || role !== 'candidate' || term <= before.term) return null
    const leader = this.#terms.get(before.term)?.winner ?? null
    if (leader === null || this.#latest.get(leader)?.view.role !== 'leader') return null
    if (leader === node) return textFor('raftRules.idleLeaderElection', { node, term })
    return textFor('raftRules.idleElection', { node, term, leader })
  }

  #term(number: number): Term {
    return this.#terms.getOrInsertComputed(number, () => ({
      candidates: new Map(),
      votes: new Map(),
      winner: null,
      held: new Map(),
    }))
  }

  #record({ node, view }: Report): void {
    const term = this.#term(view.term)
    const { votedFor } = view
    if (votedFor !== null && !term.votes.has(node)) {
      term.votes.set(node, votedFor)
      if (votedFor === node) term.candidates.set(node, lastEntry(view))
      if (votesFor(term, votedFor) >= this.#majority) term.winner ??= votedFor
    }
    if (view.lastLogTerm !== view.term) return
    term.held.set(node, Math.max(term.held.get(node) ?? 0, view.lastLogIndex))
    const index = [...term.held.values()].sort((a, b) => b - a)[this.#majority - 1]
    if (index !== undefined && isBehind(this.#committed, { index, term: view.term }))
      this.#committed = { index, term: view.term }
  }

  #voteProblem({ node, view }: Report, before: RaftView): CatalogueText | null {
    const { term, votedFor } = view
    if (term < before.term) return textFor('raftRules.termFell', { node, before: before.term, term })
    const earlier = term === before.term ? before.votedFor : null
    const { candidates, winner } = this.#term(term)
    // Some implementations record the leader as their vote, which cannot change the outcome.
    const isSettled = winner === votedFor && this.#latest.get(winner!)?.view.role !== 'candidate'
    if (votedFor === earlier || (votedFor !== null && isSettled)) return null
    if (earlier !== null) return textFor('raftRules.voteChanged', { node, candidate: earlier, term })
    const theirs = candidates.get(votedFor!)
    if (theirs === undefined || !isBehind(theirs, lastEntry(view))) return null
    const values = { node, candidate: votedFor!, term, own: entryText(lastEntry(view)) }
    return textFor('raftRules.votedForOlderLog', { ...values, theirs: entryText(theirs) })
  }

  #leaderProblem({ node, view }: Report): CatalogueText | null {
    const term = this.#term(view.term)
    if (view.role !== 'leader' || term.winner === node) return null
    const values = { node, term: view.term, votes: votesFor(term, node), majority: this.#majority }
    return textFor('raftRules.notElected', values)
  }

  #commitProblem({ node, view }: Report, before: RaftView): CatalogueText | null {
    const { commitIndex: index, commitTerm: term } = view
    if (index > view.lastLogIndex)
      return textFor('raftRules.committedBeyondLog', { node, index, last: view.lastLogIndex })
    if (index === 0 || (index === before.commitIndex && term === before.commitTerm)) return null
    const values = { node, entry: entryText({ index, term }), term: view.term }
    if (view.role === 'leader' && term !== view.term) return textFor('raftRules.committedOldTerm', values)
    const committedTerm = this.#committedTermAt(index)
    if (committedTerm === term) return null
    return committedTerm === null
      ? textFor('raftRules.committedWithoutMajority', values)
      : textFor('raftRules.committedOther', { ...values, committedTerm })
  }

  /** The entries of a term follow the log with which its leader was elected. Null if the index is not committed. */
  #committedTermAt(index: number): number | null {
    if (index > this.#committed.index) return null
    for (let { term } = this.#committed; ;) {
      const { candidates, winner } = this.#term(term)
      const base = winner === null ? undefined : candidates.get(winner)
      if (base === undefined || index > base.index || base.term >= term) return term
      term = base.term
    }
  }
}

function restartProblem({ node, view }: Report, before: RaftView): CatalogueText | null {
  const fields = ['term', 'votedFor', 'lastLogIndex', 'lastLogTerm'] as const
  // A node may start an election as soon as it restarts.
  const field = fields.slice(view.term > before.term ? 2 : 0).find((name) => view[name] !== before[name])
  if (field === undefined) return null
  const values = { before: String(before[field]), after: String(view[field]) }
  return textFor('raftRules.notPersisted', { node, field, ...values })
}

/** No message of a term conflicts with an entry of that term, so neither its leader nor a follower may remove one. */
function logProblem({ node, view }: Report, before: RaftView): CatalogueText | null {
  const isProtected =
    before.lastLogTerm === view.term || (before.role === 'leader' && before.term === view.term)
  if (!isProtected || !isBehind(lastEntry(view), lastEntry(before))) return null
  return textFor('raftRules.truncated', { node, entry: entryText(lastEntry(before)), term: view.term })
}

function votesFor({ votes }: Term, candidate: NodeId): number {
  return [...votes.values()].filter((vote) => vote === candidate).length
}

function lastEntry({ lastLogIndex, lastLogTerm }: RaftView): EntryId {
  return { index: lastLogIndex, term: lastLogTerm }
}

/** Whether a log that ends with `a` is less up to date than one that ends with `b` (section 5.4.1). */
function isBehind(a: EntryId, b: EntryId): boolean {
  return (a.term - b.term || a.index - b.index) < 0
}

function entryText({ index, term }: EntryId): CatalogueText {
  return textFor('raftRules.entry', { index, term })
}
