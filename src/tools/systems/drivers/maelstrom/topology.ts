import type { Topology } from '../../../../core/model/external/maelstrom-settings.ts'

/** The neighbours that the broadcast workload suggests to each node. Every link goes both ways. */
export function neighbours(topology: Topology, names: readonly string[]): { [node: string]: string[] } {
  const isLinked = linkTest(topology, names.length)
  return Object.fromEntries(
    names.map((name, i) => [
      name,
      names.filter((_, j) => i !== j && isLinked(Math.min(i, j), Math.max(i, j))),
    ]),
  )
}

/** Whether the nodes with these indexes are neighbours; the first index is the smaller one. */
function linkTest(topology: Topology, count: number): (low: number, high: number) => boolean {
  if (topology === 'total') return () => true
  if (topology === 'line') return (low, high) => high === low + 1
  if (topology === 'grid') {
    const side = Math.ceil(Math.sqrt(count))
    return (low, high) => high === low + side || (high === low + 1 && high % side !== 0)
  }
  const children = { tree: 2, tree2: 2, tree3: 3, tree4: 4 }[topology]
  return (low, high) => low === Math.floor((high - 1) / children)
}
