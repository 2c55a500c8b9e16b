import { EdgeList, process, realtime, rw, wr } from './dependency-graph.ts'
import { committed, initialVersion, unknownVersion, type Transactions } from './transaction.ts'
import { noWriter, type TransactionWriters } from './writers.ts'

/**
 * Limits on inference: the number of most recently finished transactions that are compared with later ones, and the
 * total number of inferred edges. Inferring less is always sound. (Real-time edges themselves have no such limit.)
 */
const latestMax = 32
const orderEdgesMax = 8_000_000

/**
 * Assumptions about a register's version order that the history does not show. Without an assumption the order is
 * still inferred, but counts only against the levels that imply it.
 */
export interface OrderAssumptions {
  /** Within a transaction, a written version follows the one that it read (`wfr-keys`). */
  readonly writesFollowReads: boolean
  /** Each key by itself is sequentially consistent (`sequential-keys`). */
  readonly sequentialKeys: boolean
  /** Each key by itself is linearizable (`linearizable-keys`). */
  readonly linearizableKeys: boolean
}

export const noAssumptions: OrderAssumptions = {
  writesFollowReads: false,
  sequentialKeys: false,
  linearizableKeys: false,
}

/** The source of a version order edge: the initial version, or one of the three `OrderAssumptions`. */
export type OrderSource = 'initial' | 'read' | 'process' | 'realtime'
const orderSources: readonly OrderSource[] = ['initial', 'read', 'process', 'realtime']

/** The fact that one version of a key is older than another. */
export interface VersionOrderEdge {
  readonly key: number
  /** `initialVersion` for the key's initial value. */
  readonly older: number
  readonly newer: number
  readonly source: OrderSource
  /** The kinds of dependencies that must not be part of a cycle for the inference to hold, one bit each. */
  readonly needs: number
  /**
   * The two transactions whose order implies the edge. Both entries are equal if a single transaction implies it, and
   * -1 if no transaction does.
   */
  readonly transactionIds: readonly [number, number]
}

/** A transaction's access to a key: the first and the last version that it reads or writes. */
interface KeyAccess {
  readonly transaction: number
  readonly firstVersion: number
  readonly isFirstRead: boolean
  readonly lastVersion: number
  readonly isLastRead: boolean
}

/**
 * The known version order of every register (Kingsbury and Alvaro 2020, section 5). Each inference that is not
 * assumed holds because the opposite order would give a cycle. The initial version is the oldest. If T read x and
 * wrote y, then y before x would be G1c. If T2 follows T1 in a process or in real time, the opposite order is G0 if
 * both write, G1c if T1 reads and T2 writes, and G-single if T2 reads.
 */
export function inferVersionOrder(
  transactions: Transactions,
  writers: TransactionWriters,
  assumed: OrderAssumptions,
  uses: { readonly process: boolean; readonly realtime: boolean },
  spend: (work: number) => boolean,
): VersionOrderEdge[] {
  const older: VersionOrderEdge[] = []
  const seenCodes = new Set<number>()
  const versions = transactions.versionKey.length
  const isAnyAssumed = assumed.writesFollowReads || assumed.sequentialKeys || assumed.linearizableKeys
  const add = (item: VersionOrderEdge): void => {
    const code = (item.older * versions + item.newer) * 4 + orderSources.indexOf(item.source)
    if (item.older === item.newer || older.length === orderEdgesMax || seenCodes.has(code)) return
    seenCodes.add(code)
    older.push(item)
  }
  for (const [key, accesses] of accessesOf(transactions, writers, isAnyAssumed).entries()) {
    if (!spend(accesses.length)) return older
    for (const { transaction: t, firstVersion, lastVersion, isFirstRead, isLastRead } of accesses) {
      for (const newer of [firstVersion, lastVersion])
        add({ key, older: initialVersion, newer, source: 'initial', needs: 0, transactionIds: [-1, -1] })
      if (!isFirstRead || isLastRead || firstVersion === initialVersion) continue
      const needs = assumed.writesFollowReads ? 0 : wr
      add({ key, older: firstVersion, newer: lastVersion, source: 'read', needs, transactionIds: [t, t] })
    }
    const addPair = (source: 'process' | 'realtime', isAssumed: boolean) => (a: KeyAccess, b: KeyAccess) => {
      // No version is older than the initial one. A later read of it is a stale read, which cycle detection finds.
      if (a.lastVersion === initialVersion || b.firstVersion === initialVersion) {
        if (!isAssumed || a.lastVersion === b.firstVersion || a.lastVersion === initialVersion) return
      }
      const order = source === 'process' ? process : process | realtime
      const accessKind = b.isFirstRead ? rw : a.isLastRead ? wr : 0
      const needs = isAssumed ? 0 : order | accessKind
      add({
        key,
        older: a.lastVersion,
        newer: b.firstVersion,
        source,
        needs,
        transactionIds: [a.transaction, b.transaction],
      })
    }
    if (uses.process) forEachProcessPair(transactions, accesses, addPair('process', assumed.sequentialKeys))
    if (
      uses.realtime &&
      !forEachRealtimePair(transactions, accesses, addPair('realtime', assumed.linearizableKeys), spend)
    )
      return older
  }
  return older
}

/** Calls `addPair` for each two consecutive accesses of one process. */
function forEachProcessPair(
  { process: processOf, status }: Transactions,
  accesses: readonly KeyAccess[],
  addPair: (a: KeyAccess, b: KeyAccess) => void,
): void {
  const last = new Map<number, KeyAccess>()
  for (const access of accesses) {
    const before = last.get(processOf[access.transaction]!)
    if (before !== undefined) addPair(before, access)
    if (status[access.transaction] === committed) last.set(processOf[access.transaction]!, access)
  }
}

/**
 * Calls `addPair` for each two accesses of which the first returned before the second was called, omitting transitive
 * pairs.
 */
function forEachRealtimePair(
  { call, return: end, status }: Transactions,
  accesses: readonly KeyAccess[],
  addPair: (a: KeyAccess, b: KeyAccess) => void,
  spend: (work: number) => boolean,
): boolean {
  const calls = accesses.toSorted((a, b) => call[a.transaction]! - call[b.transaction]!)
  const returns = calls
    .filter((item) => status[item.transaction] === committed)
    .sort((a, b) => end[a.transaction]! - end[b.transaction]!)
  let returned = 0
  let latest: KeyAccess[] = []
  for (const access of calls) {
    const callTime = call[access.transaction]!
    for (; returned < returns.length && end[returns[returned]!.transaction]! < callTime; returned++) {
      const item = returns[returned]!
      latest = latest
        .filter((other) => end[other.transaction]! >= call[item.transaction]!)
        .slice(1 - latestMax)
      latest.push(item)
    }
    for (const before of latest) addPair(before, access)
    if (!spend(latest.length)) return false
  }
  return true
}

/**
 * Each transaction's accesses, by key, in history order. `withUnwritten` includes those that saw a value without a
 * recorded writer; unless the order is assumed, that unknown writer may have written the other values too.
 */
function accessesOf(
  transactions: Transactions,
  writers: TransactionWriters,
  withUnwritten: boolean,
): KeyAccess[][] {
  const isKnown = (v: number): boolean => {
    return (
      v === initialVersion || writers.writerOf[v]! >= 0 || (withUnwritten && writers.writerOf[v] === noWriter)
    )
  }
  const accesses: KeyAccess[][] = transactions.keys.map(() => [])
  const { count, first, key, version, isWrite } = transactions
  for (let t = 0; t < count; t++) {
    if (writers.isCommitted[t] === 0) continue
    const ownAccesses = new Map<number, { read: number; write: number }>()
    for (let s = first[t]!; s < first[t + 1]!; s++) {
      const k = key[s]!
      const access = ownAccesses.getOrInsertComputed(k, () => ({
        read: unknownVersion,
        write: unknownVersion,
      }))
      if (isWrite[s] === 1) access.write = version[s]!
      else if (access.read === unknownVersion && access.write === unknownVersion) access.read = version[s]!
    }
    for (const [k, { read, write }] of ownAccesses) {
      const reads = read !== unknownVersion && isKnown(read)
      const writes = write !== unknownVersion && isKnown(write) && write !== initialVersion
      if (!reads && !writes) continue
      accesses[k]!.push({
        transaction: t,
        firstVersion: reads ? read : write,
        isFirstRead: reads,
        lastVersion: writes ? write : read,
        isLastRead: !writes,
      })
    }
  }
  return accesses
}

/** Converts the version order to a graph. Its nodes are the versions, followed by the initial version of each key. */
export function versionGraphOf(older: readonly VersionOrderEdge[], versions: number, keys: number): EdgeList {
  const edges = new EdgeList(versions + keys)
  for (const item of older)
    edges.add(nodeOf(item.key, item.older, versions), nodeOf(item.key, item.newer, versions), 0)
  return edges
}

function nodeOf(key: number, v: number, versions: number): number {
  return v === initialVersion ? versions + key : v
}
