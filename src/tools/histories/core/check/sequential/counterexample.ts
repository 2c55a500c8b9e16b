/** Finds and completes a counterexample, so that its operations violate sequential consistency by themselves. */
import { edgeSourceOf, graphOf, topologicalOrder } from '../../../../../core/check/graph/graph.ts'
import { createEarlierPathSearch } from '../../../../../core/check/graph/path-search.ts'
import { findShortCycle } from '../../../../../core/check/graph/short-cycle.ts'
import type { Processes } from './processes.ts'
import type { ReadEdge } from './read-edges.ts'
import type { Requirement } from './saturation.ts'

/** The maximum number of start nodes in the search for a short cycle. */
const startNodesMax = 300

/** Returns a short cycle in a cyclic set of requirements. Each edge begins where the previous one ends. */
export function findRequirementCycle(count: number, requirements: readonly Requirement[]): Requirement[] {
  const edges = edgeSourceOf(requirements)
  const graph = graphOf(count, edges)
  // An operation that appears in the topological order of the graph or its reverse is on no cycle.
  const isOrdered = new Uint8Array(count)
  for (const order of [graph, graphOf(count, edges, true)].map(topologicalOrder))
    for (const position of order) isOrdered[position] = 1
  const starts = [...isOrdered.keys()].filter((position) => isOrdered[position] === 0).slice(0, startNodesMax)
  return findShortCycle(graph, { starts }).map((rank) => requirements[rank]!)
}

/**
 * Returns the operations of the cycle, and those from which its `ww` and `rw` edges were inferred. `requirements` are
 * in the order in which they were found. Operations are identified by position, as in `Processes`.
 */
export function premisesOf(
  cycle: readonly Requirement[],
  requirements: readonly Requirement[],
  readEdges: readonly ReadEdge[],
  { operations }: Processes,
): Set<number> {
  const writerOf = new Map(readEdges.map(({ reader, writer }) => [reader, writer]))
  const findPath = createEarlierPathSearch(graphOf(operations.length, edgeSourceOf(requirements)))
  const rankOf = new Map(requirements.map((requirement, rank) => [requirement, rank]))

  const positions = new Set(cycle.map(({ from }) => from))
  // The set grows while it is iterated.
  const needed = new Set(cycle)
  for (const requirement of needed) {
    if (requirement.kind === 'process') continue
    positions.add(requirement.from).add(requirement.to).add(requirement.reader!)
    if (requirement.kind === 'wr') continue
    // ww: the earlier write precedes the read. rw: the observed write precedes the later one.
    const [from, to] =
      requirement.kind === 'ww'
        ? [requirement.from, requirement.reader!]
        : [writerOf.get(requirement.from) ?? null, requirement.to]
    if (from === null) continue
    for (const rank of findPath(from, to, rankOf.get(requirement)!) ?? []) needed.add(requirements[rank]!)
  }
  return positions
}

/** Adds the write that each read observed, and for each operation of unknown outcome a read that proves its effect. */
export function withReadsFrom(
  cited: Iterable<number>,
  readEdges: readonly ReadEdge[],
  { operations }: Processes,
): number[] {
  const writerOf = new Map(readEdges.map(({ reader, writer }) => [reader, writer]))
  const firstReaderOf = new Map(readEdges.toReversed().map(({ reader, writer }) => [writer, reader]))
  const positions = new Set(cited)
  for (const position of positions) {
    const writer = writerOf.get(position) ?? null
    if (writer !== null) positions.add(writer)
    if (!operations[position]!.certain) positions.add(firstReaderOf.get(position)!)
  }
  return [...positions].sort((a, b) => a - b)
}
