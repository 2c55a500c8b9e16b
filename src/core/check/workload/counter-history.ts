import { countWhile } from '../../base/count-while.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { CheckBudget } from '../check-budget.ts'
import { amountOf as changeOf } from '../linearizable/models/counter.ts'
import { FindingCollector, type CheckFinding, type CheckResult } from '../finding-collector.ts'
import { finalReadsOf } from './final-reads.ts'
import { unknownResult, type WorkloadInput } from './workload-check.ts'
import { workloadObjects } from './workload-object.ts'
import { findingOf, undecided, type Finding } from '../../model/results/finding.ts'

type Kind = 'low' | 'high' | 'apart'

/** The kind of a read that is too low, by what the last reads show. */
const missingKinds = { stale: 'stale-read', lost: 'lost-write', 'stale-or-lost': 'wrong-count' } as const
type Missing = keyof typeof missingKinds

/** Above this many reachable sums, a final read is no longer matched against them. */
const sumsMax = 20_000
/** The most additions that are spent on the wording of one finding. */
const additionsMax = 200_000

/**
 * Checks that every read lies between the sum definitely added when it began and the sum possibly added when it ended;
 * amounts may be negative. A read that began after all updates must equal the acknowledged ones plus a subset of the
 * indeterminate ones (Jepsen's `counter`, Maelstrom's `pn-counter`). `shouldCheck` selects the reads to check.
 * With `mayLag`, a read that some of the updates explain is skipped, since the others may still arrive.
 * With `isUnfinished`, more updates may follow, so only the bounds are checked.
 */
export function checkCounterHistory(
  { operations, initial, formatTime, isSettled, budget }: WorkloadInput,
  shouldCheck: (read: RecordedOperation) => boolean = () => true,
  { mayLag = false, isUnfinished = false } = {},
): CheckResult | null {
  const findings = new FindingCollector<Kind>(['low', 'high', 'apart'])
  let [acknowledged, checked] = [0, 0]
  for (const { name, operations: counterOperations } of workloadObjects(operations, 'workload.the-counter')) {
    const updates = new CounterUpdates(counterOperations, typeof initial === 'number' ? initial : 0)
    // A sum of fractions depends on the order in which they are added.
    const fraction = counterOperations.find((op) => op.outcome !== 'fail' && Math.abs(amountOf(op) % 1) > 0)
    if (fraction !== undefined)
      return unknownResult(
        undecided('unsupported', 'counter.fraction', { amount: String(amountOf(fraction)) }),
      )
    if (!Number.isSafeInteger(updates.sizes))
      return unknownResult(undecided('unsupported', 'counter.too-large', { sizes: updates.sizes }))
    acknowledged += updates.acknowledged
    const checkedReads = counterOperations.filter(
      (op) => isCompletedRead(op) && shouldCheck(op) && !(mayLag && updates.mayBePartialSum(op)),
    )
    checked += checkedReads.length
    const final = new Set(finalReadsOf(counterOperations))
    // Increments are lost only if they are still missing at the end; otherwise a low read was stale.
    const last = checkedReads.filter(
      (read, position) => final.has(read) || position === checkedReads.length - 1,
    )
    const isMissingAtEnd = last.every((read) => valueRead(read) < updates.bounds(read).low)
    const isProved = !isUnfinished && finalReadsOf(counterOperations, { mayTie: true }).some(isSettled)
    const missing: Missing = !isMissingAtEnd ? 'stale' : isProved ? 'lost' : 'stale-or-lost'
    let sums: ReadonlySet<number> | null | undefined
    for (const read of checkedReads) {
      if (!budget.spend()) return null
      const isOutOfBounds = reportIfOutOfBounds(findings, { key: name, missing }, read, updates, formatTime)
      if (isOutOfBounds || isUnfinished || !final.has(read)) continue
      if (sums === undefined) sums = updates.sums(budget)
      if (sums !== null && !sums.has(valueRead(read)))
        findings.add('apart', () => unreachableSumFinding(name, read, updates, formatTime))
    }
  }
  const data = { acknowledged, reads: checked, outOfBounds: findings.count('low', 'high', 'apart') }
  if (checked === 0) return unknownResult(undecided('incomplete-history', 'counter.unread'))
  const ok = textFor('counter.ok', { acknowledged, reads: checked })
  return findings.toResult({ answer: 'ok', sentence: ok }, data)
}

function isCompletedRead({ f, outcome, outputKnown, output }: RecordedOperation): boolean {
  return f === 'read' && outcome === 'ok' && outputKnown && (output === null || typeof output === 'number')
}

function valueRead({ output }: RecordedOperation): number {
  return Number(output ?? 0)
}

/** Returns the amount that an operation adds; 0 for a read. */
function amountOf(operation: RecordedOperation): number {
  return changeOf(operation) ?? 0
}

/** Reports the read if it is out of bounds, and returns whether it was. */
function reportIfOutOfBounds(
  findings: FindingCollector<Kind>,
  { key, missing }: { key: string; missing: Missing },
  read: RecordedOperation,
  updates: CounterUpdates,
  formatTime: WorkloadInput['formatTime'],
): boolean {
  const found = valueRead(read)
  const { low, high } = updates.bounds(read)
  if (found >= low && found <= high) return false
  const kind = found < low ? 'low' : 'high'
  const values = {
    reader: read.process,
    key,
    found,
    low,
    high,
    off: found < low ? low - found : found - high,
  }
  function describe(): Finding {
    const observed = { ...values, time: formatTime(read.return) }
    if (kind === 'high') return findingOf('wrong-count', 'counter.extra', observed)
    if (updates.isSubsetSum(read) === false) return findingOf('wrong-count', 'counter.no-subset', observed)
    // A decrement that was applied twice looks like a missing increment.
    if (updates.mayFollowDecrement(read)) return findingOf('wrong-count', 'counter.below', observed)
    return findingOf(missingKinds[missing], `counter.${missing}`, { ...values, time: formatTime(read.call) })
  }
  findings.add(kind, () => ({
    ...describe(),
    operations: kind === 'low' ? [read, ...updates.proveTooLow(read)] : [read, ...updates.proveTooHigh(read)],
  }))
  return true
}

function unreachableSumFinding(
  key: string,
  read: RecordedOperation,
  updates: CounterUpdates,
  formatTime: WorkloadInput['formatTime'],
): CheckFinding {
  const uncertain = updates.uncertain
  const values = {
    reader: read.process,
    key,
    found: valueRead(read),
    time: formatTime(read.call),
    sum: updates.acknowledgedSum,
    count: uncertain.length,
  }
  return { kind: 'wrong-count', sentence: textFor('counter.apart', values), operations: [read, ...uncertain] }
}

/** One counter's definite and possible updates, with their sums at any time. */
class CounterUpdates {
  readonly acknowledgedSum: number
  readonly acknowledged: number
  /** The sum of the absolute values of all amounts. If it is a safe integer, so is every partial sum. */
  readonly sizes: number
  readonly #initial: number
  readonly #increments: UpdateList
  readonly #decrements: UpdateList

  constructor(operations: readonly RecordedOperation[], initial: number) {
    const changes = operations.filter((op) => op.outcome !== 'fail' && amountOf(op) !== 0)
    const acknowledgedChanges = changes.filter((op) => op.outcome === 'ok')
    this.acknowledged = acknowledgedChanges.length
    this.acknowledgedSum = acknowledgedChanges.reduce((sum, op) => sum + amountOf(op), initial)
    this.sizes = changes.reduce((sum, op) => sum + Math.abs(amountOf(op)), Math.abs(initial))
    this.#initial = initial
    this.#increments = new UpdateList(changes.filter((op) => amountOf(op) > 0))
    this.#decrements = new UpdateList(changes.filter((op) => amountOf(op) < 0))
  }

  /**
   * The bounds on a read. The lower one includes completed increments and invoked decrements, and the upper one the
   * reverse.
   */
  bounds({ call, return: end }: RecordedOperation): { low: number; high: number } {
    return {
      low: this.#initial + this.#increments.returnedBefore(call) + this.#decrements.calledBy(end),
      high: this.#initial + this.#decrements.returnedBefore(call) + this.#increments.calledBy(end),
    }
  }

  /**
   * Returns the fewest updates that prove a read too low: the largest increments before it, and all decrements that may
   * have preceded it.
   */
  proveTooLow(read: RecordedOperation): RecordedOperation[] {
    return counterexampleOf(
      read,
      this.#increments,
      this.#decrements,
      (floor) => valueRead(read) - this.#initial - floor,
    )
  }

  /** Returns the fewest updates that prove a read too high. */
  proveTooHigh(read: RecordedOperation): RecordedOperation[] {
    return counterexampleOf(
      read,
      this.#decrements,
      this.#increments,
      (floor) => floor + this.#initial - valueRead(read),
    )
  }

  mayFollowDecrement(read: RecordedOperation): boolean {
    return this.#decrements.calledBy(read.return) < 0
  }

  /** False if no subset of the updates invoked by the end of a read can give its value. */
  mayBePartialSum(read: RecordedOperation): boolean {
    const change = valueRead(read) - this.#initial
    const isInRange =
      change >= this.#decrements.calledBy(read.return) && change <= this.#increments.calledBy(read.return)
    return isInRange && this.isSubsetSum(read) !== false
  }

  /** Whether a subset of the updates invoked by the end of a read gives its value; null if there are too many. */
  isSubsetSum(read: RecordedOperation): boolean | null {
    const sums = new Set([this.#initial])
    let additions = 0
    for (const op of [...this.#increments.list, ...this.#decrements.list]) {
      if (op.call > read.return) continue
      if ((additions += sums.size) > additionsMax) return null
      for (const sum of Array.from(sums)) sums.add(sum + amountOf(op))
    }
    return sums.has(valueRead(read))
  }

  /** The updates of unknown outcome. */
  get uncertain(): RecordedOperation[] {
    return [...this.#increments.uncertain, ...this.#decrements.uncertain].sort((a, b) => a.index - b.index)
  }

  /** Returns every sum of the acknowledged updates and a subset of the uncertain ones; null if there are too many. */
  sums(budget: CheckBudget): ReadonlySet<number> | null {
    let sums = new Set([this.acknowledgedSum])
    for (const op of this.uncertain) {
      if (sums.size > sumsMax || !budget.spend(1 + Math.ceil(sums.size / 100))) return null
      sums = new Set([...sums].flatMap((sum) => [sum, sum + amountOf(op)]))
    }
    return sums
  }
}

/**
 * Returns a set of updates that rules out the read's value by itself: the `required` ones outweigh the `opposing` ones.
 */
function counterexampleOf(
  { call, return: end }: RecordedOperation,
  required: UpdateList,
  opposing: UpdateList,
  slackOf: (sumAgainst: number) => number,
): RecordedOperation[] {
  const opposed = opposing.list.filter((op) => op.call <= end)
  let slack = slackOf(opposed.reduce((sum, op) => sum + amountOf(op), 0))
  if (slack < 0) return opposed
  const returned = required.list.filter((op) => op.return < call)
  returned.sort((a, b) => Math.abs(amountOf(b)) - Math.abs(amountOf(a)))
  const last = returned.findIndex((op) => (slack -= Math.abs(amountOf(op))) < 0)
  return [...opposed, ...returned.slice(0, last + 1)]
}

/** The updates of one sign, with their prefix sums in call order and in return order. */
class UpdateList {
  readonly list: readonly RecordedOperation[]
  readonly #calls: PrefixSums
  readonly #returns: PrefixSums

  constructor(list: readonly RecordedOperation[]) {
    this.list = list
    this.#calls = prefixSumsBy(list, (op) => op.call)
    this.#returns = prefixSumsBy(
      list.filter((op) => op.outcome === 'ok'),
      (op) => op.return,
    )
  }

  get uncertain(): RecordedOperation[] {
    return this.list.filter((op) => op.outcome === 'info')
  }

  calledBy(time: number): number {
    return this.#calls.sums[countWhile(this.#calls.times, (position) => position <= time)]!
  }

  returnedBefore(time: number): number {
    return this.#returns.sums[countWhile(this.#returns.times, (position) => position < time)]!
  }
}

interface PrefixSums {
  readonly times: Float64Array
  /** `sums[n]` is the sum of the first n amounts. */
  readonly sums: Float64Array
}

function prefixSumsBy(
  list: readonly RecordedOperation[],
  timeOf: (op: RecordedOperation) => number,
): PrefixSums {
  const sorted = [...list].sort((a, b) => (timeOf(a) < timeOf(b) ? -1 : timeOf(a) > timeOf(b) ? 1 : 0))
  const sums = new Float64Array(sorted.length + 1)
  for (const [index, op] of sorted.entries()) sums[index + 1] = sums[index]! + amountOf(op)
  return { times: Float64Array.from(sorted, timeOf), sums }
}
