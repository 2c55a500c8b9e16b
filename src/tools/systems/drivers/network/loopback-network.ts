/** The network of a cluster of local processes: their ports, and the proxy between them. */
import { startThread } from '#platform/threads.ts'
import { required } from '../../../../core/base/assert.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { Thread } from '../../../../platform/thread.ts'
import { createCaller, serveCalls, type Caller } from '../../../../platform/worker-call.ts'
import { reservePorts, type Reservation } from './ports.ts'
import type { OwnerCalls, ProxyCalls } from './proxy.worker.ts'
import type { NetworkEvidence, NetworkRules, ProxyMethod, ProxyPlan, Route } from './tcp-proxy.ts'

export interface NetworkOptions extends Omit<ProxyPlan, 'routes'> {
  /** The names of the ports that each node has. */
  readonly ports: readonly string[]
  /** The processes that have been started for the node and still run. Their descendants are found from them. */
  processesOf(node: NodeId): readonly number[]
  /** Each piece of evidence is reported once. */
  onEvidence(evidence: NetworkEvidence): void
  /** The proxy's thread has died. */
  onFailure(error: Error): void
}

/** With `shared` addressing a node has one address for all its peers; with `per-peer`, each can be told another. */
export function proxyMethod(
  addressing: 'shared' | 'per-peer' = 'shared',
  platform: string = process.platform,
): Exclude<ProxyMethod, 'header'> {
  if (platform === 'linux') return 'socket'
  return addressing === 'per-peer' ? 'per-peer' : 'none'
}

export class LoopbackNetwork {
  readonly method: ProxyMethod
  readonly #reservation: Reservation
  readonly #routes: readonly Route[]
  readonly #thread: Thread
  readonly #call: Caller<ProxyCalls>
  readonly #abandon: (error: Error) => void

  static async open(options: NetworkOptions): Promise<LoopbackNetwork> {
    const { nodes, ports, method } = options
    const dialCount = method === 'none' ? 0 : callersOf(options).length
    return new LoopbackNetwork(options, await reservePorts(nodes.length * ports.length * (1 + dialCount)))
  }

  private constructor(options: NetworkOptions, reservation: Reservation) {
    const { nodes, method, callerHeader, seed } = options
    this.method = method
    this.#reservation = reservation
    this.#routes = routesOf(options, [...reservation.ports])
    const routes = method === 'none' ? [] : this.#routes
    const plan: ProxyPlan = {
      method,
      nodes,
      seed,
      routes,
      ...(callerHeader !== undefined && { callerHeader }),
    }
    this.#thread = startThread('proxy', import.meta.url, { data: plan })
    const { call, abandon } = createCaller<ProxyCalls>(this.#thread)
    this.#call = call
    this.#abandon = abandon
    this.#thread.onFailure((error) => {
      abandon(error)
      options.onFailure(error)
    })
    serveCalls(this.#thread, {
      roots: async () => new Map(nodes.map((node) => [node, options.processesOf(node)])),
      onEvidence: (evidence) => options.onEvidence(evidence),
    } satisfies OwnerCalls)
  }

  /** Where the node binds, and where clients connect. No fault applies there. */
  listenPort(node: NodeId, portName: string): number {
    return this.#route(node, node, portName).listenPort
  }

  /** Where one node must dial another. A node advertises the port that it would dial itself. */
  dialPort(from: NodeId, to: NodeId, portName: string): number {
    return this.#route(from, to, portName).dialPort
  }

  /** Lets peers connect to the node. Call it before each start. */
  accept(node: NodeId): Promise<void> {
    return this.#call('accept', node)
  }

  /** From now on, the node's peers get "connection refused". */
  refuse(node: NodeId): void {
    this.#call('refuse', node).catch(ignoreEnd)
  }

  setRules(rules: NetworkRules): void {
    this.#call('setRules', rules).catch(ignoreEnd)
  }

  /**
   * Resolves when the connections that now go around the proxy have been reported, or that they cannot be seen.
   * It also looks whenever the rules change, and every second while there is one.
   */
  findBypasses(): Promise<void> {
    return this.#call('findBypasses')
  }

  async close(): Promise<void> {
    this.#abandon(new Error('The network is closed.'))
    await this.#thread.end()
    this.#reservation.release()
  }

  #route(from: NodeId, to: NodeId, portName: string): Route {
    const found = this.#routes.find(
      (route) => route.to === to && route.portName === portName && (route.from ?? from) === from,
    )
    return required(found, `There is no route from ${from} to the port ${portName} of ${to}.`)
  }
}

function callersOf({ method, nodes }: NetworkOptions): readonly (NodeId | null)[] {
  return method === 'per-peer' ? nodes : [null]
}

function routesOf(options: NetworkOptions, free: number[]): Route[] {
  return options.nodes.flatMap((to) =>
    options.ports.flatMap((portName) => {
      const listenPort = free.shift()!
      return callersOf(options).map((from) => {
        const dialPort = options.method === 'none' ? listenPort : free.shift()!
        return { from, to, portName, listenPort, dialPort }
      })
    }),
  )
}

/** These calls fail only when the thread has been closed, or has died, which `onFailure` reports. */
function ignoreEnd(): void {}
