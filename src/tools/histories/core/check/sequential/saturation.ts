import { countWhile } from '../../../../../core/base/count-while.ts'
import type { CycleEdge } from '../../../../../core/model/verdict.ts'
import type { CheckBudget } from '../../../../../core/check/check-budget.ts'
import { edgeSourceOf } from '../../../../../core/check/graph/graph.ts'
import { HappensBefore } from './happens-before.ts'
import type { Processes } from './processes.ts'
import type { ReadEdge, ReadEdgesResult } from './read-edges.ts'

/**
 * A constraint that one operation precedes another in every valid order. Operations are identified by position, as in
 * `Processes`.
 */
export interface Requirement {
  readonly from: number
  readonly to: number
  readonly kind: CycleEdge['kind']
  /** The read that implies the constraint; null for program order. */
  readonly reader: number | null
}

/** The maximum number of vector clock entries, to bound memory use. */
const entriesMax = 20_000_000

/**
 * Computes the order implied by a known reads-from relation. These rules are applied to a fixed point (the saturation
 * of Biswas and Enea, OOPSLA 2019, for single operations):
 * - A write precedes its readers.
 * - If write A precedes a read of write B to the same object, A precedes B.
 * - A read of write A precedes every write that follows A.
 * Returns null if the computation is too expensive. `isCyclic` means that no valid order exists.
 */
export function saturateOrder(
  processes: Processes,
  { readEdges, effective, isWrite }: ReadEdgesResult & { readonly kind: 'clear' },
  budget: CheckBudget,
): { readonly requirements: readonly Requirement[]; readonly isCyclic: boolean } | null {
  const count = processes.operations.length
  const chains = [...processes.chains]
  for (const position of processes.uncertain) if (effective.has(position)) chains.push([position])
  if (chains.length * count > entriesMax) return null
  const order = new HappensBefore(count, chains)
  const requirements: Requirement[] = []
  const knownPairs = new Set<number>()
  const addRequirement = (
    from: number,
    to: number,
    kind: Requirement['kind'],
    reader: number | null,
  ): void => {
    const pair = from * count + to
    if (from === to || knownPairs.has(pair)) return
    knownPairs.add(pair)
    requirements.push({ from, to, kind, reader })
  }
  for (const chain of processes.chains)
    for (let i = 1; i < chain.length; i++) addRequirement(chain[i - 1]!, chain[i]!, 'process', null)
  for (const position of processes.uncertain) {
    const { chain, after } = processes.anchors.get(position)!
    const before = processes.chains[chain]![after - 1]
    if (effective.has(position) && before !== undefined) addRequirement(before, position, 'process', null)
  }
  for (const { reader, writer } of readEdges)
    if (writer !== null) addRequirement(writer, reader, 'wr', reader)
  const writes = processes.objects.map(() => chains.map((): number[] => []))
  for (const [chain, positions] of chains.entries())
    for (const position of positions)
      if (isWrite(position)) writes[processes.objectOf[position]!]![chain]!.push(position)
  const writesOf = writes.map((lists) => lists.filter((list) => list.length > 0))
  const work = readEdges.reduce(
    (sum, { reader }) => sum + writesOf[processes.objectOf[reader]!]!.length,
    count,
  )
  for (let before = -1; before < requirements.length;) {
    before = requirements.length
    if (!budget.spend(work >> 2)) return null
    if (!order.computeClocks(edgeSourceOf(requirements))) return { requirements, isCyclic: true }
    for (const readEdge of readEdges)
      inferRequirements(readEdge, writesOf[processes.objectOf[readEdge.reader]!]!, order, addRequirement)
  }
  return { requirements, isCyclic: false }
}

/** Applies the inference rules to one read. `lists` holds the writes to the object that was read, by chain. */
function inferRequirements(
  { reader, writer }: ReadEdge,
  lists: readonly (readonly number[])[],
  order: HappensBefore,
  addRequirement: (from: number, to: number, kind: Requirement['kind'], reader: number) => void,
): void {
  for (const list of lists) {
    // The last write of the chain before the read, and the first one after the write that was read.
    if (writer !== null) {
      let last = countWhile(list, (position) => order.has(position, reader)) - 1
      if (list[last] === reader) last--
      const earlier = list[last]
      if (earlier !== undefined && !order.has(earlier, writer)) addRequirement(earlier, writer, 'ww', reader)
    }
    const isLater = (position: number): boolean =>
      position !== writer && (writer === null || order.has(writer, position))
    const later = list[countWhile(list, (position) => !isLater(position))]
    if (later !== undefined && later !== reader && !order.has(reader, later))
      addRequirement(reader, later, 'rw', reader)
  }
}
