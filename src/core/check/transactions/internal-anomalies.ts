import type { Json } from '../../base/json.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Anomaly } from './anomaly.ts'
import type { AnomalyCollector, AnomalyExample } from './anomaly-collector.ts'
import type { AnomalySearch } from './dirty-reads.ts'
import { listOf } from './list-order.ts'
import type { TransactionDescriber } from './transaction-describer.ts'
import { committed, isSameValue, unknownVersion, type Transactions } from './transaction.ts'
import { registerWriters, type TransactionWriters } from './writers.ts'

/** A transaction's earlier steps on one key. */
interface OwnSteps {
  /** Its last read; -1 if there is none, or if it has overwritten the register since. */
  read: number
  /** Its appends, or its last write to a register. */
  writes: number[]
  /** The elements that it has appended since that read. */
  added: Json[]
}

type Inconsistency = Extract<Anomaly, 'missed-own-write' | 'non-repeatable-read' | 'internal'>

/**
 * Finds internally inconsistent transactions: a read that differs from the transaction's own earlier read or write
 * of the key (axiom INT of Cerone, Bernardi and Gotsman 2015), or that sees its own later write. O(elements read by
 * transactions that touch a key twice).
 */
export function findInternalAnomalies(search: AnomalySearch): void {
  const { transactions, writers, describer, collector } = search
  const { count, status, first, key } = transactions
  const touched = new Int32Array(transactions.keys.length).fill(-1)
  for (let t = 0; t < count; t++) {
    if (status[t] !== committed) continue
    let isRepeated = false
    for (let s = first[t]!; s < first[t + 1]!; s++) {
      if (touched[key[s]!] === t) isRepeated = true
      touched[key[s]!] = t
    }
    if (!isRepeated) continue
    findInconsistentReads(search, t)
    findFutureRead(transactions, writers, t, describer, collector)
  }
}

/** Reports each kind at most once. The first inconsistent read of any kind also counts as `internal`. */
function findInconsistentReads(search: AnomalySearch, t: number): void {
  const { transactions: txns, collector } = search
  const byKey = new Map<number, OwnSteps>()
  let reported: Inconsistency[] = []
  for (let s = txns.first[t]!; s < txns.first[t + 1]!; s++) {
    const k = txns.key[s]!
    const own = byKey.getOrInsertComputed(k, () => ({ read: -1, writes: [], added: [] }))
    if (txns.isWrite[s] === 1 && !txns.isList) {
      own.read = -1
      own.writes = [s]
    } else if (txns.isWrite[s] === 1) {
      own.writes.push(s)
      own.added.push(txns.value[s]!)
    } else if (txns.version[s] !== unknownVersion) {
      const found = findInconsistency(search, s, own)
      if (found !== null) {
        const [kind, describe] = found
        const kinds = [...new Set<Inconsistency>([kind, 'internal'])].filter(
          (item) => !reported.includes(item),
        )
        for (const item of kinds) collector.addWithSize(item, 1, describe)
        reported = [...reported, ...kinds]
      }
      own.read = s
      own.added = []
    }
  }
}

function findInconsistency(
  { transactions: txns, writers, describer }: AnomalySearch,
  s: number,
  { read, writes, added }: OwnSteps,
): [Inconsistency, () => AnomalyExample] | null {
  const seen = txns.value[s]!
  const list = txns.isList ? listOf(seen) : []
  const start = list.length - added.length
  const endsWithAdded = start >= 0 && isSameList(list.slice(start), added)
  const isRepeated =
    read === -1 ||
    (txns.isList
      ? isSameList(list.slice(0, start), listOf(txns.value[read]!))
      : isSameValue(seen, txns.value[read]!))
  const isWritten = (write: number): boolean =>
    (txns.isList ? list : [seen]).some((value) => isSameValue(value, txns.value[write]!))
  // A list that is as expected has the transaction's appends, so it need not be searched for them.
  const missed =
    txns.isList && endsWithAdded && isRepeated ? undefined : writes.find((write) => !isWritten(write))
  if (missed === undefined && endsWithAdded && (isRepeated || (!txns.isList && writes.length > 0)))
    return null
  const t = txns.owner[s]!
  const example = (key: string, values: () => { readonly [name: string]: string }) => (): AnomalyExample => ({
    sentence: textFor(key, {
      transaction: describer.transaction(t),
      key: describer.key(txns.key[s]!),
      seen: describer.step(s),
      ...values(),
    }),
    transactions: [t],
    sources: registerWriters(txns, writers, read === -1 ? [s] : [read, s]),
  })
  if (missed !== undefined) {
    const values = () => ({ f: txns.isList ? 'append' : 'write', value: describer.step(missed) })
    return ['missed-own-write', example('transactions.missed-own-write', values)]
  }
  if (endsWithAdded)
    return [
      'non-repeatable-read',
      example('transactions.non-repeatable-read', () => ({ before: describer.step(read) })),
    ]
  const appended = [...added]
  const expected = (): string =>
    read === -1
      ? describer.value(appended).replace('[', '[… ')
      : describer.value([...listOf(txns.value[read]!), ...appended])
  return ['internal', example('transactions.internal', () => ({ expected: expected() }))]
}

function isSameList(a: readonly Json[], b: readonly Json[]): boolean {
  return a.length === b.length && a.every((element, i) => isSameValue(element, b[i]!))
}

function findFutureRead(
  txns: Transactions,
  writers: TransactionWriters,
  t: number,
  describer: TransactionDescriber,
  collector: AnomalyCollector,
): void {
  /** By key, its reads so far, and the versions seen by those already examined. */
  const reads = new Map<number, { readonly steps: number[]; readonly readByVersion: Map<number, number> }>()
  for (let s = txns.first[t]!; s < txns.first[t + 1]!; s++) {
    const k = txns.key[s]!
    const previous = reads.get(k)
    if (txns.isWrite[s] === 0) {
      if (txns.version[s] === unknownVersion) continue
      if (previous === undefined) reads.set(k, { steps: [s], readByVersion: new Map() })
      else previous.steps.push(s)
      continue
    }
    // A value that other transactions also write may be theirs.
    if (previous === undefined || writers.writerOf[txns.version[s]!] !== t) continue
    for (const read of previous.steps.splice(0))
      for (const v of versionsSeen(txns, read)) previous.readByVersion.set(v, read)
    const read = previous.readByVersion.get(txns.version[s]!)
    if (read === undefined) continue
    return collector.addWithSize('future-read', 1, () => ({
      sentence: textFor('transactions.future-read', {
        transaction: describer.transaction(t),
        key: describer.key(k),
        seen: describer.step(read),
        value: describer.step(s),
      }),
      transactions: [t],
    }))
  }
}

function versionsSeen(txns: Transactions, read: number): number[] {
  if (!txns.isList) return [txns.version[read]!]
  return listOf(txns.value[read]!).map((element) => txns.versionOf(txns.key[read]!, element))
}
