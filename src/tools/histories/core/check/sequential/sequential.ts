import { countWhile } from '../../../../../core/base/count-while.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../../../../core/model/verdict.ts'
import type { RecordedHistory } from '../../../../../core/history/recorded-history.ts'
import { limitReached } from '../../../../../core/check/limit-messages.ts'
import type { CheckBudget } from '../../../../../core/check/check-budget.ts'
import { modelOf } from '../../../../../core/check/linearizable/model-of.ts'
import { decide, type SequentialObject } from '../../../../../core/check/linearizable/sequential-object.ts'
import type { TimedOperation } from '../../../../../core/check/linearizable/timed-operation.ts'
import { findRequirementCycle, premisesOf, withReadsFrom } from './counterexample.ts'
import { edgeOf, operationText } from './describe-edge.ts'
import { processesOf, type Processes } from './processes.ts'
import { readEdgesOf, type ReadEdge } from './read-edges.ts'
import { saturateOrder, type Requirement } from './saturation.ts'
import { searchSequential } from './sequential-search.ts'

const check = 'sequential'

export interface SequentialOptions {
  readonly budget: CheckBudget
  /** The meaning of the history's times. Linearizability can be tested only with real time. */
  readonly order: RecordedHistory['order']
  /** An operation must also precede those that were called after its return. */
  readonly keepsRealTime?: boolean
}

/**
 * Checks sequential consistency (Lamport 1979): whether some order of all operations on all objects explains every
 * result and respects each process's program order. Real time is ignored, and objects cannot be checked separately. A
 * linearizable history passes at once, a history of registers with distinct values may be refuted by a cycle, and all
 * others are searched.
 */
export function checkSequential(
  object: SequentialObject,
  keys: ReadonlyMap<string, readonly TimedOperation[]>,
  { budget, order, keepsRealTime = false }: SequentialOptions,
): Verdict {
  const processes = processesOf(keys)
  const count = processes.operations.length
  const values = { count, keys: keys.size, processes: processes.chains.length }
  if (!budget.spend(count)) return { check, ...limitReached(budget), witness: noWitness }
  if (order === 'realtime' && isLinearizable(object, keys, processes, budget))
    return { check, answer: 'ok', sentence: textFor('sequential.linearizable', values), witness: noWitness }
  const constraints = object.kind === 'register' ? inferKnownOrder(object, processes, budget) : []
  if ('answer' in constraints) return constraints
  if (keepsRealTime && !budget.spend((count * processes.chains.length) >> 2))
    return { check, ...limitReached(budget), witness: noWitness }
  const required = keepsRealTime ? [...constraints, ...realTimePairs(processes)] : constraints
  const found = searchSequential(processes, modelOf(object), required, budget)
  switch (found.answer) {
    case 'ok': {
      const indexes = found.order.map((position) => processes.operations[position]!.index)
      return {
        check,
        answer: 'ok',
        sentence: textFor('sequential.ok', values),
        witness: { ...noWitness, order: indexes },
      }
    }
    case 'illegal': {
      const operations = processes.operations.flatMap(({ certain, index }) => (certain ? [index] : []))
      const witness = { ...noWitness, operations, data: { isMinimal: false } }
      return {
        check,
        answer: 'illegal',
        kind: 'contradiction',
        sentence: textFor(keepsRealTime ? 'sequential.no-order-in-time' : 'sequential.no-order', values),
        witness,
      }
    }
    default:
      return { check, ...limitReached(budget), witness: noWitness }
  }
}

/**
 * Whether the history is linearizable, using at most half of the remaining budget. Returns false if a process returns
 * and calls at the same time, since real time then does not imply program order.
 */
function isLinearizable(
  object: SequentialObject,
  keys: ReadonlyMap<string, readonly TimedOperation[]>,
  { operations, chains, uncertain, anchors }: Processes,
  budget: CheckBudget,
): boolean {
  const isAfter = (position: number, before: number | undefined): boolean =>
    before === undefined || operations[before]!.return < operations[position]!.call
  const hasNoTies =
    chains.every((positions) => positions.every((position, i) => isAfter(position, positions[i - 1]))) &&
    uncertain.every((position) => {
      const { chain, after } = anchors.get(position)!
      return isAfter(position, chains[chain]![after - 1])
    })
  if (!hasNoTies) return false
  const halfBudget = budget.child((budget.stepsMax - budget.steps) >> 1)
  return [...keys.values()].every((list) => decide(object, list, halfBudget).answer === 'ok')
}

/** Pairs each operation with the last one of every process that had returned before its call. Program order implies the rest. */
function realTimePairs({ operations, chains }: Processes): (readonly [number, number])[] {
  return operations.flatMap(({ call }, position) =>
    chains.flatMap((chain) => {
      const before = chain[countWhile(chain, (other) => operations[other]!.return < call) - 1]
      return before === undefined ? [] : [[before, position] as const]
    }),
  )
}

/** Returns the inferred order constraints as a start for the search, or a verdict if they already show a violation. */
function inferKnownOrder(
  { initial }: SequentialObject & { kind: 'register' },
  processes: Processes,
  budget: CheckBudget,
): Verdict | (readonly [number, number])[] {
  const reads = readEdgesOf(processes, initial)
  if (reads.kind === 'ambiguous') return []
  if (reads.kind === 'unwritten') {
    const item = processes.operations[reads.reader]!
    const values = { who: item.processName, operation: operationText(reads.reader, processes) }
    const positions = withReadsFrom([reads.reader], reads.readEdges, processes)
    const witness = {
      ...noWitness,
      operations: positions.map((position) => processes.operations[position]!.index),
    }
    return {
      check,
      answer: 'illegal',
      kind: 'unwritten-value',
      sentence: textFor('sequential.unwritten', values),
      witness,
    }
  }
  const found = saturateOrder(processes, reads, budget)
  if (found === null) return []
  if (found.isCyclic) return cycleVerdict(processes, found.requirements, reads.readEdges)
  return found.requirements.map(({ from, to }) => [from, to] as const)
}

function cycleVerdict(
  processes: Processes,
  requirements: readonly Requirement[],
  reads: readonly ReadEdge[],
): Verdict {
  const cycleRequirements = findRequirementCycle(processes.operations.length, requirements)
  const indexOf = (position: number): number => processes.operations[position]!.index
  const premises = premisesOf(cycleRequirements, requirements, reads, processes)
  const cycle = cycleRequirements.map((item) => edgeOf(item, processes))
  return {
    check,
    answer: 'illegal',
    kind: 'dependency-cycle',
    sentence: textFor('sequential.circle', { count: cycleRequirements.length }),
    witness: {
      ...noWitness,
      operations: withReadsFrom(premises, reads, processes).map(indexOf),
      reasons: cycle.map((edge) => edge.sentence),
      cycle,
    },
  }
}
