/** The operations of each key, in call order. */
import { textFor } from '../../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../../model/verdict.ts'
import { limitReached } from '../../limit-messages.ts'
import type { CheckBudget } from '../../check-budget.ts'
import { ProcessTies, withTieReason, type Retimed } from '../../process-ties.ts'
import { modelOf } from '../model-of.ts'
import { decide, type SequentialObject } from '../sequential-object.ts'
import { searchWithTies, type KeyedOperation, type TiedResult } from './tied-search.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { undecided } from '../../../model/results/finding.ts'

export type OperationsByKey = ReadonlyMap<string, readonly TimedOperation[]>

export interface TiedInput {
  readonly object: SequentialObject
  readonly keys: OperationsByKey
  readonly budget: CheckBudget
  readonly formatTime: (time: number) => string
  /**
   * Checks by timestamps alone. `recorded` converts the given times to those to display; if it is null, only an `ok`
   * answer matters.
   */
  readonly checkByTimes: (
    keys: OperationsByKey,
    recorded: ((time: number) => number) | null,
    budget: CheckBudget,
  ) => Verdict
  /** The verdict for a linearization of all keys. */
  readonly okVerdictFor: (order: readonly TimedOperation[]) => Verdict
}

const check = 'linearizable'
/** The first attempt's budget per operation, before the other methods are tried. */
const firstSearchSteps = 50

/**
 * Checks the linearizability of a history with ties, in which a process returns and calls again at the same recorded
 * time. Returns null if there are no ties, so that timestamps alone decide.
 */
export function checkTied(input: TiedInput): Verdict | null {
  const { object, keys, budget, checkByTimes } = input
  if (
    ProcessTies.of(
      flattenInOrder(keys, (op) => op),
      ({ processName }) => processName,
    ) === null
  )
    return null
  const operations = flattenInOrder(keys, (op, key): KeyedOperation => ({ ...op, key }))
  const ties = ProcessTies.of(operations, ({ processName }) => processName)!
  const checkRetimed = ({ operations: retimed, toRecordedTime }: Retimed<KeyedOperation>): Verdict =>
    checkByTimes(groupByKey(keys, retimed), toRecordedTime, budget)
  const firstSteps = firstSearchSteps * operations.length + 10_000
  const checkStronger = (attemptBudget: CheckBudget): Verdict =>
    checkByTimes(groupByKey(keys, ties.stronger().operations), null, attemptBudget)
  const strongerVerdict = ties.isExact ? null : checkStronger(budget.child(firstSteps))
  if (strongerVerdict?.answer === 'ok') return strongerVerdict
  const weaker = ties.weaker()
  const first = weaker.next().value as Retimed<KeyedOperation>
  const verdict = checkRetimed(first)
  if (verdict.answer === 'illegal') return simplestVerdict(verdict, input)
  if (ties.isExact || verdict.answer === 'unknown') return verdict
  const problem = {
    model: modelOf(object),
    operations,
    ties,
    ranks: ranksOf(object, groupByKey(keys, first.operations), budget),
  }
  const firstResult = searchWithTies(problem, budget.child(firstSteps))
  if (firstResult.answer === 'ok') return input.okVerdictFor(firstResult.order)
  // The weaker timings explain a violation better than the search does.
  for (const timing of weaker) {
    const next = checkRetimed(timing)
    if (next.answer === 'illegal') return withTieReason(next)
  }
  if (firstResult.answer === 'illegal') return searchVerdict(firstResult, input)
  return searchVerdict(searchWithTies(problem, budget), input)
}

function flattenInOrder<T>(keys: OperationsByKey, convert: (op: TimedOperation, key: string) => T): T[] {
  let length = 0
  for (const keyOperations of keys.values())
    length = keyOperations.reduce((max, { index }) => Math.max(max, index + 1), length)
  const byIndex: (T | undefined)[] = []
  byIndex.length = length
  for (const [key, keyOperations] of keys)
    for (const op of keyOperations) byIndex[op.index] = convert(op, key)
  return byIndex.filter((op) => op !== undefined)
}

function groupByKey(keys: OperationsByKey, operations: readonly KeyedOperation[]): OperationsByKey {
  const lists = new Map([...keys.keys()].map((key) => [key, [] as TimedOperation[]]))
  for (const op of operations) lists.get(op.key)!.push(op)
  return lists
}

/**
 * Returns ranks that follow a linearization of each key under a weaker precedence. Most of that order is usually valid.
 */
function ranksOf(object: SequentialObject, keys: OperationsByKey, budget: CheckBudget): Map<number, number> {
  const points: { readonly index: number; readonly point: number }[] = []
  for (const keyOperations of keys.values()) {
    const decision = decide(object, keyOperations, budget)
    let point = -Infinity
    for (const { index, call } of (decision.answer === 'ok' ? decision.order : undefined) ?? [])
      points.push({ index, point: (point = Math.max(point, call)) })
  }
  return new Map(points.sort((a, b) => a.point - b.point).map(({ index }, rank) => [index, rank]))
}

/** Prefers a violation that the recorded times alone show, since it is easier to follow. */
function simplestVerdict(verdict: Verdict, { keys, budget, checkByTimes }: TiedInput): Verdict {
  const recordedVerdict = checkByTimes(keys, (time) => time, budget)
  return recordedVerdict.answer === 'illegal' ? recordedVerdict : withTieReason(verdict)
}

function searchVerdict(result: TiedResult, { budget, formatTime, okVerdictFor }: TiedInput): Verdict {
  if (result.answer === 'ok') return okVerdictFor(result.order)
  if (result.answer === 'unknown') {
    const unordered = undecided('inconclusive', 'check.process-order.undecided')
    const reason = budget.stopped === null ? unordered : limitReached(budget)
    return {
      check,
      ...reason,
      witness: { ...noWitness, reasons: reason === unordered ? [] : [unordered.sentence] },
    }
  }
  const { index, f, processName, key, return: end } = result.blocked
  return withTieReason({
    check,
    answer: 'illegal',
    kind: 'contradiction',
    sentence: textFor('check.process-order.violated', { index, f, who: processName, time: formatTime(end) }),
    witness: {
      ...noWitness,
      operations: result.open.map((op) => op.index).sort((a, b) => a - b),
      blocked: index,
      data: { key, keysRefuted: [], isMinimal: false },
    },
  })
}
