import { textFor } from '../../text/catalogue-text.ts'
import type { AnomalySearch } from './dirty-reads.ts'
import type { ListOrder } from './list-order.ts'
import { aborted, committed, initialVersion, unknownVersion } from './transaction.ts'
import { multipleWriters, registerWriters } from './writers.ts'

/**
 * Finds versions that two committed transactions both read and then overwrote (Adya 1999, section 4.3.1; found without
 * a version order, as in Kingsbury and Alvaro 2020). O(steps).
 */
export function findLostUpdates({ transactions, writers, describer, collector }: AnomalySearch): void {
  const { count, status, first, isWrite, key, version } = transactions
  /**
   * Per version, the first transaction that read and overwrote it. The initial versions of the keys follow the other
   * versions.
   */
  const updater = new Int32Array(transactions.versionKey.length + transactions.keys.length).fill(-1)
  const touched = new Int32Array(transactions.keys.length).fill(-1)
  const readStep = new Int32Array(transactions.keys.length).fill(-1)
  for (let t = 0; t < count; t++) {
    if (status[t] !== committed) continue
    for (let s = first[t]!; s < first[t + 1]!; s++) {
      const k = key[s]!
      if (touched[k] !== t) {
        touched[k] = t
        readStep[k] = isWrite[s] === 1 || version[s] === unknownVersion ? -1 : s
        continue
      }
      const r = readStep[k]!
      if (isWrite[s] === 0 || r === -1) continue
      readStep[k] = -1
      const v = version[r]!
      const slot = v === initialVersion ? transactions.versionKey.length + k : v
      const other = updater[slot]!
      if (other === -1) updater[slot] = t
      else if (writers.writerOf[v] !== multipleWriters)
        collector.addWithSize('lost-update', 2, () => ({
          sentence: textFor('transactions.lost-update', {
            transaction: describer.transaction(other),
            other: describer.transaction(t),
            key: describer.key(k),
            seen: describer.step(r),
          }),
          transactions: [other, t],
          sources: registerWriters(transactions, writers, [r]),
        }))
    }
  }
}

/** Finds committed elements of a list that follow an aborted one (Kingsbury and Alvaro 2020, section 4.1.5). */
export function findDirtyUpdates(
  { transactions, writers, describer, collector }: AnomalySearch,
  order: ListOrder,
): void {
  for (const [k, versions] of order.versions.entries()) {
    let abortedVersion = -1
    for (const v of versions) {
      const writer = writers.writerOf[v]!
      if (writer < 0 || (abortedVersion === -1 && transactions.status[writer] !== aborted)) continue
      if (transactions.status[writer] === aborted) abortedVersion = v
      else if (transactions.status[writer] === committed) {
        const before = abortedVersion
        abortedVersion = -1
        collector.addWithSize('dirty-update', 2, () => ({
          sentence: textFor('transactions.dirty-update', {
            transaction: describer.transaction(writer),
            value: describer.version(v),
            key: describer.key(k),
            other: describer.transaction(writers.writerOf[before]!),
            before: describer.version(before),
          }),
          transactions: [writers.writerOf[before]!, writer],
        }))
      }
    }
  }
}
