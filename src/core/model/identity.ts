/** A node of the cluster: `n1`, `n2`, … in the order of the experiment. */
export type NodeId = string
/** A client of the cluster: `c1`, `c2`, … of the workload, or the user's own `u1`, `u2`, … */
export type ClientId = string
/** Either end of a message. */
export type Address = NodeId | ClientId

/** `n1` to `nCount`. */
export function nodeIds(count: number): NodeId[] {
  return Array.from({ length: count }, (_, i) => interned(`n${i + 1}`))
}

/** The number of nodes, and the names of the first ones if they are not n1, n2 … */
export interface NamedNodes {
  readonly nodes: number
  readonly nodeNames?: readonly NodeId[] | undefined
}

/**
 * Returns the node ids of an experiment. Nodes without a given name continue the numbering after the highest given
 * name.
 */
export function nodeIdsOf({ nodes, nodeNames = [] }: NamedNodes): NodeId[] {
  const highest = Math.max(0, ...nodeNames.map((name) => Number(name.slice(1))))
  return Array.from({ length: nodes }, (_, i) =>
    interned(nodeNames[i] ?? `n${highest + 1 + i - nodeNames.length}`),
  )
}

/** Orders the names of nodes, clients or keys, with `n9` before `n10`. */
export function byName(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1)
}

/** The form of a node's name. */
export const nodeNamePattern = /^n(0|[1-9]\d{0,5})$/

/** `c1` to `cCount`. */
export function clientIds(count: number): ClientId[] {
  return Array.from({ length: count }, (_, i) => interned(`c${i + 1}`))
}

/** Engines keep one copy of each property name, and compare such strings by address. Ids are map keys for every event. */
function interned(id: string): string {
  return Object.keys({ [id]: true })[0]!
}

/** The node that a client asks first. */
export function homeOf(client: ClientId, nodes: readonly NodeId[]): NodeId {
  return nodes[(Number(client.slice(1)) - 1) % nodes.length]!
}

export function isClient(address: Address): boolean {
  return address[0] === 'c' || isOwnClient(address)
}

/** A client of the user's is no part of the workload: it exists from its first `ask`, and sends nothing else. */
export function isOwnClient(address: Address): boolean {
  return address[0] === 'u' && /^u[1-9]\d{0,4}$/.test(address)
}

/** Returns `nodes` without those in `excluded`. */
export function without(nodes: readonly NodeId[], excluded: readonly NodeId[]): NodeId[] {
  return nodes.filter((node) => !excluded.includes(node))
}
