/**
 * The test that a reading of a log must pass. In a true reading, nearly every read returns a value that was written to
 * its key, and durations fit the gaps between a client's calls. Which write a read returned plays no part, so a stale
 * read is explained as well as a fresh one.
 */
import { canonicalJson } from '../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../core/base/json.ts'
import { standardNames } from './mapping/standard-names.ts'
import type { OperationDraft } from './operations/operation-draft.ts'
import type { RecordedOperation } from '../../../../core/history/recorded-history.ts'

export interface ExplainedRead<T> {
  readonly operation: T
  /** The first operation that wrote the value, whatever its outcome. */
  readonly write: T
}

export interface UnwrittenRead<T> {
  readonly operation: T
  readonly value: Json
  /** A write to the same key that was acknowledged before the read. Without one, the value may be the initial value. */
  readonly write: T | null
}

export interface Explanation<T = RecordedOperation> {
  readonly explained: readonly ExplainedRead<T>[]
  /** The reads of a value that nobody wrote to their key. */
  readonly unwritten: readonly UnwrittenRead<T>[]
  /** The reads that returned nothing. */
  readonly empty: readonly UnwrittenRead<T>[]
  /** The explained reads that follow a call of their write. One whose value n writes wrote counts 1/n. */
  readonly weight: number
}

/** Another reading of the same operations. */
export interface View<T> {
  readonly key?: (operation: T) => Json
  readonly result?: (operation: T) => Json
}

/** Fewer observations than this can be a coincidence, or the very fault that the log was recorded to find. */
export const evidenceMin = 3
/** The meaning of a column shows in this many operations. */
export const sampleSize = 2000

const writeNames = new Set(['write', 'get-and-set', 'enqueue', 'push'])
/** The updates after which a read returns a collection. */
const additionNames = new Set(['append', 'add'])
const readNames = new Set(['read', 'get-and-set', 'dequeue', 'pop'])

interface Writes<T> {
  readonly byValue: Map<string, { readonly first: T; count: number }>
  /** The lengths of the texts that were added; empty for a register. */
  readonly addedLengths: Set<number>
  firstAcknowledged: T | null
}

/** Values are compared as text, because the cells of unused columns have no type. O(operations). */
export function explain<T extends RecordedOperation>(
  operations: readonly T[],
  view: View<T> = {},
): Explanation<T> {
  const names = standardNames(operations)
  const objects = new Map<string, Writes<T>>()
  const reads: [operation: T, key: string, value: Json][] = []
  const addWrite = (operation: T, key: string, value: Json, name: string): void => {
    const writes = objects.getOrInsertComputed(key, () => ({
      byValue: new Map(),
      addedLengths: new Set(),
      firstAcknowledged: null,
    }))
    const text = textOf(value)
    const known = writes.byValue.get(text)
    if (known === undefined) writes.byValue.set(text, { first: operation, count: 1 })
    else known.count++
    if (additionNames.has(name)) writes.addedLengths.add(text.length)
    if (operation.outcome === 'ok' && operation.return < (writes.firstAcknowledged?.return ?? Infinity))
      writes.firstAcknowledged = operation
  }
  for (const operation of operations) {
    const { f, input, output, outputKnown } = operation
    const [name, key] = [names.get(f)!, textOf(view.key?.(operation) ?? operation.key)]
    if (writeNames.has(name) || additionNames.has(name)) addWrite(operation, key, input, name)
    else if (name === 'cas' && Array.isArray(input)) addWrite(operation, key, input.at(-1) as Json, name)
    else if (name === 'txn')
      for (const [verb, item = null, value = null] of stepsOf(output ?? input))
        if (!isReadStep(verb)) addWrite(operation, textOf(item), value, textOf(verb ?? null))
        else if (outputKnown) reads.push([operation, textOf(item), value])
    if (readNames.has(name) && outputKnown)
      reads.push([operation, key, view.result === undefined ? output : view.result(operation)])
  }
  const explained: ExplainedRead<T>[] = []
  const [unwritten, empty]: [UnwrittenRead<T>[], UnwrittenRead<T>[]] = [[], []]
  let weight = 0
  const isCounter = [...names.values()].some((name) => /^(?:add|increment|decrement)$/.test(name))
  for (const [operation, key, value] of objects.size === 0 ? [] : reads) {
    if (isCounter && typeof value === 'number') continue
    const writes = objects.get(key)
    const source = value === null || writes === undefined ? undefined : sourceOf(value, writes)
    if (source === undefined) {
      const first = writes?.firstAcknowledged ?? null
      const list = value === null || textOf(value) === '[]' ? empty : unwritten
      list.push({ operation, value, write: first !== null && first.return < operation.call ? first : null })
      continue
    }
    explained.push({ operation, write: source.first })
    if (source.first.call <= operation.return) weight += 1 / source.count
  }
  return { explained, unwritten, empty, weight }
}

/** The reads that count against a reading: those of unwritten values or, if no read found a value, all late ones. */
export function counterevidence<T extends RecordedOperation>(all: Explanation<T>): UnwrittenRead<T>[] {
  const { explained, unwritten, empty } = all
  const late = (reads: readonly UnwrittenRead<T>[]) => reads.filter(({ write }) => write !== null)
  // Keys that held different values at the start may return them later too.
  const entry = ({ operation, value }: UnwrittenRead<T>): string => textOf([operation.key, value])
  const isConstant = unwritten.every(({ value }) => value === unwritten[0]!.value)
  const initial = new Set(unwritten.filter(({ write }) => write === null && !isConstant).map(entry))
  const foreign = late(unwritten).filter((read) => !initial.has(entry(read)))
  if (explained.length > 0)
    return foreign.length >= evidenceMin && foreign.length > explained.length / 9 ? foreign : []
  return foreign.length > 0 ? foreign : late(empty).length >= evidenceMin ? late(empty) : []
}

/** If a client is busy for this part of its time, a unit that leaves it idle almost always is wrong. */
export const fillMin = 0.1

/** Whether the next larger unit would fit the gaps too, but for rounding, so that nothing shows this one. */
export function isUnitTooSmall(fill: number | null): boolean {
  return fill !== null && fill > 0 && fill < 1e-3
}

export interface Timing {
  /** The number of operations that return after their process's next call. */
  readonly overlaps: number
  /** The median part of the time between two calls of a process that the first one takes; null for few calls. */
  readonly fill: number | null
}

type Timed = RecordedOperation & Pick<OperationDraft, 'asWritten'>

/** With `isEarlier`, every operation is taken to end where it begins now. `scale` multiplies the durations. */
export function timing(operations: readonly Timed[], isEarlier = false, scale = 1): Timing {
  const previous = new Map<string, Timed>()
  const intervalOf = (op: Timed) => op.asWritten ?? op
  const fills: number[] = []
  for (const operation of operations) {
    const last = previous.get(operation.process)
    previous.set(operation.process, operation)
    if (last === undefined) continue
    const measured = isEarlier ? operation : last
    const { call, return: end } = intervalOf(measured)
    const gap = intervalOf(operation).call - intervalOf(last).call
    if (measured.return !== Infinity && end > call) fills.push((scale * (end - call)) / gap)
  }
  fills.sort((a, b) => a - b)
  return {
    overlaps: fills.filter((fill) => fill > 1 + 1e-9 || fill < 0).length,
    fill: fills.length < evidenceMin ? null : fills[fills.length >> 1]!,
  }
}

/** The steps `[verb, key, value]` of a transaction. */
export function stepsOf(txn: Json): readonly (readonly Json[])[] {
  return Array.isArray(txn) ? (txn as readonly Json[]).filter((step) => Array.isArray(step)) : []
}

export function isReadStep(verb: Json | undefined): boolean {
  return verb === 'r' || verb === 'read' || verb === 'poll'
}

/** A collection is explained by the addition of its last element. */
function sourceOf<T>(value: Json, { byValue, addedLengths }: Writes<T>) {
  const text = textOf(value)
  if (addedLengths.size === 0 || byValue.has(text)) return byValue.get(text)
  if (Array.isArray(value)) return byValue.get(textOf((value as readonly Json[]).at(-1) ?? null))
  return [...addedLengths].map((length) => byValue.get(text.slice(-length))).find(Boolean)
}

function textOf(value: Json): string {
  return typeof value === 'object' ? canonicalJson(value) : String(value)
}
