import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../history/recorded-history.ts'

/** One step of a transaction: `r` reads (its value is the result), `w` writes, `append` adds to the end of a list. */
export type TransactionStep = readonly [f: 'r' | 'w' | 'append', key: Json, value: Json]

/** A transaction's `status`: committed, indeterminate, or definitely aborted. */
export const committed = 0
export const uncertain = 1
export const aborted = 2

/** The version read before any write. Every key has its own initial version, and they share this number. */
export const initialVersion = 0
/** The version of a read whose result was not recorded. */
export const unknownVersion = -1

/**
 * The transactions of a history in columnar form, with processes, keys and values interned as numbers.
 *
 * A *version* is one value of one key, numbered from 1 across all keys. An append-only list is identified by its last
 * element, so both kinds of history look the same: a write creates a version, and a read observes one.
 */
export interface Transactions {
  /** True if the keys hold append-only lists, false if they are registers. */
  readonly isList: boolean
  /** The number of transactions. Transaction t is operation t of the history. */
  readonly count: number
  /** Per transaction: `committed`, `uncertain` or `aborted`. */
  readonly status: Uint8Array
  /** Per transaction, the index of its process in `processes`. */
  readonly process: Int32Array
  readonly call: Float64Array
  /** Infinity unless the transaction is known to have committed. */
  readonly return: Float64Array
  /** The steps of transaction t are `first[t]` to `first[t + 1] - 1`. */
  readonly first: Int32Array

  /** Per step, the transaction that it belongs to. */
  readonly owner: Int32Array
  /** Per step, 1 for a write or an append and 0 for a read. */
  readonly isWrite: Uint8Array
  /** Per step, the index of its key in `keys`. */
  readonly key: Int32Array
  /** Per step, the version that it creates or observes: a number from 1, `initialVersion` or `unknownVersion`. */
  readonly version: Int32Array
  /** The recorded value, element, or whole list that was read. */
  readonly value: readonly Json[]

  readonly processes: readonly string[]
  readonly keys: readonly Json[]
  /** Per version (index 0 is unused): its key, and its value or last element. */
  readonly versionKey: readonly number[]
  readonly versionValue: readonly Json[]
  /** Returns the version of a key's value, or `unknownVersion` if no step creates or observes it. */
  versionOf(key: number, value: Json): number
}

/** Builds the columns of a history whose operations all pass `validateTransaction`. O(steps). */
export function transactionsOf(history: RecordedHistory, kind: 'list' | 'register'): Transactions {
  const count = history.operations.length
  const steps = history.operations.map(stepsOf)
  const first = new Int32Array(count + 1)
  for (let t = 0; t < count; t++) first[t + 1] = first[t]! + steps[t]!.length
  const columns = createStepColumns(first[count]!)
  const status = new Uint8Array(count)
  const process = new Int32Array(count)
  const call = new Float64Array(count)
  const end = new Float64Array(count)
  const processes = new IdTable<string>()
  const interner = new VersionInterner(kind === 'list' ? undefined : history.initial)
  for (let t = 0; t < count; t++) {
    const op = history.operations[t]!
    status[t] = op.outcome === 'ok' ? committed : op.outcome === 'info' ? uncertain : aborted
    process[t] = processes.id(op.process)
    call[t] = op.call
    end[t] = op.outcome === 'ok' ? op.return : Infinity
    const isKnown = op.outcome === 'ok' && op.outputKnown
    let s = first[t]!
    for (const [f, name, value] of steps[t]!) {
      const key = interner.key(name)
      columns.owner[s] = t
      columns.isWrite[s] = f === 'r' ? 0 : 1
      columns.key[s] = key
      columns.value[s] = value
      columns.version[s] =
        f === 'r' && !isKnown
          ? unknownVersion
          : interner.version(key, kind === 'list' ? lastElement(f, value) : value)
      s++
    }
  }
  return {
    isList: kind === 'list',
    ...{ count, status, process, call, return: end, first, ...columns },
    processes: processes.values,
    keys: interner.keys,
    versionKey: interner.versionKey,
    versionValue: interner.versionValue,
    versionOf: (key, value) => interner.find(key, value),
  }
}

/** Returns the steps of a transaction from its reply, or from its request if the reply is unknown. */
export function stepsOf({
  outcome,
  outputKnown,
  input,
  output,
}: RecordedOperation): readonly TransactionStep[] {
  return (
    outcome === 'ok' && outputKnown && Array.isArray(output) ? output : input
  ) as readonly TransactionStep[]
}

/**
 * Returns null if the operation is a transaction of this kind, else a description of the expected form, worded as the
 * end of a sentence.
 */
export function validateTransaction(
  kind: 'list' | 'register',
  { f, input, output, outcome, outputKnown }: RecordedOperation,
): string | null {
  if (f !== 'txn') return 'txn was expected'
  const write = kind === 'list' ? 'append' : 'w'
  const hasOutput = outcome === 'ok' && outputKnown && output !== null
  for (const steps of hasOutput ? [input, output] : [input]) {
    if (!Array.isArray(steps)) return `a list of ["r" or "${write}", key, value] was expected`
    for (const step of steps as readonly Json[]) {
      if (!Array.isArray(step) || step.length !== 3) return `a step is ["r" or "${write}", key, value]`
      const [name, , value] = step as readonly Json[]
      if (name !== 'r' && name !== write) return `a step is r or ${write}`
      if (kind === 'list' && name === 'r' && value !== null && !Array.isArray(value))
        return 'a read sees a list or null'
    }
  }
  return null
}

/** A list is identified by its last element. The initial version, a missing or empty list, has none. */
function lastElement(f: TransactionStep[0], value: Json): Json | undefined {
  if (f !== 'r') return value
  return Array.isArray(value) ? (value.at(-1) as Json | undefined) : undefined
}

function createStepColumns(steps: number) {
  return {
    owner: new Int32Array(steps),
    isWrite: new Uint8Array(steps),
    key: new Int32Array(steps),
    version: new Int32Array(steps),
    value: Array.from<Json>({ length: steps }).fill(null),
  }
}

/** Interns values as consecutive integers from 0. */
class IdTable<T> {
  readonly values: T[] = []
  readonly #ids = new Map<T, number>()

  id(value: T): number {
    let id = this.#ids.get(value)
    if (id === undefined) {
      id = this.values.length
      this.#ids.set(value, id)
      this.values.push(value)
    }
    return id
  }
}

/** Interns keys, and the values of each key as versions. */
class VersionInterner {
  readonly keys: Json[] = []
  readonly versionKey: number[] = [-1]
  readonly versionValue: Json[] = [null]
  readonly #keyIds = new Map<Json, number>()
  readonly #versionIds: Map<Json, number>[] = []
  readonly #initial: readonly (readonly [Json, number])[]

  /** Lists have no `initial`, because any value may be an element. */
  constructor(initial: Json | undefined) {
    this.#initial =
      initial === undefined ? [] : [[Array.isArray(initial) ? null : toComparable(initial), initialVersion]]
  }

  key(value: Json): number {
    const comparableKey = toComparable(value)
    let id = this.#keyIds.get(comparableKey)
    if (id === undefined) {
      id = this.keys.length
      this.#keyIds.set(comparableKey, id)
      this.keys.push(value)
      this.#versionIds.push(new Map(this.#initial))
    }
    return id
  }

  find(key: number, value: Json): number {
    return this.#versionIds[key]!.get(toComparable(value)) ?? unknownVersion
  }

  version(key: number, value: Json | undefined): number {
    if (value === undefined) return initialVersion
    const ids = this.#versionIds[key]!
    const comparableValue = toComparable(value)
    let id = ids.get(comparableValue)
    if (id === undefined) {
      id = this.versionKey.length
      ids.set(comparableValue, id)
      this.versionKey.push(key)
      this.versionValue.push(value)
    }
    return id
  }
}

/** Whether two recorded values are equal. */
export function isSameValue(a: Json, b: Json): boolean {
  return a === b || (typeof a === 'object' && toComparable(a) === toComparable(b))
}

/**
 * Returns a primitive that is equal for equal values. The prefix keeps the text of a structured value apart from a
 * string that looks like it.
 */
function toComparable(value: Json): Json {
  return value !== null && typeof value === 'object' ? `\u0000${canonicalJson(value)}` : value
}
