import { assert } from '../../base/assert.ts'
import { unreachable } from '../../base/unreachable.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { CycleEdge } from '../../model/verdict.ts'
import type { RecordedHistory } from '../../history/recorded-history.ts'
import { timeText } from '../time-text.ts'
import { process, rw, ww } from './dependency-graph.ts'
import type { ListNeighbours } from './list-dependencies.ts'
import type { VersionOrderEdge } from './register-order.ts'
import type { TransactionDescriber } from './transaction-describer.ts'
import { initialVersion, unknownVersion, type Transactions } from './transaction.ts'
import type { TransactionWriters } from './writers.ts'

/** The reason why one transaction precedes another, with the operations that imply it. */
export interface EdgeReason {
  readonly sentence: CatalogueText
  /** The other transactions that the inference depends on. */
  readonly witnesses: readonly number[]
  /** For an anti-dependency, its key and the version that was read. */
  readonly read?: { readonly key: number; readonly version: number }
}

export function kindOf(kind: number): CycleEdge['kind'] {
  // An inferred edge also has the bits of its premises: a `ww` may have any other, an `rw` may have `wr`.
  if ((kind & ww) !== 0) return 'ww'
  if ((kind & rw) !== 0) return 'rw'
  return kind === process ? 'process' : kind > process ? 'realtime' : 'wr'
}

export function timeReason(
  history: RecordedHistory,
  describer: TransactionDescriber,
  from: number,
  to: number,
  kind: 'process' | 'realtime',
): EdgeReason {
  const names = { before: describer.transaction(from), after: describer.transaction(to) }
  if (kind === 'process') return { sentence: textFor('transactions.edge.process', names), witnesses: [] }
  const returned = timeText(history.operations[from]!.return, history.clock)
  const called = timeText(history.operations[to]!.call, history.clock)
  return {
    sentence: textFor('transactions.edge.realtime', { ...names, time: returned, time2: called }),
    witnesses: [],
  }
}

/** Explains a reads-from edge between `from` and `to`. */
export function readReason(
  txns: Transactions,
  { writerOf: writer }: TransactionWriters,
  describer: TransactionDescriber,
  from: number,
  to: number,
): EdgeReason {
  for (let s = txns.first[to]!; s < txns.first[to + 1]!; s++) {
    const v = txns.version[s]!
    if (txns.isWrite[s] === 1 || v <= initialVersion || writer[v] !== from) continue
    const values = { value: describer.version(v), key: describer.key(txns.key[s]!), seen: describer.step(s) }
    return {
      sentence: textFor(txns.isList ? 'transactions.edge.wr.list' : 'transactions.edge.wr', {
        before: describer.transaction(from),
        after: describer.transaction(to),
        ...values,
      }),
      witnesses: [],
    }
  }
  return failNoReason(from, to)
}

/** Explains a `ww` or `rw` edge between two transactions on a list. */
export function listReason(
  neighbours: ListNeighbours,
  describer: TransactionDescriber,
  from: number,
  to: number,
  kind: 'ww' | 'rw',
): EdgeReason {
  const { transactions: txns, writers, order } = neighbours
  const names = { before: describer.transaction(from), after: describer.transaction(to) }
  for (let s = txns.first[to]!; s < txns.first[to + 1]!; s++) {
    const v = txns.version[s]!
    if (txns.isWrite[s] === 0) continue
    const k = txns.key[s]!
    const position = order.position[v]!
    const isSeen = position !== -1
    if (!isSeen && !neighbours.unseen[k]!.includes(to)) continue
    const values = { ...names, key: describer.key(k), value: describer.version(v) }
    if (kind === 'ww') {
      const older = neighbours.before(k, isSeen ? position : order.versions[k]!.length)
      if (older === initialVersion || writers.writerOf[older] !== from) continue
      const longest = order.longest[k]!
      const witness = txns.owner[longest]!
      const extraValues = {
        older: describer.version(older),
        witness: describer.transaction(witness),
        seen: describer.step(longest),
      }
      const messageKey = isSeen ? 'transactions.edge.ww.list' : 'transactions.edge.ww.unseen'
      return { sentence: textFor(messageKey, { ...values, ...extraValues }), witnesses: [witness] }
    }
    for (let r = txns.first[from]!; r < txns.first[from + 1]!; r++) {
      if (txns.isWrite[r] === 1 || txns.key[r] !== k || txns.version[r] === unknownVersion) continue
      const after = neighbours.positionAfter(txns.version[r]!)
      if (after === -1) continue
      const next = neighbours.after(k, after)
      if (isSeen ? next !== v : next !== unknownVersion) continue
      return {
        sentence: textFor('transactions.edge.rw.list', { ...values, seen: describer.step(r) }),
        witnesses: isSeen ? [txns.owner[order.longest[k]!]!] : [],
        read: { key: k, version: txns.version[r]! },
      }
    }
  }
  return failNoReason(from, to)
}

/** Explains `ww` and `rw` edges between transactions on registers, from the known version order. */
export class RegisterReasons {
  readonly #transactions: Transactions
  readonly #describer: TransactionDescriber
  /** The version order edges, keyed by their newer version. */
  readonly #older = new Map<number, VersionOrderEdge[]>()

  constructor(txns: Transactions, describer: TransactionDescriber, older: readonly VersionOrderEdge[]) {
    this.#transactions = txns
    this.#describer = describer
    for (const item of older) {
      this.#older.getOrInsert(item.newer, []).push(item)
    }
  }

  /** `bits` holds the edge's own kind and the kinds that its inference needs. */
  reason(from: number, to: number, bits: number): EdgeReason {
    const txns = this.#transactions
    const kind = (bits & ww) !== 0 ? 'ww' : 'rw'
    const kindBit = kind === 'ww' ? ww : rw
    const fromVersions = new Set<number>()
    for (let s = txns.first[from]!; s < txns.first[from + 1]!; s++)
      if (txns.isWrite[s] === (kind === 'ww' ? 1 : 0)) fromVersions.add(txns.version[s]!)
    for (let s = txns.first[to]!; s < txns.first[to + 1]!; s++) {
      if (txns.isWrite[s] === 0) continue
      const older = this.#older
        .get(txns.version[s]!)
        ?.find(
          (item) =>
            (item.needs | kindBit) === bits && fromVersions.has(item.older) && this.#touches(from, item),
        )
      if (older !== undefined) return this.#explain(older, from, to, kind)
    }
    return failNoReason(from, to)
  }

  /**
   * Whether the transaction accessed the older version on this key. The key must be compared because all initial
   * versions share one number.
   */
  #touches(t: number, { key, older }: VersionOrderEdge): boolean {
    const { first, key: keys, version } = this.#transactions
    for (let s = first[t]!; s < first[t + 1]!; s++) if (keys[s] === key && version[s] === older) return true
    return false
  }

  #explain(
    { key, older, newer, source, transactionIds }: VersionOrderEdge,
    from: number,
    to: number,
    kind: 'ww' | 'rw',
  ): EdgeReason {
    const describer = this.#describer
    const [item, other] = transactionIds
    const values = {
      before: describer.transaction(from),
      after: describer.transaction(to),
      key: describer.key(key),
      older: describer.version(older),
      value: describer.version(newer),
    }
    const reasonFor = (messageKey: string): EdgeReason => ({
      sentence: textFor(`transactions.edge.${kind}.${messageKey}`, {
        ...values,
        ...(source === 'initial' || source === 'read'
          ? {}
          : { first: describer.transaction(item), second: describer.transaction(other) }),
      }),
      witnesses: [item, other].filter((t) => t !== -1),
      ...(kind === 'rw' && { read: { key, version: older } }),
    })
    switch (source) {
      case 'initial':
        return reasonFor('initial')
      case 'read':
        return reasonFor('read')
      case 'process':
        return reasonFor('process')
      case 'realtime':
        return reasonFor('realtime')
      default:
        return unreachable(source)
    }
  }
}

function failNoReason(from: number, to: number): never {
  assert(false, `The edge from transaction ${from} to ${to} has no reason.`)
}
