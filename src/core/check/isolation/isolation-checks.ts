import { textFor } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import { limitReached } from '../limit-messages.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { HistoryCheckInput } from '../history/history-check.ts'
import { transactionsOf, type Transactions } from '../transactions/transaction.ts'
import { addCausal } from './causal.ts'
import { withClock } from './clock-session.ts'
import { graphOf, topologicalOrder } from '../graph/graph.ts'
import { knownEdges, shortCycleOf, type Edges } from './edges.ts'
import { explainChoices, minimizeChoices } from './explain-choices.ts'
import { explainCycle, type CyclicGraph } from './explain-cycle.ts'
import { faultVerdict, repeatedWriteVerdict } from './explain-fault.ts'
import { IsolationDescriber } from './isolation-describer.ts'
import { orderProblem } from './order-problem.ts'
import { prefixRules, serializableRules, snapshotRules, type OrderRules } from './order-rules.ts'
import { addReadAtomic, findUnrepeatableRead } from './read-atomic.ts'
import { addReadCommitted } from './read-committed.ts'
import { findReadFaults, versionWriters } from './read-faults.ts'
import { readRegisters } from './read-registers.ts'
import { initialWriter, type ReadsFrom } from './reads-from.ts'
import { recordedOrder } from './recorded-order.ts'
import { saturate } from './saturate.ts'
import { searchOrder } from './search-order.ts'

/** The constraints on an order besides reads-from: none, session order, or session order and real time. */
export type OrderConstraint = 'nothing' | 'sessions' | 'time'

export interface IsolationInput extends HistoryCheckInput {
  /** Default: `sessions`. `time` applies only to levels that require a total order. */
  readonly constraint?: OrderConstraint
  /** The name of the level under that constraint. Default: the level's own name. */
  readonly displayName?: string
}

/** The reads-from relation of a checkable history, and the context for checking it. */
interface LevelCheckContext {
  readonly level: string
  readonly reads: ReadsFrom
  readonly describer: IsolationDescriber
  readonly transactions: Transactions
  readonly constraint: OrderConstraint
  readonly budget: CheckBudget
  readonly progress: (part: number) => void
}

/** For transactions over registers, the number of history steps that cost one budget step. */
const readsPerStep = 64

/**
 * One check per isolation level, over registers with distinct written values. Real time is ignored unless
 * requested: the only known orders are session order and reads-from.
 */
export const isolationChecks: { readonly [level: string]: (input: IsolationInput) => Verdict } = {
  'read-committed': createCheck('read-committed', acyclicityCheck(addReadCommitted)),
  'item-cut-isolation': createCheck('item-cut-isolation', checkRepeatable),
  'read-atomic': createCheck('read-atomic', acyclicityCheck(addReadAtomic)),
  causal: createCheck('causal', acyclicityCheck(addCausal)),
  prefix: createCheck('prefix', totalOrderCheck(prefixRules)),
  'snapshot-isolation': createCheck('snapshot-isolation', totalOrderCheck(snapshotRules)),
  serializable: createCheck('serializable', totalOrderCheck(serializableRules)),
}

function createCheck(
  name: string,
  checker: (input: LevelCheckContext) => Verdict,
): (input: IsolationInput) => Verdict {
  return ({ history, budget, progress, constraint = 'sessions', displayName: level = name }) => {
    const recorded = transactionsOf(history, 'register')
    const transactions = constraint === 'nothing' ? withoutSessions(recorded) : recorded
    const describer = new IsolationDescriber(history, transactions)
    if (!budget.spend(1 + Math.ceil(transactions.owner.length / readsPerStep))) {
      return { check: level, ...limitReached(budget), witness: noWitness }
    }
    const writers = versionWriters(transactions)
    if (writers.repeated !== null)
      return repeatedWriteVerdict(level, writers.repeated, transactions, describer)
    const faults = findReadFaults(transactions, writers)
    if (faults.length > 0) return faultVerdict(level, faults, transactions, describer)
    const reads = readRegisters(transactions, writers)
    return checker({ level, reads, describer, transactions, constraint, budget, progress })
  }
}

/** Puts every transaction in a session of its own. */
function withoutSessions(transactions: Transactions): Transactions {
  const { process, processes } = transactions
  return {
    ...transactions,
    process: process.map((_, t) => t),
    processes: Array.from(process, (p) => processes[p]!),
  }
}

/** Creates the check for a level that holds if the commit order that it implies is acyclic. */
function acyclicityCheck(addImpliedEdges: (reads: ReadsFrom, edges: Edges, budget: CheckBudget) => boolean) {
  return (input: LevelCheckContext): Verdict => {
    const { level, reads, budget } = input
    const edges = knownEdges(reads, 1)
    if (!addImpliedEdges(reads, edges, budget)) return limitVerdict(input, null)
    const order = topologicalOrder(graphOf(reads.count, edges))
    if (order.length < reads.count) return cycleVerdict(input, { reads, nodesPerTransaction: 1, edges })
    return okVerdict(level, reads, { implied: edges.count }, [])
  }
}

/** Creates the check for a level that requires a total order of all transactions. */
function totalOrderCheck(rules: OrderRules) {
  return (input: LevelCheckContext): Verdict => {
    const { level, describer, transactions, budget, progress } = input
    const untimed = orderProblem(input.reads, rules)
    // This order already respects real time, so no real-time edges are needed.
    const recorded = recordedOrder(untimed, transactions)
    if (recorded !== null) return orderVerdict(input, rules, recorded, { choices: 0, conflicts: 0 })
    const isTimed = input.constraint === 'time'
    const reads = isTimed ? withClock(input.reads, transactions) : input.reads
    const problem = isTimed ? orderProblem(reads, rules) : untimed
    const saturation = saturate(problem, budget)
    if (saturation === 'bound') return limitVerdict(input, null)
    const { nodesPerTransaction } = rules
    if (saturation === 'cyclic')
      return cycleVerdict(input, { reads, nodesPerTransaction, edges: problem.edges })
    progress(0.5)
    const found = searchOrder(problem, budget)
    if (found.answer === 'bound') {
      return limitVerdict(input, { choices: found.choices, conflicts: found.conflicts })
    }
    if (found.answer === 'ordered') {
      const { choices, conflicts } = found
      return orderVerdict(input, rules, found.order, { choices, conflicts })
    }
    const { choices, isMinimal } = minimizeChoices(problem, found.choices, budget)
    const message = textFor('isolation.choices', { level, count: choices.length })
    const witness = explainChoices(problem, choices, isMinimal, describer)
    return { check: level, answer: 'illegal', kind: 'contradiction', sentence: message, witness }
  }
}

/**
 * Returns the `ok` verdict for a valid order. The order is included only for levels that model a transaction as a
 * single node.
 */
function orderVerdict(
  { level, reads }: LevelCheckContext,
  { nodesPerTransaction }: OrderRules,
  order: Int32Array,
  data: { readonly choices: number; readonly conflicts: number },
): Verdict {
  // Ticks have the highest numbers.
  const isTransaction = (t: number): boolean => t < reads.count
  const operationOrder =
    nodesPerTransaction === 1 ? Array.from(order.filter(isTransaction), (t) => reads.operation[t]!) : []
  return okVerdict(level, reads, data, operationOrder)
}

function checkRepeatable({ level, reads, describer }: LevelCheckContext): Verdict {
  const found = findUnrepeatableRead(reads)
  if (found === null) return okVerdict(level, reads, {}, [])
  const values = found.writers.map((t) => (t === initialWriter ? null : reads.operation[t]!))
  const names = values.map((operation) =>
    operation === null ? '∅' : describer.writtenValue(operation, found.key),
  )
  const reader = reads.operation[found.reader]!
  return {
    check: level,
    answer: 'illegal',
    kind: 'non-repeatable-read',
    sentence: textFor('isolation.unrepeatable', {
      reader: describer.transaction(reader),
      key: describer.key(found.key),
      first: names[0]!,
      second: names[1]!,
    }),
    witness: {
      ...noWitness,
      operations: [reader, ...values.filter((operation) => operation !== null)].sort((a, b) => a - b),
    },
  }
}

function okVerdict(
  level: string,
  reads: ReadsFrom,
  data: { readonly [name: string]: number },
  order: readonly number[],
): Verdict {
  const counts = { count: reads.count, reads: reads.readKey.length }
  const witness = { ...noWitness, data: { ...counts, ...data }, ...(order.length > 0 ? { order } : {}) }
  return { check: level, answer: 'ok', sentence: textFor('isolation.ok', { level, ...counts }), witness }
}

function cycleVerdict({ level, describer, budget }: LevelCheckContext, graph: CyclicGraph): Verdict {
  const { reads, nodesPerTransaction, edges } = graph
  const cycle = shortCycleOf(reads.count * nodesPerTransaction, edges, budget)
  const { chain, count, witness } = explainCycle(graph, describer, cycle)
  const message = textFor('isolation.cycle', { level, count, chain })
  return { check: level, answer: 'illegal', kind: 'dependency-cycle', sentence: message, witness }
}

function limitVerdict(
  { level, budget }: LevelCheckContext,
  data: { readonly choices: number; readonly conflicts: number } | null,
): Verdict {
  const witness = { ...noWitness, data }
  return { check: level, ...limitReached(budget), witness }
}
