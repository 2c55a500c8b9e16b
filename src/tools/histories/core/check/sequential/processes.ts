import type { TimedOperation } from '../../../../../core/check/linearizable/timed-operation.ts'

/** The operations of all objects of a history, by process. */
export interface Processes {
  /** All operations that may have taken effect, in history order. The numbers below are positions in this list. */
  readonly operations: readonly TimedOperation[]
  /** The index of each operation's object, and the object names by index. */
  readonly objectOf: readonly number[]
  readonly objects: readonly string[]
  /** Each process's definite operations, in order. */
  readonly chains: readonly (readonly number[])[]
  /**
   * The operations of unknown outcome. `anchors` gives each one's chain, and the number of that chain's operations that
   * precede it.
   */
  readonly uncertain: readonly number[]
  readonly anchors: ReadonlyMap<number, { readonly chain: number; readonly after: number }>
}

/**
 * Groups the operations of all objects by process. An operation of unknown outcome may take effect after later
 * operations of its process.
 */
export function processesOf(keys: ReadonlyMap<string, readonly TimedOperation[]>): Processes {
  const objects = [...keys.keys()]
  const entries = [...keys.values()].flatMap((list, object) => list.map((op) => ({ op, object })))
  entries.sort((a, b) => a.op.index - b.op.index)
  const chainOf = new Map<string, number>()
  const chains: number[][] = []
  const uncertain: number[] = []
  const anchors = new Map<number, { chain: number; after: number }>()
  for (const [position, { op }] of entries.entries()) {
    let chain = chainOf.get(op.processName)
    if (chain === undefined) {
      chain = chains.length
      chainOf.set(op.processName, chain)
      chains.push([])
    }
    if (op.certain) chains[chain]!.push(position)
    else {
      uncertain.push(position)
      anchors.set(position, { chain, after: chains[chain]!.length })
    }
  }
  return {
    operations: entries.map(({ op }) => op),
    objectOf: entries.map(({ object }) => object),
    objects,
    chains,
    uncertain,
    anchors,
  }
}
