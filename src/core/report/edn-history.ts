/**
 * Writes any history as Jepsen's tools (Knossos, Elle) read it: one map per line, invocations and completions in order,
 * numeric processes, times in nanoseconds if there are times, and `[key value]` tuples if operations have keys.
 */
import { canonicalJson } from '../base/canonical-json.ts'
import type { RecordedHistory, RecordedOperation } from '../history/recorded-history.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { ednName, ednTransaction, ednTransfer, ednValue } from './edn-value.ts'

/** Why a history cannot be expressed in EDN, as the end of a sentence, or null. */
export function ednHistoryProblem({ order }: RecordedHistory): CatalogueText | null {
  return order === 'session' ? textFor('history.onlySessionOrder') : null
}

/**
 * Notes on the information that EDN loses, and on how other tools must read it. `isKeyed`: its values are `[key
 * value]` tuples.
 */
export function ednNotes({ operations, initial }: RecordedHistory, isKeyed: boolean): CatalogueText[] {
  const count = (type: string): number =>
    operations.filter((candidate) => candidate.outcome === 'ok' && typeOf(candidate) === type).length
  const [failedCasCount, unrecorded] = [count('fail'), count('info')]
  return [
    ...(isKeyed ? [independentKeysNote] : []),
    ...(failedCasCount > 0 ? [textFor('history.failedCasWrittenAsFail', { count: failedCasCount })] : []),
    ...(unrecorded > 0 ? [textFor('history.unrecordedWrittenAsInfo', { count: unrecorded })] : []),
    ...(initial === null
      ? []
      : [textFor('history.ednLacksInitialValue', { initial: canonicalJson(initial) })]),
  ]
}

export const independentKeysNote = textFor('history.independentKeysHint')

/** The lines, each with its line break. */
export function* ednHistory(history: RecordedHistory): Generator<string> {
  const { operations, clock, order, faults = [] } = history
  const processes = new ProcessNumbers(operations)
  const hasKeys = operations.some(({ key }) => key !== null)
  // If an operation starts at the instant that the previous one of its process ends, the event order alone would lose
  // their concurrency with others, so times are written too.
  const hasTimes = clock === 'us' || (order === 'realtime' && hasTies(operations))
  let [index, next] = [0, 0]
  function* faultsBefore(time: number): Generator<string> {
    for (; next < faults.length && faults[next]!.call < time; next++) {
      const { f, value, call } = faults[next]!
      const at = hasTimes ? `, :time ${Math.round(call * 1000)}` : ''
      yield `{:index ${index++}, :type :info, :process :nemesis, :f ${ednName(f)}, :value ${ednValue(value)}${at}}\n`
    }
  }
  for (const { operation, ends } of order === 'completions' ? completions(operations) : entries(operations)) {
    const type = ends ? typeOf(operation) : 'invoke'
    const value = valueText(operation, type === 'ok')
    const time = ends && Number.isFinite(operation.return) ? operation.return : operation.call
    yield* faultsBefore(time)
    const members = [
      `:index ${index++}`,
      `:type :${type}`,
      `:process ${processes.numberFor(operation.process, type)}`,
      `:f ${ednName(operation.f)}`,
      `:value ${hasKeys ? `[${ednValue(operation.key)} ${value}]` : value}`,
      ...(hasTimes ? [`:time ${Math.round(time * 1000)}`] : []),
      ...(operation.node === undefined ? [] : [`:node ${ednValue(operation.node)}`]),
      ...(operation.isFinal === true ? [':final? true'] : []),
    ]
    yield `{${members.join(', ')}}\n`
  }
  yield* faultsBefore(Infinity)
}

function hasTies(operations: readonly RecordedOperation[]): boolean {
  const returns = new Map<string, number>()
  return operations.some(({ process, call, return: end }) => {
    const isTied = returns.get(process) === call
    returns.set(process, end)
    return isTied
  })
}

interface Entry {
  readonly operation: RecordedOperation
  readonly ends: boolean
}

/** Yields only completions, for a history that recorded no invocations. */
function* completions(operations: readonly RecordedOperation[]): Generator<Entry> {
  for (const operation of operations) yield { operation, ends: true }
}

/**
 * Yields calls and returns in order of time. At the same instant calls come first, because operations that touch are
 * concurrent, but a process ends one operation before it begins the next. An operation with an unknown end has no
 * return entry.
 */
function* entries(operations: readonly RecordedOperation[]): Generator<Entry> {
  const ends = operations
    .filter((candidate) => Number.isFinite(candidate.return))
    .sort((a, b) => a.return - b.return || a.index - b.index)
  const open = new Map<string, RecordedOperation>()
  const ended = new Set<RecordedOperation>()
  let end = 0
  for (const operation of operations) {
    for (; end < ends.length && ends[end]!.return < operation.call; end++)
      if (!ended.delete(ends[end]!)) yield* close(ends[end]!, open)
    const before = open.get(operation.process)
    if (before !== undefined && Number.isFinite(before.return)) {
      yield* close(before, open)
      ended.add(before)
    }
    yield { operation, ends: false }
    open.set(operation.process, operation)
  }
  for (; end < ends.length; end++) if (!ended.delete(ends[end]!)) yield* close(ends[end]!, open)
}

function* close(operation: RecordedOperation, open: Map<string, RecordedOperation>): Generator<Entry> {
  open.delete(operation.process)
  yield { operation, ends: true }
}

/** Other formats record a cas that found another value as `ok` with the result false; Jepsen records it as `:fail`. */
function typeOf({ f, output, outcome, outputKnown }: RecordedOperation): 'ok' | 'fail' | 'info' {
  if (f === 'cas' && outcome === 'ok' && output === false) return 'fail'
  // EDN cannot express a success with an unrecorded result, so it becomes `info`.
  return outcome === 'ok' && !outputKnown && f !== 'write' ? 'info' : outcome
}

function valueText({ f, input, output }: RecordedOperation, isAnswer: boolean): string {
  if (f === 'txn') return ednTransaction(isAnswer && output !== null ? output : input)
  if (f === 'transfer' && (!isAnswer || output === null)) return ednTransfer(input)
  if (!isAnswer || f === 'cas' || f === 'write') return ednValue(input)
  return ednValue(f === 'read' || output !== null ? output : input)
}

/**
 * Assigns Jepsen process numbers. `p3` is process 3, and other names get the numbers above the largest such number. In
 * Jepsen a process never continues after an indeterminate operation, so a process that does continue gets a new number.
 */
class ProcessNumbers {
  readonly #numbers = new Map<string, number>()
  readonly #waiting = new Set<string>()
  #next = 0

  constructor(operations: readonly RecordedOperation[]) {
    for (const { process } of operations) {
      const number = /^p(0|[1-9]\d{0,14})$/.exec(process)?.[1]
      if (number === undefined) continue
      this.#numbers.set(process, Number(number))
      this.#next = Math.max(this.#next, Number(number) + 1)
    }
  }

  numberFor(process: string, type: 'invoke' | 'ok' | 'fail' | 'info'): number {
    const assigned = this.#numbers.get(process)
    const number =
      assigned === undefined || (type === 'invoke' && this.#waiting.has(process)) ? this.#next++ : assigned
    this.#numbers.set(process, number)
    if (type === 'invoke' || type === 'info') this.#waiting.add(process)
    else this.#waiting.delete(process)
    return number
  }
}
