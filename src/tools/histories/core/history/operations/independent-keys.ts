import { isJsonObject, type Json } from '../../../../../core/base/json.ts'
import { parseError } from '../history-problem.ts'
import type { ReadingNotes } from '../reading-notes.ts'
import type { OperationDraft } from './operation-draft.ts'

export type Keyed = 'yes' | 'no' | 'auto'

type Tuple = readonly [Json, Json]

/**
 * Extracts the keys of jepsen.independent from the values: `[key value]` is split into both. With `auto`, a history is
 * keyed if every input, including those of reads, is a pair that starts with a number, a string or a boolean, every
 * read returns a pair with the same key, and some operation is neither a cas nor a transaction (whose values may be
 * pairs without keys). With `yes`, an input that is not a pair throws a HistoryParseError. An output that is not a pair
 * is left unchanged.
 */
export function unwrapKeys(operations: readonly OperationDraft[], keyed: Keyed): void {
  // Some clients log a cas as `[key from to]`.
  for (const op of keyed === 'no' ? [] : operations)
    if (op.f === 'cas' && op.key === null && Array.isArray(op.input) && op.input.length === 3)
      op.input = [op.input[0] as Json, op.input.slice(1) as Json[]]
  if (keyed === 'no' || (keyed === 'auto' && !hasKeys(operations))) return
  for (const operation of operations) {
    const { input, output, outputKnown, f, line } = operation
    if (!isPair(input))
      throw parseError({ line, column: 1 }, 'history.found.valueNotPair', 'history.expected.keyValuePairs', {
        f,
      })
    operation.key = input[0]
    operation.input = input[1]
    if (outputKnown && isPair(output)) operation.output = f === 'cas' ? true : output[1]
  }
}

/** The key and the value of `{"x": 1}`; null for anything else. */
export function entryOf(value: Json): Tuple | null {
  if (!isJsonObject(value)) return null
  const entries = Object.entries(value)
  return entries.length === 1 ? entries[0]! : null
}

/** Extracts the keys from values such as `{"x": 1}`. A read's input may be the key alone. */
export function unwrapEntries(operations: readonly OperationDraft[]): void {
  for (const op of operations) {
    const [inputEntry, outputEntry] = [entryOf(op.input), entryOf(op.output)]
    op.key = inputEntry?.[0] ?? outputEntry?.[0] ?? op.input
    op.input = inputEntry?.[1] ?? null
    op.output = outputEntry === null ? op.output : outputEntry[1]
    // The key of this read is unknown, so its result cannot be used.
    if (op.key === null) op.outputKnown = false
  }
}

/** The checkers name an object by the text of its key, so `1` and `"1"` are one object. */
export function noteMergedKeys(operations: readonly OperationDraft[], notes: ReadingNotes): void {
  if (operations.every(({ key }) => typeof key === 'string' || key === null)) return
  const keys = new Set<Json>()
  for (const { key } of operations) if (typeof key !== 'object') keys.add(key)
  const merged = [...keys].find((key) => typeof key !== 'string' && keys.has(JSON.stringify(key)))
  if (merged === undefined) return
  const text = JSON.stringify(merged)
  notes.add('history.keysMerged', { first: text, second: text })
}

function hasKeys(operations: readonly OperationDraft[]): boolean {
  let isCertain = false
  for (const { f, key, input, output, outputKnown } of operations) {
    if (key !== null || !isPair(input) || !isKey(input[0])) return false
    // A key-value tuple is completed with a tuple. Other pairs may be elements of a set, for example.
    const hasReadResult = outputKnown && output !== null && input[1] === null
    if (hasReadResult && !(isPair(output) && output[0] === input[0])) return false
    if (f !== 'cas' && f !== 'txn') isCertain = true
  }
  return isCertain
}

function isPair(value: Json): value is Tuple {
  return Array.isArray(value) && value.length === 2
}

function isKey(value: Json): boolean {
  return value !== null && typeof value !== 'object'
}
