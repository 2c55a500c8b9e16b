import { aborted, committed, unknownVersion, type Transactions } from './transaction.ts'

/** Sentinels for a version with no writer, and for one with several. */
export const noWriter = -1
export const multipleWriters = -2

/** The writer of each version, and the transactions that count as committed. */
export interface TransactionWriters {
  /** Per version: its transaction, `noWriter` or `multipleWriters`. */
  readonly writerOf: Int32Array
  /** Per version, 1 if its writer overwrote it before ending. */
  readonly isIntermediate: Uint8Array
  /**
   * Per transaction, 1 if it counts as committed. That includes acknowledged transactions, and indeterminate
   * transactions whose write a committed transaction read.
   */
  readonly isCommitted: Uint8Array
  /** The first version that was written more than once, with two of its writers; null if there is none. */
  readonly repeated: { readonly version: number; readonly transactionIds: readonly [number, number] } | null
}

/** Finds the writer of each version. `seen` flags the versions that some committed transaction read. O(steps). */
export function writersOf(transactions: Transactions, seen: Uint8Array): TransactionWriters {
  const { count, status, first, isWrite, version, key } = transactions
  const versions = transactions.versionKey.length
  const writerOf = new Int32Array(versions).fill(noWriter)
  const isIntermediate = new Uint8Array(versions)
  const isCommitted = new Uint8Array(count)
  const last = new Int32Array(transactions.keys.length).fill(-1)
  const lastOwner = new Int32Array(transactions.keys.length).fill(-1)
  let repeated: TransactionWriters['repeated'] = null
  for (let t = 0; t < count; t++) {
    isCommitted[t] = status[t] === committed ? 1 : 0
    for (let s = first[t]!; s < first[t + 1]!; s++) {
      if (isWrite[s] === 0) continue
      const k = key[s]!
      const v = version[s]!
      if (lastOwner[k] === t) isIntermediate[last[k]!] = 1
      last[k] = v
      lastOwner[k] = t
      // The initial value is indistinguishable from a written version that equals it.
      if (writerOf[v] === noWriter && v !== 0) writerOf[v] = t
      else {
        if (repeated === null) repeated = { version: v, transactionIds: [v === 0 ? t : writerOf[v]!, t] }
        writerOf[v] = multipleWriters
      }
      if (status[t] !== aborted && seen[v] === 1 && writerOf[v] === t) isCommitted[t] = 1
    }
  }
  return { writerOf, isIntermediate, isCommitted, repeated }
}

/** Flags the register versions that a committed transaction read. */
export function seenVersions({ status, owner, isWrite, version, versionKey }: Transactions): Uint8Array {
  const seen = new Uint8Array(versionKey.length)
  for (let s = 0; s < owner.length; s++) {
    const v = version[s]!
    if (isWrite[s] === 0 && v !== unknownVersion && status[owner[s]!] === committed) seen[v] = 1
  }
  return seen
}

/** Returns the transactions that wrote what these steps read from registers. A list has too many writers to cite. */
export function registerWriters(
  { isList, version }: Transactions,
  { writerOf }: TransactionWriters,
  steps: readonly number[],
): number[] {
  return isList ? [] : steps.map((s) => writerOf[version[s]!] ?? noWriter).filter((t) => t >= 0)
}
