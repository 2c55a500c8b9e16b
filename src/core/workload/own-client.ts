/** The clients of the user's own requests. */
import { prng } from '../base/prng.ts'
import type { ClientId, NodeId } from '../model/identity.ts'
import { createClient, type Client } from './client.ts'
import { createPool } from './policy/client-pool.ts'

/** An own client's first process number, far above those that a workload reaches. */
export function ownProcessOf(client: ClientId): number {
  return 1_000_000_000 + 10_000 * Number(client.slice(1))
}

/**
 * A client with the contract and the policy of `peer`, a client of the workload. It asks its home first, and has a pool of
 * its own, so that the workload's breakers and bulkheads do not hold its request back.
 */
export function createOwnClient(id: ClientId, home: NodeId, { settings, pool }: Client): Client {
  return createClient(
    { ...settings, id, home, processes: 1, thinkUs: { from: 0, to: 0 } },
    createPool({ ...pool.policy, balance: 'leader' }, settings.nodes, prng(0, 'pool')),
    ownProcessOf(id),
    () => undefined,
  )
}
