import { canonicalJson } from '../../base/canonical-json.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import { limitReached } from '../limit-messages.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { HistoryCheck, HistoryCheckInput } from '../history/history-check.ts'
import { addCausal } from '../isolation/causal.ts'
import { graphOf, isCyclic } from '../graph/graph.ts'
import { byNewerRead, byOverwrite, knownEdges, type Edges, shortCycleOf } from '../isolation/edges.ts'
import { explainCycle, type CyclicGraph } from '../isolation/explain-cycle.ts'
import { faultVerdict, repeatedWriteVerdict } from '../isolation/explain-fault.ts'
import { IsolationDescriber } from '../isolation/isolation-describer.ts'
import { findReadFaults, versionWriters } from '../isolation/read-faults.ts'
import { readRegisters } from '../isolation/read-registers.ts'
import type { ReadsFrom } from '../isolation/reads-from.ts'
import { transactionsOf } from '../transactions/transaction.ts'
import { causalPattern } from './causal-pattern.ts'
import { asTransactions, findNonRegisterOperation } from './single-operations.ts'
import { splitSessions } from './split-sessions.ts'
import { monotonicReads, readYourWrites } from './version-order.ts'
import { undecided, type Undecided, type ViolationKind } from '../../model/results/finding.ts'

/** The number of operations that count as one step of the budget. */
const operationsPerStep = 64

/** The reads-from relation of a checkable history, and the context for checking it. */
interface SessionCheckContext {
  readonly check: string
  readonly reads: ReadsFrom
  readonly describer: IsolationDescriber
  /** A register's initial value, as text. */
  readonly initial: string
  readonly budget: CheckBudget
}

/**
 * The four session guarantees (Terry et al., PDIS 1994) and causal convergence (Bouajjani et al., POPL 2017) over
 * registers whose written values are distinct. A session is a process. Real time is ignored: a version is older if
 * a session that wrote both, a compare-and-set, or the guarantee itself implies that.
 */
export const sessionChecks: { readonly [check: string]: HistoryCheck } = {
  'read-your-writes': createCheck('read-your-writes', (context) =>
    versionVerdict(context, readYourWrites(context.reads)),
  ),
  'monotonic-reads': createCheck('monotonic-reads', (context) =>
    versionVerdict(context, monotonicReads(context.reads)),
  ),
  'monotonic-writes': createCheck('monotonic-writes', checkMonotonicWrites),
  'writes-follow-reads': createCheck('writes-follow-reads', checkWritesFollowReads),
  causal: createCheck('causal', checkCausal),
}

function createCheck(check: string, checker: (context: SessionCheckContext) => Verdict): HistoryCheck {
  return ({ history, budget }: HistoryCheckInput): Verdict => {
    const unsupported = findNonRegisterOperation(history)
    if (unsupported !== null)
      return unknownVerdict(check, undecided('unsupported', 'session.foreign', { check, f: unsupported.f }))
    const transactions = transactionsOf(asTransactions(history), 'register')
    const describer = new IsolationDescriber(history, transactions)
    if (!budget.spend(1 + Math.ceil(transactions.owner.length / operationsPerStep))) {
      return unknownVerdict(check, limitReached(budget))
    }
    const writers = versionWriters(transactions)
    if (writers.repeated !== null)
      return repeatedWriteVerdict(check, writers.repeated, transactions, describer)
    const faults = findReadFaults(transactions, writers)
    if (faults.length > 0) {
      const verdict = faultVerdict(check, faults, transactions, describer)
      // A read of an unwritten value violates only causal consistency. The session guarantees do not cover it.
      return check === 'causal' ? verdict : { ...verdict, answer: 'unknown', kind: 'inconclusive' }
    }
    const reads = readRegisters(transactions, writers)
    return checker({ check, reads, describer, initial: canonicalJson(history.initial), budget })
  }
}

/** Checks whether the versions can be ordered as the guarantee requires. */
function versionVerdict(context: SessionCheckContext, edges: Edges): Verdict {
  const { check, reads, budget } = context
  if (!isCyclic(graphOf(reads.count, edges))) return okVerdict(context)
  const cycle = shortCycleOf(reads.count, edges, budget)
  return cycleVerdict(context, `session.${check}`, { reads, nodesPerTransaction: 1, edges }, cycle)
}

/**
 * Reads show the order in which writes became visible only if reads are monotonic, so `monotonic-reads` is checked
 * first.
 */
function checkMonotonicWrites(context: SessionCheckContext): Verdict {
  return (
    checkPrerequisite(context, 'monotonic-reads', monotonicReads(context.reads)) ??
    visibilityVerdict(context, false)
  )
}

function checkWritesFollowReads(context: SessionCheckContext): Verdict {
  const first = checkMonotonicWrites({ ...context, check: 'monotonic-writes' })
  if (first.answer === 'illegal')
    return prerequisiteFailedVerdict(context, 'monotonic-writes', first.sentence)
  return first.answer === 'unknown' ? { ...first, check: context.check } : visibilityVerdict(context, true)
}

function visibilityVerdict(context: SessionCheckContext, readsFirst: boolean): Verdict {
  const { reads, edges } = splitSessions(context.reads, readsFirst)
  if (!addCausal(reads, edges, context.budget))
    return unknownVerdict(context.check, limitReached(context.budget))
  if (!isCyclic(graphOf(reads.count, edges))) return okVerdict(context)
  const cycle = shortCycleOf(reads.count, edges, context.budget)
  return cycleVerdict(context, `session.${context.check}`, { reads, nodesPerTransaction: 1, edges }, cycle)
}

function checkPrerequisite(context: SessionCheckContext, prerequisite: string, edges: Edges): Verdict | null {
  const verdict = versionVerdict({ ...context, check: prerequisite }, edges)
  return verdict.answer === 'illegal'
    ? prerequisiteFailedVerdict(context, prerequisite, verdict.sentence)
    : null
}

function prerequisiteFailedVerdict(
  { check }: SessionCheckContext,
  prerequisite: string,
  reason: CatalogueText,
): Verdict {
  const verdict = unknownVerdict(
    check,
    undecided('unsupported', 'session.needs', { check, needed: prerequisite }),
  )
  return { ...verdict, witness: { ...noWitness, reasons: [reason] } }
}

function checkCausal(context: SessionCheckContext): Verdict {
  const { check, reads, budget } = context
  const edges = knownEdges(reads, 1)
  const knownEdgeCount = edges.count
  if (!addCausal(reads, edges, budget)) return unknownVerdict(check, limitReached(budget))
  if (!isCyclic(graphOf(reads.count, edges))) return okVerdict(context)
  const { pattern, cycle } = causalPattern(reads.count, edges, knownEdgeCount, budget)
  const verdict = cycleVerdict(
    context,
    `session.causal.${pattern}`,
    { reads, nodesPerTransaction: 1, edges },
    cycle,
  )
  return { ...verdict, witness: { ...verdict.witness, data: { judged: 'causal convergence', pattern } } }
}

const violationKinds: { readonly [check: string]: ViolationKind } = {
  'read-your-writes': 'stale-read',
  'monotonic-reads': 'non-monotonic-read',
}

/** `messageKey` selects the violation's message, which describes the read in the cycle that shows it. */
function cycleVerdict(
  { check, describer, initial }: SessionCheckContext,
  messageKey: string,
  graph: CyclicGraph,
  cycle: readonly number[],
): Verdict {
  const { chain, witness } = explainCycle(graph, describer, cycle)
  const { reads, edges } = graph
  const readEdge = cycle.find((edge) => edges.kind(edge) === byNewerRead || edges.kind(edge) === byOverwrite)
  const values: { [name: string]: string } = { chain }
  if (readEdge !== undefined) {
    const key = edges.key(readEdge)
    const isNewer = edges.kind(readEdge) === byNewerRead
    const newer = reads.operation[isNewer ? edges.from(readEdge) : edges.to(readEdge)]!
    values['reader'] = describer.transaction(reads.operation[edges.reader(readEdge)]!)
    values['key'] = describer.key(key)
    values['value'] = isNewer ? describer.writtenValue(reads.operation[edges.to(readEdge)]!, key) : initial
    values['newer'] = describer.writtenValue(newer, key)
    values['writer'] = describer.transaction(newer)
  }
  const kind = violationKinds[check] ?? 'dependency-cycle'
  return { check, answer: 'illegal', kind, sentence: textFor(messageKey, values), witness }
}

function okVerdict({ check, reads }: SessionCheckContext): Verdict {
  const data = { count: reads.count, reads: reads.readKey.length, sessions: reads.sessionFirst.length - 1 }
  return {
    check,
    answer: 'ok',
    sentence: textFor('session.ok', { check, ...data }),
    witness: { ...noWitness, data },
  }
}

function unknownVerdict(check: string, reason: Undecided): Verdict {
  return { check, ...reason, witness: noWitness }
}
