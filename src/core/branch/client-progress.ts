/** Reconstructs the clients' attempts and queued requests from a trace. */
import { required } from '../base/assert.ts'
import { canonicalJson } from '../base/canonical-json.ts'
import { jsonDifference } from '../base/json-difference.ts'
import type { Json } from '../base/json.ts'
import { prng } from '../base/prng.ts'
import type { Request, Response } from '../model/envelope.ts'
import { type ClientId, type NodeId, clientIds, isClient } from '../model/identity.ts'
import { type Operation, isReply } from '../model/operation.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import type { ClientProgress } from '../workload/client-snapshot.ts'
import { type WorkloadSettings, operationSource } from '../workload/workload.ts'

interface TrackedClient extends ClientProgress {
  target: NodeId | null
  readonly queued: ClientProgress['queued'][number][]
  readonly results: Map<number, { readonly operation: Operation; readonly value: Json }>
  attempts: number
  inDoubt: boolean
  readonly callsUs: Map<NodeId, number>
  readonly answers: Map<NodeId, string>
  invoked: EventOf<'invoked'> | null
  /** The requests and responses of the outstanding operation, by id. */
  readonly messages: Map<number, EventOf<'sent'>>
}

/** A fold over a full trace. An operation is in doubt unless each earlier attempt was refused or redirected. */
export class ClientTracker {
  readonly #clients: Map<ClientId, TrackedClient>
  readonly #keepsResults: boolean

  get saved(): ReadonlyMap<ClientId, TrackedClient> {
    return this.#clients
  }

  constructor(workload: WorkloadSettings, saved?: ClientTracker['saved']) {
    this.#keepsResults = operationSource(workload, 0, prng(0, 'workload')).onResult !== undefined
    this.#clients = new Map(saved ?? clientIds(workload.clients).map((id) => [id, unused()]))
  }

  of(client: ClientId): ClientProgress {
    return required(this.#clients.get(client), `${client} is a client of the run.`)
  }

  observe(event: TraceEvent): void {
    const { kind } = event
    if (kind === 'crashed') {
      for (const client of this.#clients.values())
        if (client.callsUs.delete(event.node)) client.inDoubt = true
    } else if (kind === 'intervened' && event.deed.kind === 'ask') {
      const client = this.#clients.getOrInsertComputed(event.deed.client, unused)
      const isRetry = client.isDirected && event.deed.node !== undefined && event.deed.once !== true
      if (!isRetry) client.queued.push(event.deed)
    } else if (kind === 'invoked' || kind === 'completed') this.#onOperation(event)
    else if (kind === 'sent' || kind === 'delivered' || kind === 'dropped') {
      const client = this.#clients.get(event.from) ?? this.#clients.get(event.to)
      if (client === undefined) return
      if (kind === 'sent') onSent(client, event)
      else onArrival(client, event)
    }
  }

  #onOperation(event: EventOf<'invoked' | 'completed'>): void {
    const client = this.#clients.get(event.client)
    if (client === undefined) return
    const { invoked, queued } = client
    Object.assign(client, idle())
    if (event.kind === 'invoked') {
      const index = queued.findIndex(({ operation }) => jsonDifference(operation, event.operation) === null)
      const { node, once = false } = index === -1 ? {} : queued.splice(index, 1)[0]!
      client.invoked = event
      if (node !== undefined) Object.assign(client, { target: node, isDirected: !once, isPinned: once })
    } else if (this.#keepsResults && event.outcome === 'ok' && invoked !== null)
      client.results.set(event.op, { operation: invoked.operation, value: event.value })
  }
}

function unused(): TrackedClient {
  return { target: null, queued: [], results: new Map(), ...idle() }
}

function idle(): Omit<TrackedClient, 'target' | 'queued' | 'results'> {
  return {
    invoked: null,
    isDirected: false,
    isPinned: false,
    attempts: 0,
    inDoubt: false,
    callsUs: new Map(),
    answers: new Map(),
    messages: new Map(),
  }
}

function onSent(client: TrackedClient, event: EventOf<'sent'>): void {
  if ((event.message as Request | Response).seq !== client.invoked?.op) return
  client.messages.set(event.id, event)
  if (isClient(event.to)) return
  client.inDoubt ||= client.callsUs.size > 0 || client.answers.size > 0
  // The requests of a broadcast share a time, and are one attempt.
  if (![...client.callsUs.values()].includes(event.timeUs)) {
    client.attempts++
    client.callsUs.clear()
    client.target = event.to
  }
  client.callsUs.set(event.to, event.timeUs)
}

function onArrival(client: TrackedClient, event: EventOf<'delivered' | 'dropped'>): void {
  const sent = client.messages.get(event.id)
  if (sent === undefined) return
  if (event.kind === 'dropped') {
    if (event.reason === 'down' && client.callsUs.get(event.to) === sent.timeUs)
      client.callsUs.delete(event.to)
    return
  }
  const { reply } = (event.message ?? sent.message) as Response
  if (!isClient(event.to) || !isReply(reply)) return
  client.callsUs.delete(event.from)
  if (reply.kind !== 'redirected') client.answers.set(event.from, canonicalJson(reply))
  if (reply.kind === 'done') client.target = event.from
}
