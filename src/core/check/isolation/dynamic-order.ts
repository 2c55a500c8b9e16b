import { graphOf, type Graph } from '../graph/graph.ts'
import type { Edges } from './edges.ts'

/**
 * An incremental topological order (Pearce and Kelly, JEA 2006). Edges are removed in reverse order of addition. An
 * edge that would close a cycle is refused.
 */
export class DynamicOrder {
  /** The number of nodes visited so far, as a measure of work. */
  work = 0
  readonly #nodeAt: Int32Array
  readonly #position: Int32Array
  /** The fixed edges, forwards and reversed. */
  readonly #out: Graph
  readonly #into: Graph
  /** The removable edges, as linked lists through `#nextOut` and `#nextInto`; -1 ends a list. */
  readonly #from: number[] = []
  readonly #to: number[] = []
  readonly #label: number[] = []
  readonly #nextOut: number[] = []
  readonly #nextInto: number[] = []
  readonly #firstOut: Int32Array
  readonly #firstInto: Int32Array
  /**
   * Per node: the search that last visited it, its parent in that search, and the label of the edge from the parent.
   */
  readonly #visitedIn: Int32Array
  readonly #parent: Int32Array
  readonly #parentLabel: Int32Array
  #searchId = 0

  /** `order` must be a topological order of `edges`. */
  constructor(nodes: number, edges: Edges, order: Int32Array) {
    this.#nodeAt = order.slice()
    this.#position = new Int32Array(nodes)
    order.forEach((node, position) => (this.#position[node] = position))
    this.#out = graphOf(nodes, edges, false)
    this.#into = graphOf(nodes, edges, true)
    this.#firstOut = new Int32Array(nodes).fill(-1)
    this.#firstInto = new Int32Array(nodes).fill(-1)
    this.#visitedIn = new Int32Array(nodes)
    this.#parent = new Int32Array(nodes)
    this.#parentLabel = new Int32Array(nodes)
  }

  /** The nodes, first to last. Adding an edge may modify the array. */
  get order(): Int32Array {
    return this.#nodeAt
  }

  isBefore(a: number, b: number): boolean {
    return this.#position[a]! < this.#position[b]!
  }

  /**
   * Adds an edge and returns null. If the edge would close a cycle, returns the labels of the added edges on the path
   * from its target back to its source instead.
   */
  add(from: number, to: number, label: number): readonly number[] | null {
    if (!this.isBefore(from, to)) {
      const ahead = this.#reach(to, this.#position[from]!, true)
      if (this.#visitedIn[from] === this.#searchId) return this.#pathLabels(from, to)
      this.#reorder(this.#reach(from, this.#position[to]!, false), ahead)
    }
    this.#nextOut.push(this.#firstOut[from]!)
    this.#nextInto.push(this.#firstInto[to]!)
    this.#firstOut[from] = this.#from.length
    this.#firstInto[to] = this.#from.length
    this.#from.push(from)
    this.#to.push(to)
    this.#label.push(label)
    return null
  }

  /** Removes the edge that was added last. */
  removeLast(): void {
    this.#firstOut[this.#from.pop()!] = this.#nextOut.pop()!
    this.#firstInto[this.#to.pop()!] = this.#nextInto.pop()!
    this.#label.pop()
  }

  /** Returns the nodes reachable from `start`, forward or backward, whose positions are not beyond `bound`. */
  #reach(start: number, bound: number, isForward: boolean): number[] {
    const search = ++this.#searchId
    const { first, to } = isForward ? this.#out : this.#into
    const reached = [start]
    const visit = (node: number, from: number, label: number): void => {
      if (this.#visitedIn[node] === search) return
      const position = this.#position[node]!
      if (isForward ? position > bound : position < bound) return
      this.#visitedIn[node] = search
      this.#parent[node] = from
      this.#parentLabel[node] = label
      reached.push(node)
    }
    this.#visitedIn[start] = search
    for (let i = 0; i < reached.length; i++) {
      const node = reached[i]!
      for (let j = first[node]!; j < first[node + 1]!; j++) visit(to[j]!, node, -1)
      if (isForward) {
        for (let e = this.#firstOut[node]!; e >= 0; e = this.#nextOut[e]!) {
          visit(this.#to[e]!, node, this.#label[e]!)
        }
      } else {
        for (let e = this.#firstInto[node]!; e >= 0; e = this.#nextInto[e]!) {
          visit(this.#from[e]!, node, this.#label[e]!)
        }
      }
    }
    this.work += reached.length
    return reached
  }

  /** Reassigns the positions of both sets so that `first` precedes `second`, keeping the order within each set. */
  #reorder(first: number[], second: number[]): void {
    const byPosition = (a: number, b: number): number => this.#position[a]! - this.#position[b]!
    const nodes = [...first.sort(byPosition), ...second.sort(byPosition)]
    const positions = Int32Array.from(nodes, (node) => this.#position[node]!).sort()
    nodes.forEach((node, i) => {
      this.#position[node] = positions[i]!
      this.#nodeAt[positions[i]!] = node
    })
  }

  #pathLabels(from: number, to: number): readonly number[] {
    const labels: number[] = []
    for (let node = from; node !== to; node = this.#parent[node]!) {
      if (this.#parentLabel[node]! >= 0) labels.push(this.#parentLabel[node]!)
    }
    return labels
  }
}
