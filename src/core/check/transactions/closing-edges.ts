import { componentsOf } from '../graph/components.ts'
import { edgesWithin, isAllowed, rw, type DependencyGraph } from './dependency-graph.ts'

/** An anti-dependency that lies on a cycle with no other anti-dependency. */
export interface ClosingEdge {
  readonly from: number
  /** A transaction, or the junction that the edge leads into. */
  readonly to: number
  readonly kind: number
}

/** The number of edges to collect, so that one of them is likely to lie on a short cycle. */
const closingEdgesMax = 256

/**
 * Returns the anti-dependencies from a to b for which a path without anti-dependencies leads from b to a (G-single).
 * This is exact and cheap: one topological sweep over the components answers 32 reachability queries, one bit each, and
 * covers only the range between their ends. The work is charged to `spend`, which may stop the search.
 */
export function findClosingEdges(
  graph: DependencyGraph,
  mask: number,
  rwMask: number,
  spend: (work: number) => boolean,
): ClosingEdge[] {
  const { transactions, nodes, first, to, kind } = graph
  const { componentOf, count } = componentsOf(graph, edgesWithin(graph, mask))
  const queries = buildQueries(graph, componentOf, rwMask)
  const byComponent = nodesByComponent(componentOf, count)
  const reached = new Int32Array(count)
  const closing: ClosingEdge[] = []
  for (let q = 0; q < queries.length && closing.length < closingEdgesMax; q += 32) {
    const batch = queries.slice(q, q + 32)
    const from = batch[0]!.begin
    const until = Math.min(...batch.map((item) => item.end))
    reached.fill(0, until, from + 1)
    batch.forEach((item, bit) => {
      for (const seed of item.seeds)
        if (componentOf[seed]! <= from && componentOf[seed]! >= until)
          reached[componentOf[seed]!]! |= 1 << bit
    })
    let work = 32
    for (let position = byComponent.first[from + 1]! - 1; position >= byComponent.first[until]!; position--) {
      const v = byComponent.nodes[position]!
      const bits = reached[componentOf[v]!]!
      work++
      if (bits === 0) continue
      for (let e = first[v]!; e < first[v + 1]!; e++) {
        work++
        if (componentOf[to[e]!]! < until || (v < transactions && !isAllowed(kind[e]!, mask))) continue
        // No allowed edge enters a junction of anti-dependencies, so the sweep never leaves one.
        reached[componentOf[to[e]!]!]! |= bits
      }
    }
    batch.forEach((item, bit) => {
      for (const reader of item.readers)
        if (
          componentOf[reader.from]! <= from &&
          componentOf[reader.from]! >= until &&
          ((reached[componentOf[reader.from]!]! >>> bit) & 1) === 1
        )
          closing.push({ ...reader, to: item.head })
    })
    if (!spend(work)) break
  }
  return nodes === 0 ? [] : closing
}

interface ReachabilityQuery {
  /** The target node of the anti-dependencies. */
  readonly head: number
  /** The transactions that the target stands for: itself, or a junction's successors. */
  readonly seeds: readonly number[]
  readonly readers: readonly { readonly from: number; readonly kind: number }[]
  /** The highest component at which the path begins, and the lowest at which it may end. */
  readonly begin: number
  readonly end: number
}

/** One reachability query for each head of anti-dependencies that may precede one of its readers, sorted by start. */
function buildQueries(graph: DependencyGraph, componentOf: Int32Array, rwMask: number): ReachabilityQuery[] {
  const { transactions, first, to, kind } = graph
  const readers = new Map<number, { from: number; kind: number }[]>()
  for (let v = 0; v < transactions; v++)
    for (let e = first[v]!; e < first[v + 1]!; e++) {
      if ((kind[e]! & rw) === 0 || !isAllowed(kind[e]!, rwMask)) continue
      readers.getOrInsert(to[e]!, []).push({ from: v, kind: kind[e]! })
    }
  const queries: ReachabilityQuery[] = []
  for (const [head, list] of readers) {
    const seeds = head < transactions ? [head] : [...to.subarray(first[head], first[head + 1])]
    const begin = seeds.reduce((max, seed) => Math.max(max, componentOf[seed]!), -1)
    const candidateReaders = list.filter((item) => componentOf[item.from]! <= begin)
    if (candidateReaders.length === 0) continue
    const end = candidateReaders.reduce((min, item) => Math.min(min, componentOf[item.from]!), begin)
    queries.push({ head, seeds, readers: candidateReaders, begin, end })
  }
  return queries.sort((a, b) => b.begin - a.begin)
}

/** Nodes in the order of their components. */
function nodesByComponent(componentOf: Int32Array, count: number): { nodes: Int32Array; first: Int32Array } {
  const first = new Int32Array(count + 1)
  for (const c of componentOf) first[c + 1]!++
  for (let c = 0; c < count; c++) first[c + 1]! += first[c]!
  const next = first.slice(0, count)
  const nodes = new Int32Array(componentOf.length)
  for (let v = 0; v < componentOf.length; v++) nodes[next[componentOf[v]!]!++] = v
  return { nodes, first }
}
