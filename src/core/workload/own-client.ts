/** Creates the clients u1, u2, …, each of which sends a request of the user's beside the workload. */
import { prng } from '../base/prng.ts'
import type { ClientId, NodeId } from '../model/identity.ts'
import { createClient, type Client } from './client.ts'
import { createPool } from './policy/client-pool.ts'

/** A history names a client by a process number. Those of own clients lie far above any that a workload reaches. */
const firstOwnProcess = 1_000_000_000
const processesPerClient = 10_000

/** An own client's first process number. */
export function ownProcessOf(client: ClientId): number {
  return firstOwnProcess + processesPerClient * Number(client.slice('u'.length))
}

/**
 * A client with the settings and the retry policy of the given client of the workload. It first asks its home, the node at
 * which it is attached. It has a connection pool of its own, so that the workload's circuit breakers and bulkheads do not
 * hold its request back.
 */
export function createOwnClient(id: ClientId, home: NodeId, { settings, pool }: Client): Client {
  const ownSettings = { ...settings, id, home, processes: 1, thinkUs: { from: 0, to: 0 } }
  const ownPool = createPool({ ...pool.policy, balance: 'leader' }, settings.nodes, prng(0, 'pool'))
  // It has no workload from which to draw a next operation.
  const nextOperation = (): undefined => undefined
  return createClient(ownSettings, ownPool, ownProcessOf(id), nextOperation)
}
