/** A cluster that the user runs, one node per endpoint. Only keys under the run's prefix are touched, and they are removed at the end. */
import type { EtcdCluster } from '../../../../contract/launch.ts'
import { UserError } from '../../../../contract/user-error.ts'
import { assert } from '../../../../core/base/assert.ts'
import type { Json } from '../../../../core/base/json.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { Input } from '../../../../core/model/input.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { ExternalSystem, PushEffects, SystemContext } from '../external-system.ts'
import { Gateway, objectOf, type GatewayError } from './gateway.ts'
import { MemberClient, type Leaders } from './member-client.ts'
import { prefixRange } from './operations.ts'

export class RemoteCluster implements ExternalSystem {
  readonly #cluster: EtcdCluster
  readonly #context: SystemContext
  readonly #leaders: Leaders = new Map()
  readonly #clients = new Map<NodeId, MemberClient>()
  #first: { readonly endpoint: string; readonly clusterId: Json | undefined } | null = null
  #wasUsed = false
  #isStatusRefused = false

  constructor(cluster: EtcdCluster, context: SystemContext) {
    this.#cluster = cluster
    this.#context = context
  }

  /**
   * Reads and deletes the still empty prefix, which verifies that there is a leader and that the user has the
   * permissions that the run needs.
   */
  async start(node: NodeId, push: PushEffects): Promise<void> {
    const { endpoints, prefix, credentials, certificates } = this.#cluster
    const endpoint = endpoints[this.#context.nodes.indexOf(node)]!
    const gateway = new Gateway(endpoint, { credentials, certificates })
    const keys = { prefix, isSerializable: this.#context.config['read'] === 'serializable' }
    const client = new MemberClient(gateway, keys, push, this.#leaders)
    this.#clients.set(node, client)
    for (const method of ['kv/range', 'kv/deleterange']) {
      const result = await gateway.call(method, prefixRange(prefix))
      if (result.kind === 'error') throw new UserError(this.#startProblem(endpoint, result))
      const clusterId = objectOf(result.body['header'])['cluster_id']
      const first = (this.#first ??= { endpoint, clusterId })
      if (clusterId !== first.clusterId)
        throw new UserError(textFor('etcd.differentClusters', { first: first.endpoint, second: endpoint }))
    }
    void client.watch().then((end) => {
      if (end !== 'refused' || this.#isStatusRefused) return
      this.#isStatusRefused = true
      this.#cluster.onStatusRefused?.()
    })
  }

  input(node: NodeId, input: Input): void {
    this.#wasUsed = true
    this.#clients.get(node)?.input(input)
  }

  async signal(node: NodeId, action: string): Promise<void> {
    assert(false, `Faults are not injected into a user's cluster, but ${node} got "${action}".`)
  }

  async close(): Promise<void> {
    const clients = [...this.#clients.values()]
    if (this.#wasUsed) await this.#removeKeys(clients)
    for (const client of clients) client.close()
  }

  /** Waits for the writes in flight, which could otherwise create a key again. Any one member can remove the keys. */
  async #removeKeys(clients: readonly MemberClient[]): Promise<void> {
    const { prefix, onKeysLeft } = this.#cluster
    await Promise.all(clients.map((client) => client.settleWrites()))
    let problem = ''
    for (const { gateway } of clients) {
      const result = await gateway.call('kv/deleterange', prefixRange(prefix))
      if (result.kind === 'response') return
      problem = result.message
    }
    onKeysLeft(problem)
  }

  #startProblem(endpoint: string, { stage, message, cause }: GatewayError): CatalogueText {
    if (cause === 'no-gateway') return textFor('etcd.noJsonGateway', { endpoint })
    if (cause === 'common-name') return textFor('etcd.commonNameRefused', { endpoint })
    if (stage === 'connect') return textFor('etcd.cannotConnect', { endpoint, reason: message })
    if (stage === 'authenticate') return textFor('etcd.authenticationFailed', { endpoint, reason: message })
    if (message === 'etcdserver: user name is empty')
      return textFor('etcd.authenticationRequired', { endpoint })
    return textFor('etcd.keysInaccessible', { prefix: this.#cluster.prefix, endpoint, reason: message })
  }
}
