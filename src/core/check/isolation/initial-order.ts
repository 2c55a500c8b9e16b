import { graphOf, inDegreesOf } from '../graph/graph.ts'
import type { OrderProblem } from './order-problem.ts'

/**
 * Returns an initial guess: an order of the nodes that respects every known edge and, where possible, overwrites a
 * version only after all its readers have read it. For most valid histories this order is already a solution. O(edges),
 * plus the cost of requeuing waiting nodes.
 */
export function initialOrder(problem: OrderProblem): Int32Array {
  const { nodes, edges } = problem
  const placement = new Placement(problem)
  const out = graphOf(nodes, edges)
  const inDegree = inDegreesOf(out)
  for (let node = 0; node < nodes; node++) if (inDegree[node] === 0) placement.offer(node)
  const order = new Int32Array(nodes)
  for (let end = 0; end < nodes; end++) {
    const node = placement.take()
    order[end] = node
    for (let i = out.first[node]!; i < out.first[node + 1]!; i++) {
      const next = out.to[i]!
      if (--inDegree[next]! === 0) placement.offer(next)
    }
  }
  return order
}

/** The maximum number of blocked nodes that are scanned in search of a transaction that can begin. */
const blockedScanMax = 64

/** The state after the nodes placed so far, and the candidates to place next. */
class Placement {
  readonly #problem: OrderProblem
  /** Per version, the number of its reads that are not yet placed. */
  readonly #remainingReads: Int32Array
  /** Per key, the version that a read would see. */
  readonly #current: Int32Array
  /** Per key, the number of open transactions that will write it. */
  readonly #openWriters: Int32Array
  readonly #isPlaced: Uint8Array
  /** Nodes that block no other, which are placed first. */
  readonly #nonBlocking: number[] = []
  /** The ends of open transactions, which are placed next to minimize overlap. */
  readonly #ends: number[] = []
  readonly #ready: number[] = []
  #nextReady = 0
  /** Per key, the nodes that wait until it may be written. `#blocked` lists the same nodes in arrival order. */
  readonly #waiting = new Map<number, number[]>()
  readonly #blocked: number[] = []
  #nextBlocked = 0

  constructor(problem: OrderProblem) {
    this.#problem = problem
    const { reads, writers, versionRead, nodes } = problem
    const written = writers.writer.length
    this.#remainingReads = new Int32Array(written + reads.keyCount)
    for (const version of versionRead) this.#remainingReads[version]!++
    this.#current = Int32Array.from({ length: reads.keyCount }, (_, key) => written + key)
    this.#openWriters = new Int32Array(reads.keyCount)
    this.#isPlaced = new Uint8Array(nodes)
  }

  /** Adds a candidate: a node whose predecessors are all placed. */
  offer(node: number): void {
    const { writeFirst } = this.#problem.reads
    const { nodesPerTransaction, firstCommitterWins } = this.#problem.rules
    const t = nodesPerTransaction === 1 ? node : node >> 1
    const isBegin = node % nodesPerTransaction < nodesPerTransaction - 1
    if (writeFirst[t + 1] === writeFirst[t] || (isBegin && !firstCommitterWins)) this.#nonBlocking.push(node)
    else if (firstCommitterWins && !isBegin) this.#ends.push(node)
    else this.#ready.push(node)
  }

  take(): number {
    const node = this.#choose()
    this.#isPlaced[node] = 1
    const { nodesPerTransaction } = this.#problem.rules
    const t = nodesPerTransaction === 1 ? node : node >> 1
    if (nodesPerTransaction === 1 || node % 2 === 0) this.#read(t)
    if (nodesPerTransaction === 1 || node % 2 === 1) this.#write(t)
    return node
  }

  #choose(): number {
    const nonBlocking = this.#nonBlocking.pop()
    if (nonBlocking !== undefined) return nonBlocking
    for (;;) {
      const node = this.#ends.pop() ?? this.#ready[this.#nextReady++]
      if (node === undefined) break
      if (this.#isPlaced[node] === 1) continue
      const key = this.#keyToWaitFor(node)
      if (key === -1) return node
      this.#waiting.getOrInsert(key, []).push(node)
      this.#blocked.push(node)
    }
    this.#nextReady--
    return this.#chooseBlocked()
  }

  /**
   * Chooses a node when every remaining node would overwrite a version that still has readers. Prefers a node that need
   * not wait for another transaction to end. Otherwise the search repairs the order later.
   */
  #chooseBlocked(): number {
    while (this.#isPlaced[this.#blocked[this.#nextBlocked]!] === 1) this.#nextBlocked++
    if (this.#problem.rules.firstCommitterWins) {
      const end = Math.min(this.#blocked.length, this.#nextBlocked + blockedScanMax)
      for (let i = this.#nextBlocked; i < end; i++) {
        const node = this.#blocked[i]!
        if (this.#isPlaced[node] === 0 && node % 2 === 0 && !this.#isAnyKeyOpen(node >> 1)) return node
      }
    }
    return this.#blocked[this.#nextBlocked++]!
  }

  #isAnyKeyOpen(t: number): boolean {
    const { writeFirst, writeKey } = this.#problem.reads
    for (let w = writeFirst[t]!; w < writeFirst[t + 1]!; w++)
      if (this.#openWriters[writeKey[w]!]! > 0) return true
    return false
  }

  /** Returns a key that currently blocks the node, or -1. A transaction begins only when it can end immediately. */
  #keyToWaitFor(node: number): number {
    const { nodesPerTransaction } = this.#problem.rules
    const { writeFirst, writeKey } = this.#problem.reads
    const t = nodesPerTransaction === 1 ? node : node >> 1
    const isBegin = nodesPerTransaction === 2 && node % 2 === 0
    for (let w = writeFirst[t]!; w < writeFirst[t + 1]!; w++) {
      const key = writeKey[w]!
      if (isBegin && this.#openWriters[key]! > 0) return key
      const ownReadCount = nodesPerTransaction === 1 || isBegin ? this.#ownReads(t, key) : 0
      if (this.#remainingReads[this.#current[key]!]! > ownReadCount) return key
    }
    return -1
  }

  /** The number of the transaction's own reads of the version that it overwrites. */
  #ownReads(t: number, key: number): number {
    const { readFirst } = this.#problem.reads
    let ownReadCount = 0
    for (let i = readFirst[t]!; i < readFirst[t + 1]!; i++) {
      if (this.#problem.versionRead[i] === this.#current[key]) ownReadCount++
    }
    return ownReadCount
  }

  #read(t: number): void {
    const { rules, reads, versionRead } = this.#problem
    for (let i = reads.readFirst[t]!; i < reads.readFirst[t + 1]!; i++) {
      if (--this.#remainingReads[versionRead[i]!]! === 0) this.#wake(reads.readKey[i]!)
    }
    if (!rules.firstCommitterWins) return
    for (let w = reads.writeFirst[t]!; w < reads.writeFirst[t + 1]!; w++)
      this.#openWriters[reads.writeKey[w]!]!++
  }

  #write(t: number): void {
    const { rules, reads, writers } = this.#problem
    for (let w = reads.writeFirst[t]!; w < reads.writeFirst[t + 1]!; w++) {
      const key = reads.writeKey[w]!
      this.#current[key] = writers.writerIndex[w]!
      if (rules.firstCommitterWins) this.#openWriters[key]!--
      this.#wake(key)
    }
  }

  #wake(key: number): void {
    const waiting = this.#waiting.get(key)
    if (waiting === undefined) return
    this.#waiting.delete(key)
    for (const node of waiting) this.#ready.push(node)
  }
}
