import { prng } from '../../src/core/base/prng.ts'
import { damagedRows, markOf } from '../../src/core/model/damage.ts'
import {
  applyWrite,
  emptyDisk,
  type DiskImage,
  type DurableWrite,
  type Key,
} from '../../src/core/model/durable.ts'
import type { Response } from '../../src/core/model/envelope.ts'
import { nodeIds, type Address, type NodeId } from '../../src/core/model/identity.ts'
import type { AdminCommand, Input } from '../../src/core/model/input.ts'
import type { Message } from '../../src/core/model/message.ts'
import type { NodeView } from '../../src/core/model/display/node-view.ts'
import type { Operation, Reply, WorkloadId } from '../../src/core/model/operation.ts'
import { Gate, type NodeDriver } from '../../src/core/node/gate.ts'
import { completeConfig, type Config, type Protocol } from '../../src/core/protocol/contract.ts'
import { standInAuthenticator } from '../../src/core/simulator/stand-in-authenticator.ts'
import type { TraceEventBody, TraceEvent } from '../../src/core/trace/event.ts'

/** A message in flight in a scripted cluster. */
export interface InFlightMessage<M extends Message> {
  readonly id: number
  readonly from: NodeId
  readonly to: NodeId
  readonly message: M
  held: boolean
}

/** Selects messages. An omitted field matches every message. */
export interface MessageFilter {
  readonly type?: string
  readonly from?: NodeId
  readonly to?: NodeId
}

interface NodeRuntime<S> {
  state: S | null
  readonly disk: DiskImage
  /** Holds back the node's messages until its earlier writes are durable. */
  readonly gate: Gate
  /** While true, no write becomes durable until `sync` is called. */
  isStalled: boolean
  timers: Map<string, { readonly dueUs: number; readonly fromUs: number; readonly toUs: number }>
  incarnation: number
}

export interface ScriptSetup {
  readonly nodes: number
  readonly config?: Config
  readonly mutant?: string | null
  readonly workload?: WorkloadId
  /** Rows on a node's disk before its first start. */
  readonly disks?: { readonly [node: NodeId]: readonly DurableWrite[] }
}

/**
 * A cluster that is driven entirely by the test, which fires timers, delivers messages and syncs disks. Writes are
 * durable at once unless syncs are stalled. The notation follows the scenario catalogue.
 */
export class ScriptedCluster<S, M extends Message> {
  readonly nodes: readonly NodeId[]
  readonly trace: TraceEvent[] = []
  readonly flights: InFlightMessage<M>[] = []
  readonly replies: {
    readonly from: NodeId
    readonly client: string
    readonly seq: number
    readonly reply: Reply
  }[] = []
  /** Everything sent so far, delivered or not. */
  readonly sent: { readonly from: NodeId; readonly to: NodeId; readonly message: M }[] = []
  nowUs = 1_000_000
  readonly #protocol: Protocol<S, M>
  readonly #setup: ScriptSetup
  readonly #runtimes: Map<NodeId, NodeRuntime<S>>
  readonly #blockedLinks = new Set<string>()
  readonly #prng = prng(1, 'script')
  #messageCount = 0

  constructor(protocol: Protocol<S, M>, setup: ScriptSetup) {
    this.#protocol = protocol
    this.#setup = setup
    this.nodes = nodeIds(setup.nodes)
    this.#runtimes = new Map(
      this.nodes.map((node) => {
        const disk = emptyDisk(protocol.tables)
        for (const write of setup.disks?.[node] ?? []) applyWrite(disk, write)
        const gate = new Gate(this.#driver(node))
        return [node, { state: null, disk, gate, isStalled: false, timers: new Map(), incarnation: 0 }]
      }),
    )
    for (const node of this.nodes) this.restart(node)
  }

  /** Returns a node's live state. A test may modify it to set up a precondition. */
  state(node: NodeId): S {
    const { state } = this.#runtime(node)
    if (state === null) throw new Error(`${node} is down`)
    return state
  }

  isUp(node: NodeId): boolean {
    return this.#runtime(node).state !== null
  }

  view(node: NodeId): NodeView {
    return this.#protocol.describe(this.state(node))
  }

  disk(node: NodeId): DiskImage {
    return this.#runtime(node).disk
  }

  timers(
    node: NodeId,
  ): ReadonlyMap<string, { readonly dueUs: number; readonly fromUs: number; readonly toUs: number }> {
    return this.#runtime(node).timers
  }

  restart(node: NodeId): void {
    const runtime = this.#runtime(node)
    if (runtime.state !== null) return
    runtime.incarnation++
    this.#emit({ kind: 'started', node, incarnation: runtime.incarnation })
    const { nodes } = this
    const config = completeConfig(this.#protocol.configFields, this.#setup.config ?? {})
    const workload = this.#setup.workload ?? this.#protocol.workloads[0]!
    const disk = new Map([...runtime.disk].map(([table, rows]) => [table, new Map(rows)]))
    runtime.state = this.#protocol.create(
      {
        self: node,
        nodes,
        config,
        workload,
        mutant: this.#setup.mutant ?? null,
        authenticator: standInAuthenticator(node, 1),
      },
      disk,
    )
    this.feed(node, { kind: 'started', nowUs: this.nowUs })
  }

  /** Crashes a node. Volatile state and unsynced writes are lost; messages already sent stay in flight. */
  crash(node: NodeId): void {
    const runtime = this.#runtime(node)
    const lost = runtime.gate.writes.map(({ version }) => version)
    this.#emit({ kind: 'crashed', node, incarnation: runtime.incarnation, lost })
    runtime.gate.close()
    Object.assign(runtime, { state: null, timers: new Map(), isStalled: false })
  }

  /** Crashes a node and restarts it with these rows marked as corrupt; by default all rows. */
  damage(node: NodeId, rows?: { readonly [table: string]: readonly Key[] }): void {
    this.crash(node)
    const disk = this.disk(node)
    const writes = [...disk].flatMap(([table, tableRows]) =>
      [...tableRows]
        .filter(([key]) => rows === undefined || rows[table]?.includes(key))
        .map(([key, value]): DurableWrite => {
          const mark = markOf('corrupt', this.#protocol.identifierOf?.(table, key, value))
          return { kind: 'put', table, key, value: mark }
        }),
    )
    for (const write of writes) applyWrite(disk, write)
    this.#emit({ kind: 'damaged', node, writes, marked: writes.length, mended: 0, unnoticed: 0 })
    this.restart(node)
  }

  /** Returns the nodes that have damaged rows on disk. */
  damaged(): NodeId[] {
    return this.nodes.filter((node) => damagedRows(this.disk(node)).length > 0)
  }

  stallSync(node: NodeId): void {
    this.#runtime(node).isStalled = true
  }

  /** Ends a stall, so that all writes so far become durable. */
  sync(node: NodeId): void {
    this.#runtime(node).isStalled = false
    this.#flush(node)
  }

  /** Fires a timer now, whatever its delay. Returns false if the node has no such timer. */
  fire(node: NodeId, timer: string): boolean {
    if (!this.#runtime(node).timers.delete(timer)) return false
    this.#emit({ kind: 'fired', node, timer })
    this.feed(node, { kind: 'fired', nowUs: this.nowUs, timer })
    return true
  }

  request(node: NodeId, client: string, seq: number, operation: Operation): void {
    this.feed(node, { kind: 'requested', nowUs: this.nowUs, client, seq, operation })
  }

  administer(node: NodeId, command: AdminCommand): void {
    this.feed(node, { kind: 'administered', nowUs: this.nowUs, command })
  }

  /** Delivers a hand-written message as if `from` had sent it. */
  inject(from: NodeId, to: NodeId, message: M): void {
    if (this.isUp(to)) this.feed(to, { kind: 'received', nowUs: this.nowUs, from, message })
  }

  cut(a: NodeId, b: NodeId): void {
    this.cutOneWay(a, b)
    this.cutOneWay(b, a)
  }

  cutOneWay(from: NodeId, to: NodeId): void {
    this.#blockedLinks.add(`${from}>${to}`)
    this.drop({ from, to })
  }

  isolate(node: NodeId): void {
    for (const other of this.nodes) if (other !== node) this.cut(node, other)
  }

  partition(...sides: readonly (readonly NodeId[])[]): void {
    for (const side of sides) {
      for (const node of side) {
        for (const other of this.nodes) if (!side.includes(other)) this.cutOneWay(node, other)
      }
    }
  }

  heal(): void {
    this.#blockedLinks.clear()
  }

  inFlight(filter: MessageFilter = {}): InFlightMessage<M>[] {
    return this.flights.filter((flight) => matches(flight, filter))
  }

  /** Removes the matching messages from the network and returns them. */
  drop(filter: MessageFilter = {}): InFlightMessage<M>[] {
    const dropped = this.inFlight(filter)
    for (const flight of dropped) {
      this.flights.splice(this.flights.indexOf(flight), 1)
      this.#emit({ kind: 'dropped', id: flight.id, from: flight.from, to: flight.to, reason: 'cut' })
    }
    return dropped
  }

  /** Holds the matching messages until they are released; `settle` skips them. */
  hold(filter: MessageFilter): void {
    for (const flight of this.inFlight(filter)) flight.held = true
  }

  release(filter: MessageFilter = {}): void {
    for (const flight of this.inFlight(filter)) flight.held = false
  }

  /** Delivers the matching in-flight messages in send order. The messages that they trigger stay in flight. */
  deliver(filter: MessageFilter = {}): InFlightMessage<M>[] {
    const chosen = this.inFlight(filter)
    for (const flight of chosen) this.#receive(flight)
    return chosen
  }

  /** Delivers the same message once more, now. */
  duplicate(flight: InFlightMessage<M>): void {
    this.inject(flight.from, flight.to, flight.message)
  }

  /** Delivers messages between `nodes` until only held ones are in flight. No timer fires. */
  settle(nodes: readonly NodeId[] = this.nodes): void {
    for (let count = 0; ; count++) {
      const next = this.flights.find(
        (flight) => !flight.held && nodes.includes(flight.from) && nodes.includes(flight.to),
      )
      if (next === undefined) return
      if (count > 100_000) throw new Error('The cluster does not settle.')
      this.#receive(next)
    }
  }

  /** Advances time for `nodes`: due timers fire in order, and messages are delivered before each one. */
  advance(durationUs: number, nodes: readonly NodeId[] = this.nodes): void {
    const untilUs = this.nowUs + durationUs
    for (;;) {
      this.settle(nodes)
      const due = nodes
        .flatMap((node) =>
          [...this.#runtime(node).timers].map(([timer, { dueUs }]) => ({ node, timer, dueUs })),
        )
        .filter(({ dueUs }) => dueUs <= untilUs)
        .sort((a, b) => a.dueUs - b.dueUs)[0]
      if (due === undefined) break
      this.nowUs = Math.max(this.nowUs, due.dueUs)
      this.fire(due.node, due.timer)
    }
    this.nowUs = untilUs
  }

  feed(node: NodeId, input: Input<M>): void {
    const runtime = this.#runtime(node)
    if (runtime.state === null) return
    runtime.gate.execute(this.#protocol.step(runtime.state, input))
    if (!runtime.isStalled) this.#flush(node)
  }

  #driver(node: NodeId): NodeDriver {
    return {
      persist: ({ version, writes }) => this.#emit({ kind: 'wrote', node, version, writes }),
      send: (to, message) => this.#send(node, to, message),
      setTimer: ({ timer, fromUs, toUs }) => {
        const dueUs = this.nowUs + this.#prng.integer(fromUs, toUs)
        this.#runtime(node).timers.set(timer, { dueUs, fromUs, toUs })
      },
      cancelTimer: (timer) => void this.#runtime(node).timers.delete(timer),
      note: (note) => this.#emit({ kind: 'noted', node, note }),
    }
  }

  #flush(node: NodeId): void {
    const { gate, disk } = this.#runtime(node)
    while (gate.writes.length > 0) {
      for (const { writes } of gate.writes) for (const write of writes) applyWrite(disk, write)
      this.#emit({ kind: 'synced', node, upTo: gate.written })
      for (const { done } of gate.open(gate.written))
        if (done !== undefined) this.feed(node, { kind: 'persisted', nowUs: this.nowUs, done })
    }
  }

  #send(from: NodeId, to: Address, message: Message): void {
    const id = ++this.#messageCount
    this.#emit({ kind: 'sent', id, from, to, message })
    if (!this.#runtimes.has(to)) {
      const { seq, reply } = message as Response
      this.replies.push({ from, client: to, seq, reply })
      return
    }
    const flight = { id, from, to, message: message as M, held: false }
    this.sent.push({ from, to, message: flight.message })
    if (this.#blockedLinks.has(`${from}>${to}`)) this.#emit({ kind: 'dropped', id, from, to, reason: 'cut' })
    else this.flights.push(flight)
  }

  #receive(flight: InFlightMessage<M>): void {
    this.flights.splice(this.flights.indexOf(flight), 1)
    const { id, from, to } = flight
    if (!this.isUp(to)) return this.#emit({ kind: 'dropped', id, from, to, reason: 'down' })
    this.#emit({ kind: 'delivered', id, from, to })
    this.feed(to, { kind: 'received', nowUs: this.nowUs, from, message: flight.message })
  }

  #emit(event: TraceEventBody): void {
    this.trace.push({ seq: this.trace.length + 1, timeUs: this.nowUs, ...event })
  }

  #runtime(node: NodeId): NodeRuntime<S> {
    const runtime = this.#runtimes.get(node)
    if (runtime === undefined) throw new Error(`There is no node ${node}.`)
    return runtime
  }
}

function matches<M extends Message>(flight: InFlightMessage<M>, filter: MessageFilter): boolean {
  return (
    (filter.type === undefined || flight.message.type === filter.type) &&
    (filter.from === undefined || flight.from === filter.from) &&
    (filter.to === undefined || flight.to === filter.to)
  )
}
