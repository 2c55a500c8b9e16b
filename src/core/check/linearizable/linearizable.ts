import { canonicalJson } from '../../base/canonical-json.ts'
import { objectName } from '../../text/argument-types.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { RecordedHistory } from '../../history/recorded-history.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { LocateAnomalies } from '../anomaly-places.ts'
import type { CheckBudget } from '../check-budget.ts'
import { limitReached } from '../limit-messages.ts'
import { timeText } from '../time-text.ts'
import { validateHistory } from './validate-history.ts'
import type { Decision } from './decide/decision.ts'
import { findCounterexample, lastReturned } from './explain/key-counterexample.ts'
import { explain } from './explain/explain.ts'
import { linearizationPoints } from './linearization-points.ts'
import type { ExplainContext } from './explain/explain-context.ts'
import { decide, type SequentialObject } from './sequential-object.ts'
import { findStaleReads } from './register/stale-reads.ts'
import { checkTied, type OperationsByKey, type TiedInput } from './search/tied-history.ts'
import { operationsByKey, type TimedOperation } from './timed-operation.ts'
import { undecided } from '../../model/results/finding.ts'

export interface LinearizableOptions {
  /** `register`: every key is a register, initially null. `set`: a grow-only set, initially empty. */
  readonly object: 'register' | 'set' | SequentialObject
  readonly budget: CheckBudget
  /** Reports the number of keys checked so far, and the total. */
  readonly progress?: (done: number, total: number) => void
  /** The time unit used in messages. Defaults to microseconds. */
  readonly clock?: RecordedHistory['clock']
  /** By default a key's last reads count as final, as they do in a run. */
  readonly isFinalRead?: ExplainContext['isFinalRead']
  readonly locate?: LocateAnomalies
  /** False if it is known that no process calls at the time at which it returned. Finding that out by key is slower. */
  readonly mayHaveTies?: boolean
}

interface ViolatedKey {
  readonly key: string
  readonly operations: readonly TimedOperation[]
  readonly decision: Decision & { answer: 'illegal' }
}

/** The number of keys for which a counterexample is computed. The earliest is shown. */
const keysExplainedMax = 3

/**
 * Checks linearizability (Herlihy and Wing 1990): whether some order of all operations, each at an instant between its
 * call and its return, explains every result. Keys are checked separately, since a history is linearizable if each of
 * its objects is.
 */
export function checkLinearizable(
  history: readonly HistoryOperation[],
  options: LinearizableOptions,
): Verdict {
  const check = 'linearizable'
  const problem = validateHistory(history)
  if (problem !== null) return { check, ...problem, witness: noWitness }
  const object: SequentialObject =
    options.object === 'set'
      ? { kind: 'set', initial: [] }
      : options.object === 'register'
        ? { kind: 'register', initial: null }
        : options.object
  const verdict = checkObjects(object, operationsByKey(history), options)
  // The events prove the violation and date it, so those of the sources are left out.
  const { sources = [] } = (verdict.witness.data ?? {}) as { readonly sources?: readonly number[] }
  const chosen = new Set(verdict.witness.operations.filter((index) => !sources.includes(index)))
  const events = history.flatMap((item) =>
    chosen.has(item.index) ? item.events.filter((seq) => seq !== null) : [],
  )
  return { ...verdict, witness: { ...verdict.witness, events: events.sort((a, b) => a - b) } }
}

/**
 * Checks the linearizability of operations from any source, grouped by key and in call order. The witness lists no
 * trace events.
 */
export function checkObjects(
  object: SequentialObject,
  keys: ReadonlyMap<string, readonly TimedOperation[]>,
  {
    budget,
    progress,
    clock = 'us',
    isFinalRead = null,
    locate = () => [],
    mayHaveTies = true,
  }: Omit<LinearizableOptions, 'object'>,
): Verdict {
  const byTimes: TiedInput['checkByTimes'] = (timed, recorded, searchBudget) =>
    checkByTimes(object, timed, {
      budget: searchBudget,
      progress,
      wording: recorded && { formatTime: (time) => timeText(recorded(time), clock), isFinalRead, locate },
    })
  if (!mayHaveTies) return byTimes(keys, (time) => time, budget)
  const linearized = (order: readonly TimedOperation[]): Verdict => {
    const count = [...keys.values()].reduce((sum, keyOperations) => sum + keyOperations.length, 0)
    return okVerdict(count, keys.size, count > orderLengthMax ? null : order.map(({ index }) => index))
  }
  const formatTime = (time: number): string => timeText(time, clock)
  return (
    checkTied({ object, keys, budget, formatTime, checkByTimes: byTimes, okVerdictFor: linearized }) ??
    byTimes(keys, (time) => time, budget)
  )
}

interface TimedOptions {
  readonly budget: CheckBudget
  readonly progress: LinearizableOptions['progress']
  /** Null if violations need no explanation. A violation then yields the answer `unknown`. */
  readonly wording: Wording | null
}

interface Wording extends Pick<ExplainContext, 'formatTime' | 'isFinalRead'> {
  readonly locate: LocateAnomalies
}

/** Checks a history in which timestamps alone determine which operation precedes which. */
function checkByTimes(
  object: SequentialObject,
  keys: OperationsByKey,
  { budget, progress, wording }: TimedOptions,
): Verdict {
  const check = 'linearizable'
  const violatedKeys: ViolatedKey[] = []
  const orders: (readonly TimedOperation[] | undefined)[] = []
  const undecidedKeys: string[] = []
  let done = 0
  let count = 0
  for (const [key, operations] of keys) {
    const decision = decide(object, operations, budget)
    if (decision.answer !== 'ok' && wording === null)
      return {
        check,
        ...undecided('inconclusive', 'check.process-order.undecided'),
        witness: noWitness,
      }
    if (decision.answer === 'illegal') violatedKeys.push({ key, operations, decision })
    if (decision.answer === 'unknown') undecidedKeys.push(key)
    if (decision.answer === 'ok' && operations.length <= orderLengthMax) orders.push(decision.order)
    count += operations.length
    progress?.(++done, keys.size)
  }
  if (violatedKeys.length > 0) return illegalVerdict(object, violatedKeys, budget, wording!)
  if (undecidedKeys.length > 0) {
    const witness = { ...noWitness, data: { keysUndecided: undecidedKeys, steps: budget.steps } }
    return { check, ...limitReached(budget), witness }
  }
  return okVerdict(count, keys.size, count > orderLengthMax ? null : mergeOrders(orders))
}

function okVerdict(count: number, keys: number, order: readonly number[] | null): Verdict {
  const witness = { ...noWitness, data: { operations: count, keys }, ...(order === null ? {} : { order }) }
  return {
    check: 'linearizable',
    answer: 'ok',
    sentence: textFor('linearizable.ok', { count, keys }),
    witness,
  }
}

/**
 * The maximum length of an order in a verdict. A longer one is too large to read or store; the screen shows
 * linearization points up to this length.
 */
const orderLengthMax = 20_000

/** Merges the orders of all keys by linearization point. Returns null if some key has no order. */
function mergeOrders(orders: readonly (readonly TimedOperation[] | undefined)[]): number[] | null {
  const placed: { index: number; point: number }[] = []
  for (const order of orders) {
    if (order === undefined) return null
    const points = linearizationPoints(order)
    for (const [i, { index }] of order.entries()) placed.push({ index, point: points[i]! })
  }
  return placed.sort((a, b) => a.point - b.point).map(({ index }) => index)
}

/** Explains the key with the earliest violation, and lists all violated keys. */
function illegalVerdict(
  object: SequentialObject,
  violatedKeys: readonly ViolatedKey[],
  budget: CheckBudget,
  { locate, ...wording }: Wording,
): Verdict {
  const estimatedTimeOf = ({ decision: { core, blocked } }: ViolatedKey): number =>
    core === null ? (blocked?.return ?? Infinity) : lastReturned(core).return
  const explained = violatedKeys
    .toSorted((a, b) => estimatedTimeOf(a) - estimatedTimeOf(b))
    .slice(0, keysExplainedMax)
    .map((item) => ({
      ...item,
      counterexample: findCounterexample(object, item.operations, item.decision, budget),
    }))
  const violationTimeOf = ({ counterexample }: (typeof explained)[0]): number =>
    (counterexample.blocked ?? lastReturned(counterexample.operations)).return
  const { key, operations, counterexample } = explained.reduce((a, b) =>
    violationTimeOf(b) < violationTimeOf(a) ? b : a,
  )
  const context: ExplainContext = {
    key: key === '' ? defaultObjectName(object) : objectName(key),
    operations,
    ...wording,
  }
  const keysRefuted = violatedKeys.map((item) => item.key)
  const { headline, reasons, ...cited } = explain(object, context, counterexample)
  const [indexes, core] = [indexesOf(cited.operations), indexesOf(counterexample.operations)]
  const staleReads = (): readonly TimedOperation[] =>
    object.kind === 'register'
      ? violatedKeys.flatMap((item) => findStaleReads(item.operations, canonicalJson(object.initial)))
      : []
  const { blocked, order, isMinimal } = counterexample
  return {
    check: 'linearizable',
    answer: 'illegal',
    ...headline,
    witness: {
      events: [],
      operations: indexes,
      reasons: [...reasons, ...describeViolatedKeys(keysRefuted), ...locate('reads', staleReads)],
      data: {
        key,
        keysRefuted,
        isMinimal,
        // The shrunk set, which `isMinimal` refers to.
        ...(core.join() === indexes.join() ? {} : { core }),
        ...(cited.sources.length === 0 ? {} : { sources: indexesOf(cited.sources) }),
      },
      ...(order === null ? {} : { order: order.map((item) => item.index) }),
      ...(blocked === null ? {} : { blocked: blocked.index }),
    },
  }
}

function indexesOf(operations: readonly TimedOperation[]): number[] {
  return operations.map(({ index }) => index).sort((a, b) => a - b)
}

/** The object's name in a history with only one object. */
function defaultObjectName({ kind }: SequentialObject): string {
  return kind === 'mutex' || kind === 'fenced-lock' ? 'workload.the-lock' : 'linearizable.the-object'
}

function describeViolatedKeys(keys: readonly string[]): CatalogueText[] {
  if (keys.length < 2) return []
  return [
    textFor('linearizable.keys', { count: keys.length, keys: keys.slice(0, keysReportedMax).join(', ') }),
  ]
}

const keysReportedMax = 20
