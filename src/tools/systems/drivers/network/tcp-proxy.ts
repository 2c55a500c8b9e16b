/**
 * The TCP proxy between the nodes of a cluster, which partitions and delays them without root privileges.
 *
 * Fault model: a cut from a to b holds the bytes and the end of stream in that direction, whichever node dialled, and
 * delivers them when it heals. A new connection reaches its callee only once the caller's direction is open. A delay
 * applies to each chunk of bytes and keeps their order. A caller that is no known node is held by every cut of the
 * callee's links, so nothing leaks through a cut. The kernel still completes a handshake with the proxy during a cut, and UDP
 * never passes through it.
 */
import { once } from 'node:events'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { reasonOf, UserError } from '../../../../contract/user-error.ts'
import { prng, type Prng } from '../../../../core/base/prng.ts'
import { delayBy, type NetworkRule } from '../../../../core/fault/network.ts'
import { link } from '../../../../core/fault/partition.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { SystemNote } from '../../../../core/model/external/system-note.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import { loopback } from './ports.ts'
import { directConnections, SocketTable, udpOwners, type Roots } from './socket-table.ts'

/**
 * How the proxy knows a caller: by the process that owns its `socket`, by a listener `per-peer`, or by an HTTP `header`
 * in which the caller names its own advertised address. With `none`, the nodes connect directly.
 */
export type ProxyMethod = 'socket' | 'per-peer' | 'header' | 'none'

/** The rules in force, by the id of their fault. */
export type NetworkRules = ReadonlyMap<string, NetworkRule>

export type NetworkEvidence = Extract<
  SystemNote,
  { kind: 'acted' | 'bypass' | 'unidentified' | 'udp' | 'unobserved' }
>

/** One listener of the proxy. */
export interface Route {
  /** The only node that is told this port, if there is a listener per peer. */
  readonly from: NodeId | null
  readonly to: NodeId
  readonly portName: string
  readonly dialPort: number
  readonly listenPort: number
}

export interface ProxyPlan {
  readonly method: ProxyMethod
  /** The header's name, for the method `header`. */
  readonly callerHeader?: string
  readonly nodes: readonly NodeId[]
  readonly routes: readonly Route[]
  readonly seed: number
}

export interface ProxyOwner {
  roots(): Promise<Roots>
  onEvidence(evidence: NetworkEvidence): void
}

interface Connection {
  readonly route: Route
  caller: NodeId | null
}

type Direction = 'to-callee' | 'to-caller'

type StreamItem = Buffer | 'end' | 'close' | 'reset'

/** A sender is no longer read once this much is held or delayed, as by a full TCP window. */
const queueBytesMax = 4 * 1024 * 1024
const bypassScanMs = 1_000
/** Enough to find the caller's header when it is split between two chunks. */
const overlapLength = 100

export class TcpProxy {
  readonly #plan: ProxyPlan
  readonly #owner: ProxyOwner
  readonly #prng: Prng
  readonly #listeners = new Map<Route, Server>()
  readonly #reported = new Set<string>()
  /** The held connections and deliveries, which are tried again when the rules change. */
  readonly #held = new Set<() => void>()
  #rules: NetworkRules = new Map()
  #hasHadRules = false
  #nextTable: Promise<SocketTable> | null = null
  #scanTimer: NodeJS.Timeout | undefined

  constructor(plan: ProxyPlan, owner: ProxyOwner) {
    this.#plan = plan
    this.#owner = owner
    this.#prng = prng(plan.seed, 'proxy')
  }

  async accept(node: NodeId): Promise<void> {
    const routes = this.#plan.routes.filter((route) => route.to === node && !this.#listeners.has(route))
    await Promise.all(routes.map((route) => this.#listen(route)))
  }

  /** Peers of a dead node must get "connection refused", as they would without a proxy. */
  refuse(node: NodeId): void {
    for (const [route, listener] of this.#listeners) {
      if (route.to !== node) continue
      listener.close()
      this.#listeners.delete(route)
    }
  }

  setRules(rules: NetworkRules): void {
    const hadRules = this.#rules.size > 0
    this.#rules = rules
    this.#hasHadRules ||= rules.size > 0
    const held = [...this.#held]
    this.#held.clear()
    for (const retry of held) retry()
    clearInterval(this.#scanTimer)
    if (rules.size > 0) this.#scanTimer = setInterval(() => void this.findBypasses(), bypassScanMs)
    if (hadRules || rules.size > 0) void this.findBypasses()
  }

  /** A node that has learnt a peer's real address goes around the proxy, and no fault applies to that connection. Nor does one apply to UDP. */
  async findBypasses(): Promise<void> {
    const { method } = this.#plan
    if (method !== 'socket' && !(method === 'per-peer' && this.#hasHadRules)) return
    const sockets = await (await this.#socketTable()).all()
    if (this.#hasHadRules && sockets === null) this.#report({ kind: 'unobserved', what: 'connections' })
    if (this.#hasHadRules) for (const owner of udpOwners(sockets ?? [])) this.#report({ kind: 'udp', owner })
    for (const { from, to, port } of directConnections(sockets ?? [])) {
      const portName = this.#plan.routes.find(({ listenPort }) => listenPort === port)?.portName ?? null
      this.#report({ kind: 'bypass', from, to, port, portName })
    }
  }

  async #listen(route: Route): Promise<void> {
    const options = { noDelay: true, allowHalfOpen: true, pauseOnConnect: true }
    const listener = createServer(options, (socket) => void this.#onConnection(socket, route))
    this.#listeners.set(route, listener)
    try {
      await once(listener.listen(route.dialPort, loopback), 'listening')
    } catch (error) {
      this.#listeners.delete(route)
      const values = { node: route.to, port: String(route.dialPort), reason: reasonOf(error) }
      throw new UserError(textFor('proxy.cannotListen', values))
    }
  }

  async #onConnection(incoming: Socket, route: Route): Promise<void> {
    // An error is followed by `close`, which is forwarded.
    incoming.on('error', () => {})
    const connection: Connection = { route, caller: route.from }
    const { remotePort = 0 } = incoming
    if (this.#plan.method === 'socket')
      connection.caller = (await this.#socketTable()).callerOf(remotePort, route.dialPort)
    if (this.#plan.method === 'header') this.#readCallerHeader(incoming, connection)
    const open = (): void => {
      if (incoming.destroyed) return
      if (this.#isHeld(connection, 'to-callee')) return void this.#held.add(open)
      const outgoing = connect({ host: loopback, port: route.listenPort, noDelay: true, allowHalfOpen: true })
      outgoing.on('error', () => {})
      this.#forward(incoming, outgoing, connection, 'to-callee')
      this.#forward(outgoing, incoming, connection, 'to-caller')
    }
    open()
  }

  /** Callers that arrive together share one reading, which begins after the last of them has connected. */
  #socketTable(): Promise<SocketTable> {
    return (this.#nextTable ??= this.#owner.roots().then((roots) => {
      this.#nextTable = null
      return new SocketTable(roots)
    }))
  }

  /** This listener precedes the forwarding one, so a cut already applies to the chunk that names the caller. */
  #readCallerHeader(incoming: Socket, connection: Connection): void {
    const header = new RegExp(`\\r\\n${this.#plan.callerHeader}: *\\S+:(\\d+)\\r\\n`, 'i')
    let seen = ''
    incoming.on('data', (chunk: Buffer) => {
      if (connection.caller !== null) return
      seen = seen.slice(-overlapLength) + chunk.toString('latin1')
      const port = Number(header.exec(seen)?.[1])
      connection.caller = this.#plan.routes.find(({ dialPort }) => dialPort === port)?.to ?? null
    })
  }

  #forward(source: Socket, target: Socket, connection: Connection, direction: Direction): void {
    const queue: { readonly dueMs: number; readonly item: StreamItem }[] = []
    let queuedBytes = 0
    let timer: NodeJS.Timeout | undefined
    const deliver = (): void => {
      while (queue.length > 0) {
        if (this.#isHeld(connection, direction)) {
          this.#held.add(deliver)
          break
        }
        const { dueMs, item } = queue[0]!
        if (dueMs > 0 && dueMs > performance.now()) {
          clearTimeout(timer)
          timer = setTimeout(deliver, Math.ceil(dueMs - performance.now()))
          break
        }
        queue.shift()
        // Node cannot reset a socket that it has begun to shut down.
        if (item === 'reset' && target.writable) target.resetAndDestroy()
        else if (item === 'close' || item === 'reset') target.destroySoon()
        else if (item === 'end') target.end()
        else {
          queuedBytes -= item.length
          if (target.writable) target.write(item)
        }
      }
      if (queuedBytes > queueBytesMax || target.writableNeedDrain) source.pause()
      else source.resume()
    }
    const enqueue = (item: StreamItem): void => {
      const delayMs = this.#delayMs(connection, direction)
      queue.push({ dueMs: delayMs === 0 ? 0 : performance.now() + delayMs, item })
      if (typeof item !== 'string') queuedBytes += item.length
      deliver()
    }
    source.on('data', enqueue)
    source.on('end', () => enqueue('end'))
    source.on('close', () => enqueue(wasReset(source) ? 'reset' : 'close'))
    target.on('drain', deliver).on('close', deliver)
    source.resume()
  }

  /** Call it only when there is something to hold: it reports the cuts that do. */
  #isHeld({ route, caller }: Connection, direction: Direction): boolean {
    if (this.#rules.size === 0) return false
    const cutsOf = (node: NodeId): [string, NetworkRule][] =>
      this.#rulesOn(node, route.to, direction).filter(([, { kind }]) => kind === 'cut' || kind === 'clog')
    if (caller !== null) {
      const cuts = cutsOf(caller)
      for (const [fault] of cuts) this.#report({ kind: 'acted', fault })
      return cuts.length > 0
    }
    // The header is found only by reading the stream.
    if (this.#plan.method === 'header' || this.#plan.nodes.every((node) => cutsOf(node).length === 0))
      return false
    this.#report({ kind: 'unidentified', to: route.to, portName: route.portName })
    return true
  }

  #delayMs({ route, caller }: Connection, direction: Direction): number {
    if (this.#rules.size === 0 || caller === null) return 0
    let delayUs = 0
    for (const [fault, rule] of this.#rulesOn(caller, route.to, direction)) {
      if (rule.kind !== 'delay') continue
      delayUs += delayBy(rule, this.#prng)
      this.#report({ kind: 'acted', fault })
    }
    return delayUs / 1000
  }

  #rulesOn(caller: NodeId, callee: NodeId, direction: Direction): [string, NetworkRule][] {
    const id = direction === 'to-callee' ? link(caller, callee) : link(callee, caller)
    return [...this.#rules].filter(([, { links }]) => links.includes(id))
  }

  #report(evidence: NetworkEvidence): void {
    const id = JSON.stringify(evidence)
    if (this.#reported.has(id)) return
    this.#reported.add(id)
    this.#owner.onEvidence(evidence)
  }
}

function wasReset({ errored }: Socket): boolean {
  return errored !== null && 'code' in errored && errored.code === 'ECONNRESET'
}
