/** Chooses the client for a request of the user's to a real system, which has only the workload's clients. */
import type { ClientId } from '../model/identity.ts'

export interface PossibleSender {
  readonly client: ClientId
  /** It waits for an answer. */
  readonly isBusy: boolean
  /** One of the user's requests has yet to leave it. */
  readonly hasUnsent: boolean
  /** No partition lies between it and a leader. */
  readonly reachesLeader: boolean
  /** A partition lies between it and the node that the user has chosen. */
  readonly missesNode?: boolean
}

/** One on the chosen node's side that can send soonest, and of those one that reaches a leader. There is at least one. */
export function senderAmong(clients: readonly PossibleSender[]): ClientId {
  const costOf = ({ isBusy, hasUnsent, reachesLeader, missesNode = false }: PossibleSender): number =>
    8 * Number(missesNode) + 4 * Number(hasUnsent) + 2 * Number(isBusy) + Number(!reachesLeader)
  return clients.toSorted((a, b) => costOf(a) - costOf(b))[0]!.client
}
