/** A cluster of the `etcd` on PATH, on free loopback ports. A member's data folder survives when it is killed. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { reasonOf, UserError } from '../../../../contract/user-error.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { Input } from '../../../../core/model/input.ts'
import type { NodeView } from '../../../../core/model/display/node-view.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import { stderrNote, type ExternalSystem, type PushEffects, type SystemContext } from '../external-system.ts'
import { LoopbackNetwork, proxyMethod } from '../network/loopback-network.ts'
import { loopbackUrl } from '../network/ports.ts'
import type { NetworkRules, ProxyMethod } from '../network/tcp-proxy.ts'
import type { NodeProcess } from '../node-process.ts'
import { Gateway } from './gateway.ts'
import { MemberClient, type Leaders } from './member-client.ts'

interface Member {
  readonly process: NodeProcess
  readonly client: MemberClient
}

/** The time that a new cluster may take to elect a leader, in addition to its election timeouts. */
const startMs = 60_000

export class LocalCluster implements ExternalSystem {
  readonly #context: SystemContext
  readonly #method: ProxyMethod
  readonly #token = randomUUID()
  readonly #leaders: Leaders = new Map()
  readonly #members = new Map<NodeId, Member>()
  #opening: Promise<LoopbackNetwork> | null = null
  #network: LoopbackNetwork | null = null
  #isClosed = false

  /** etcd cannot have an address per peer, but names itself in every request that carries Raft messages. */
  constructor(
    context: SystemContext,
    method: ProxyMethod = proxyMethod() === 'socket' ? 'socket' : 'header',
  ) {
    this.#context = context
    this.#method = method
  }

  /** The first start waits for a leader. A restart does not: the cluster may lack a quorum until a later fault heals. */
  async start(node: NodeId, push: PushEffects): Promise<void> {
    const network = await (this.#opening ??= this.#openNetwork())
    this.#network = network
    if (this.#isClosed) return
    await network.accept(node)
    const process = await this.#spawn(node, network, push)
    if (this.#isClosed) return
    const keys = { prefix: '', isSerializable: this.#context.config['read'] === 'serializable' }
    const client = new MemberClient(
      new Gateway(loopbackUrl(network.listenPort(node, 'client'))),
      keys,
      push,
      this.#leaders,
    )
    const isRestart = this.#members.has(node)
    this.#members.set(node, { process, client })
    if (isRestart) void client.watch()
    else await this.#waitForLeader(node, { process, client })
  }

  input(node: NodeId, input: Input): void {
    this.#members.get(node)?.client.input(input)
  }

  async signal(node: NodeId, action: 'kill' | 'pause' | 'resume'): Promise<void> {
    const member = this.#members.get(node)
    if (action === 'kill') {
      this.#network?.refuse(node)
      member?.client.close()
    }
    await member?.process[action]()
  }

  links(rules: NetworkRules): void {
    this.#network?.setRules(rules)
  }

  describe(node: NodeId): Partial<NodeView> {
    const client = this.#members.get(node)?.client
    if (client === undefined) return {}
    const [leader = null] = [...this.#members].find(([, other]) => client.follows(other.client)) ?? []
    return { ...client.view(), leader }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    for (const { client } of this.#members.values()) client.close()
    await this.#opening?.then(
      (network) => network.close(),
      () => {},
    )
  }

  #openNetwork(): Promise<LoopbackNetwork> {
    const { nodes, experiment, processes } = this.#context
    return LoopbackNetwork.open({
      nodes,
      ports: ['client', 'peer'],
      seed: experiment.seed,
      method: this.#method,
      callerHeader: 'X-PeerURLs',
      processesOf: (node) => processes.pidsOf(node),
      onEvidence: () => {},
      onFailure: (error) =>
        this.#context.abort(nodes[0]!, textFor('proxy.failed', { reason: reasonOf(error) })),
    })
  }

  async #spawn(node: NodeId, network: LoopbackNetwork, push: PushEffects): Promise<NodeProcess> {
    const missing = textFor('etcd.notInstalled')
    const member: NodeProcess = await this.#context.processes.spawn({
      node,
      command: 'etcd',
      args: Object.entries(this.#flags(node, network)).map(([name, value]) => `--${name}=${value}`),
      env: withoutEtcdSettings(),
      whenMissing: textFor('etcd.macOsHint', { problem: missing }),
      onStderr: (line) => push([stderrNote(line)]),
      onExit: (action) =>
        this.#context.abort(
          node,
          member.withLastLines(textFor('etcd.memberProblem', { node, problem: action })),
        ),
    })
    return member
  }

  /** The member's command-line flags. Settings whose defaults differ between etcd versions are set explicitly. */
  #flags(node: NodeId, network: LoopbackNetwork): { readonly [name: string]: string } {
    const { config, processes, nodes } = this.#context
    const client = loopbackUrl(network.listenPort(node, 'client'))
    const peerUrl = (peer: NodeId): string => loopbackUrl(network.dialPort(node, peer, 'peer'))
    return {
      name: node,
      'data-dir': join(processes.folder, node),
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': loopbackUrl(network.listenPort(node, 'peer')),
      'initial-advertise-peer-urls': peerUrl(node),
      'initial-cluster': nodes.map((peer) => `${peer}=${peerUrl(peer)}`).join(','),
      'initial-cluster-state': 'new',
      'initial-cluster-token': this.#token,
      'heartbeat-interval': String(config['heartbeatMs']),
      'election-timeout': String(config['electionTimeoutMs']),
      'pre-vote': String(config['preVote']),
      'enable-grpc-gateway': 'true',
    }
  }

  /** Stays pending if the process exits first, which ends the run. */
  #waitForLeader(node: NodeId, { process, client }: Member): Promise<void> {
    const seconds = Math.ceil((startMs + 4 * Number(this.#context.config['electionTimeoutMs'])) / 1000)
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        reject(new UserError(process.withLastLines(textFor('etcd.memberFoundNoLeader', { node, seconds }))))
      }, seconds * 1000)
      void process.exited.then(() => clearTimeout(timer))
      void client.watch(() => {
        clearTimeout(timer)
        resolve()
      })
    })
  }
}

/** etcd takes settings from `ETCD_*` variables, which could open other ports or join another cluster. */
function withoutEtcdSettings(): NodeJS.ProcessEnv {
  const names = Object.keys(process.env).filter(
    (name) => name.startsWith('ETCD_') && name !== 'ETCD_UNSUPPORTED_ARCH',
  )
  return Object.fromEntries(names.map((name) => [name, undefined]))
}
