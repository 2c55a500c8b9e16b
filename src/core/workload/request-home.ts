/** Chooses the node at which a request of the user's begins, if it names none. */
import type { NodeId } from '../model/identity.ts'

export interface PossibleHome {
  readonly node: NodeId
  readonly isRunning: boolean
  /** The epoch in which it leads; null unless it is a lasting leader. */
  readonly epoch: number | null
  /** The number of nodes from which a partition separates it. */
  readonly cutCount: number
  /** The workload's clients begin there too, so it takes requests. */
  readonly hasClients: boolean
  /** The number of the user's requests that are under way from there. */
  readonly openCount: number
}

/** The latest leader, or else a node of the largest side. Requests that overlap begin at different nodes, and so compete. */
export function homeAmong(nodes: readonly PossibleHome[]): NodeId {
  return nodes.toSorted(
    (a, b) =>
      Number(b.isRunning) - Number(a.isRunning) ||
      (b.epoch ?? -1) - (a.epoch ?? -1) ||
      a.cutCount - b.cutCount ||
      Number(b.hasClients) - Number(a.hasClients) ||
      a.openCount - b.openCount,
  )[0]!.node
}
