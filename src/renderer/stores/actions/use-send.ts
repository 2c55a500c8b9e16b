/**
 * Sends the user's requests. Each can get a new client of its own, named u1, u2, …, so that it need not queue behind
 * another request. A client's home is the node at which it is attached to the network, and whose side it takes in a
 * partition.
 */
import { defineStore } from 'pinia'
import { link } from '../../../core/fault/partition.ts'
import type { ClientId, NodeId } from '../../../core/model/identity.ts'
import { ownClientsIn } from '../../../core/model/intervention.ts'
import type { Operation } from '../../../core/model/operation.ts'
import { homeAmong } from '../../../core/workload/request-home.ts'
import { useOwnRequest } from '../run/cluster/own-request.ts'
import { useSession } from '../run/session/session.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useContinue } from './use-continue.ts'

export const useSend = defineStore('send', () => {
  const workbench = useWorkbench()
  const session = useSession()
  const own = useOwnRequest()
  const { move } = useContinue()
  /**
   * The clients that were just created here. The experiment lists them only with the host's next update, and until then
   * their names must not be given out again.
   */
  let created: { runId: string | null; client: ClientId; home: NodeId }[] = []

  /** The highest number of the user's clients. */
  function clientCount(): number {
    const { runId, experiment, ids } = workbench
    const listed = ownClientsIn(experiment, ids)
    created = created.filter((one) => one.runId === runId && !listed.has(one.client))
    const taken = [...listed.keys(), ...created.map(({ client }) => client)]
    return Math.max(0, ...taken.map((id) => Number(id.slice('u'.length))))
  }

  function reserve(client: ClientId, home: NodeId): void {
    created.push({ runId: workbench.runId, client, home })
  }

  function newClient(node: NodeId | null): { client: ClientId; home?: NodeId } {
    const client = `u${clientCount() + 1}`
    const listed = ownClientsIn(workbench.experiment, workbench.ids)
    const openHomes = [...own.openClients.map((id) => listed.get(id)!), ...created.map((one) => one.home)]
    const home = node ?? bestHome(openHomes)
    reserve(client, home)
    // A request that names its node needs no separate home.
    return node === null ? { client, home } : { client }
  }

  /**
   * Describes each node to `homeAmong`, which chooses one. `openHomes` has the home of each of the user's clients that
   * still waits for an answer.
   */
  function bestHome(openHomes: readonly NodeId[]): NodeId {
    const { nodes, ids, cluster, protocol, linkFaults } = workbench
    return homeAmong(
      ids.slice(0, cluster.nodes).map((node, index) => {
        const { up = false, paused, view } = nodes.find((frame) => frame.node === node) ?? {}
        return {
          node,
          isRunning: up && !paused,
          epoch: view?.leads && !protocol?.leadsBriefly ? view.epoch : null,
          cutCount: ids.filter((other) => linkFaults.cut.has(link(node, other))).length,
          hasClients: index < cluster.workload.clients,
          openCount: openHomes.filter((home) => home === node).length,
        }
      }),
    )
  }

  /**
   * Without a `client`, the request gets a new one. Without a `node`, any may answer. Rejects with the host's reason.
   */
  const send = (operation: Operation, client: ClientId | null, node: NodeId | null): Promise<void> =>
    move(() =>
      session.intervene({
        kind: 'ask',
        ...(client === null ? newClient(node) : { client }),
        operation,
        ...(node !== null && { node, once: true }),
        byUser: true,
      }),
    )

  return { send, clientCount, reserve }
})
