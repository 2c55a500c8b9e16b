/** Hosts a program that speaks Maelstrom's node protocol, one process per node. */
import type { MaelstromLaunch } from '../../../../contract/launch.ts'
import { required } from '../../../../core/base/assert.ts'
import { prng } from '../../../../core/base/prng.ts'
import { formatNodeRange } from '../../../../core/experiment/validation/fault-problem.ts'
import { isClient, type Address, type ClientId, type NodeId } from '../../../../core/model/identity.ts'
import type { Input } from '../../../../core/model/input.ts'
import {
  maelstromSettings,
  type MaelstromSettings,
} from '../../../../core/model/external/maelstrom-settings.ts'
import type { Operation } from '../../../../core/model/operation.ts'
import type { StaleReadNote, UnmatchedReplyNote } from '../../../../core/model/external/process-note.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import { maelstromSources } from '../../core/workload/maelstrom-sources.ts'
import { stderrNote, type ExternalSystem, type PushEffects, type SystemContext } from '../external-system.ts'
import { expectedReply, replyOf, rpcOf, type Rpc } from './client-rpc.ts'
import { NodeProgram } from './node-program.ts'
import { createServices, type Service } from './services.ts'
import { neighbours } from './topology.ts'
import { payloadOf, traceMessage, type Payload } from './trace-message.ts'
import { isBody, quoteExcerpt, type WireMessage } from './wire-message.ts'

const logMibMax = 32
const logBytesMax = logMibMax * 2 ** 20
/** The storage overhead of a recorded line, in addition to its text. */
const logLineBytes = 100

interface Member {
  readonly id: NodeId
  program: NodeProgram
  push: PushEffects
  /** The remaining part of `logBytesMax`, shared by all the node's incarnations. */
  logBytesLeft: number
}

/** A client's latest request. Replies to earlier requests are ignored. */
interface Call {
  readonly seq: number
  readonly operation: Operation
  readonly to: Member
  readonly rpc: Rpc
  readonly messageId: number
}

export class MaelstromSystem implements ExternalSystem {
  readonly setup: NonNullable<ExternalSystem['setup']>
  readonly #launch: MaelstromLaunch
  readonly #context: SystemContext
  readonly #settings: MaelstromSettings
  readonly #services: ReadonlyMap<string, Service>
  readonly #names: readonly string[]
  readonly #byId = new Map<NodeId, Member>()
  readonly #calls = new Map<ClientId, Call>()
  #messageCount = 0
  /** True until every node has become ready for the first time. The run's clock and network start only then. */
  #isStarting = true

  constructor(launch: MaelstromLaunch, context: SystemContext) {
    const { experiment, nodes } = context
    const { seed, workload } = experiment
    this.#launch = launch
    this.#context = context
    this.#settings = required(maelstromSettings(experiment), 'This is no Maelstrom test.')
    this.#services = createServices(prng(seed, 'services'))
    this.#names = nodes.toSorted((a, b) => Number(a.slice(1)) - Number(b.slice(1)))
    for (const id of nodes)
      this.#byId.set(id, { id, program: this.#newProgram(id), push() {}, logBytesLeft: logBytesMax })
    this.setup = {
      operations: maelstromSources({ ...this.#settings, nodes: nodes.length, keyCount: workload.keys, seed }),
      sharesSchedule: true,
      latencyUs: latencyOf(this.#settings, seed),
      serve: (service, from, message) => {
        const response = this.#serve(service, this.#byId.get(from)!, payloadOf(message))
        return response && traceMessage(response)
      },
    }
  }

  async start(node: NodeId, push: PushEffects): Promise<void> {
    const member = this.#byId.get(node)!
    const { workload, topology } = this.#settings
    member.push = push
    const requests = [
      { type: 'init', node_id: member.id, node_ids: this.#names },
      ...(workload === 'broadcast'
        ? [{ type: 'topology', topology: neighbours(topology, this.#names) }]
        : []),
    ]
    await member.program.start(this.#launch, this.#context.processes, requests)
    this.#isStarting &&= [...this.#byId.values()].some(({ program }) => !program.isReady)
  }

  input(node: NodeId, input: Input): void {
    const member = this.#byId.get(node)!
    if (input.kind === 'received') this.#deliver(member, input.from, payloadOf(input.message))
    if (input.kind !== 'requested') return
    const { client, seq, operation } = input
    if (operation.f === 'assign' && operation.rewind === true)
      return member.push([{ kind: 'reply', client, seq, reply: { kind: 'done', value: {} } }])
    const rpc = rpcOf(operation, this.#settings.workload)
    // A poll makes two requests.
    const messageId = this.#settings.workload === 'kafka' ? 2 * seq - 1 : seq
    this.#call(client, { seq, operation, to: member, rpc, messageId })
  }

  async signal(node: NodeId, action: 'kill' | 'pause' | 'resume'): Promise<void> {
    const member = this.#byId.get(node)!
    const { program } = member
    if (action === 'kill') member.program = this.#newProgram(node)
    await program.signal(action)
  }

  async close(): Promise<void> {
    await Promise.all([...this.#byId.values()].map(({ program }) => program.signal('kill')))
  }

  #newProgram(id: NodeId): NodeProgram {
    const member = (): Member => this.#byId.get(id)!
    return new NodeProgram(id, {
      onMessage: (message) => this.#route(member(), message),
      onWire: this.#launch.onWire && ((direction, message) => this.#onWire(direction, message)),
      nextId: () => this.#messageCount++,
      onStderr: (line) => log(member(), line),
      wantsStderr: () => member().logBytesLeft > 0,
      onFailure: (reason) => this.#context.abort(id, reason),
    })
  }

  /** Clients have no latency, so both ends of their messages are reported at once. */
  #onWire(direction: 'send' | 'recv', message: WireMessage): void {
    const isInstant = isClient(direction === 'send' ? message.dest : message.src)
    for (const end of isInstant ? (['send', 'recv'] as const) : [direction])
      this.#launch.onWire!(end, message)
  }

  /** A message travels on the link of the process that wrote it, regardless of its `src`. */
  #route(from: Member, { src, dest, body }: WireMessage): void {
    if (/^c\d+$/.test(dest)) return this.#onReply(from, dest, body)
    const peer = this.#byId.get(dest)
    if (peer === undefined && !this.#services.has(dest)) {
      const serviceNames = [...this.#services.keys()].join(', ')
      return from.program.fail(
        textFor('process.unknownDestination', {
          dest: quoteExcerpt(dest),
          nodes: formatNodeRange(this.#names),
          services: serviceNames,
        }),
      )
    }
    const payload = { body, src: src === from.id ? undefined : src }
    // A node may need a service or a peer to answer `init`.
    if (peer !== undefined && this.#isStarting) return this.#deliver(peer, from.id, payload)
    if (peer === undefined && (this.#isStarting || !from.program.isReady)) {
      const response = this.#serve(dest, from, payload)
      if (response !== null) this.#deliver(from, dest, response)
    } else from.push([{ kind: 'send', to: dest, message: traceMessage(payload) }])
  }

  #deliver(to: Member, from: string, { body, src = from, dest = to.id, stale }: Payload): void {
    if (stale !== undefined) {
      const note: StaleReadNote = { kind: 'staleRead', ...stale }
      to.push([{ kind: 'note', note }])
    }
    if (isClient(dest)) this.#onReply(to, dest, body)
    else to.program.send({ src, dest: to.id, body })
  }

  #serve(service: Address, from: Member, { body: request, src }: Payload): Payload | null {
    if (!isBody(request)) return null
    const { body, stale } = this.#services.get(service)!(request, src ?? from.id)
    const id = request['msg_id']
    const response = id === undefined ? body : { ...body, in_reply_to: id }
    this.#launch.onWire?.('recv', { src: src ?? from.id, dest: service, body: request })
    this.#launch.onWire?.('send', { src: service, dest: src ?? from.id, body: response })
    return { body: response, dest: src, stale }
  }

  #call(client: ClientId, call: Call): void {
    if (call.seq >= (this.#calls.get(client)?.seq ?? 0)) this.#calls.set(client, call)
    call.to.program.send({
      src: client,
      dest: call.to.id,
      body: { ...call.rpc.request, msg_id: call.messageId },
    })
  }

  /** Handles a reply to a client. Any node may reply, not only the node that received the request. */
  #onReply(from: Member, client: ClientId, body: WireMessage['body']): void {
    const call = this.#calls.get(client)
    const id = isBody(body) ? body['in_reply_to'] : undefined
    if (call === undefined || !isBody(body) || id !== call.messageId) {
      const isLate = Number.isInteger(id) && Number(id) >= 1 && Number(id) < (call?.messageId ?? 0)
      const note: UnmatchedReplyNote = {
        kind: 'unmatchedReply',
        client,
        body: quoteExcerpt(JSON.stringify(body)),
      }
      return isLate ? undefined : from.push([{ kind: 'note', note }])
    }
    const { seq, operation, rpc } = call
    const reply = replyOf(operation, rpc, body)
    if (reply === null)
      return from.program.fail(
        textFor('process.unexpectedReply', {
          type: rpc.request.type,
          body: quoteExcerpt(JSON.stringify(body)),
          expected: expectedReply(rpc),
        }),
      )
    const next = reply.kind === 'done' ? (rpc.followUp?.(reply.value) ?? null) : null
    if (next === null) from.push([{ kind: 'reply', client, seq, reply }])
    else this.#call(client, { ...call, rpc: next, messageId: call.messageId + 1 })
  }
}

function log(member: Member, line: string): void {
  member.logBytesLeft -= line.length + logLineBytes
  const end = `[Faultline: this log has reached its limit of ${logMibMax} MiB; the rest is left out]`
  member.push(member.logBytesLeft > 0 ? [stderrNote(line)] : [stderrNote(line), stderrNote(end)])
}

/** As in Maelstrom, messages from and to clients have no latency. */
function latencyOf(
  { latencyMs, latencyDistribution }: MaelstromSettings,
  seed: number,
): (from: Address, to: Address) => number {
  const random = prng(seed, 'latency')
  const factor = {
    constant: () => 1,
    uniform: () => 2 * random.unit(),
    exponential: () => -Math.log(1 - random.unit()),
  }[latencyDistribution]
  return (from, to) => (isClient(from) || isClient(to) ? 0 : Math.round(latencyMs * 1000 * factor()))
}
