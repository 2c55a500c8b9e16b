/**
 * Reads a trace with all its messages, live or recorded, and says for any request what it is waiting for. The answer is a
 * chain of waits that leads from node to node up to an obstacle, such as a crash.
 *
 * `followWait` builds that chain from three things that this class provides: the client's attempts, the obstacles that the
 * trace shows (`ObstacleLog`), and the nodes' own statements of what they lack, for which a replayer has their state.
 */
import { isAnswer } from '../../measure/availability/answer.ts'
import type { CurrentCluster } from '../../measure/disruption/current-cluster.ts'
import { isClientRefusal } from '../../model/clients/rejection.ts'
import type { Response } from '../../model/envelope.ts'
import { isClient, type Address, type ClientId, type NodeId } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'
import { isReply } from '../../model/operation.ts'
import { failureShownUs, type WaitChain, type WaitingRequest } from '../../model/results/wait-chain.ts'
import type { RequestSubject, Wait, WaitSubject } from '../../model/wait.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { Replayer } from '../replayer.ts'
import { followNodeWait, followWait, type Attempts, type Evidence } from './follow-wait.ts'
import { ObstacleLog, type WaitPeriod } from './obstacle-log.ts'
import { PassageLog, type SavedPassages } from './passage-log.ts'

/** A client's latest request, unless that was answered. */
export interface TracedRequest {
  readonly request: RequestSubject
  readonly sinceUs: number
  /** The client's previous request got no answer either. */
  readonly followsFailure: boolean
  /** The nodes that the client has tried and that have not served it, the latest last. */
  readonly asked: Set<NodeId>
  refusal: Attempts['refusal']
  isAttemptLost: boolean
  /** If it ended without an answer, the time and its chain then. */
  failure: { readonly atUs: number; readonly chain: WaitChain | null } | null
}

/** A request takes a few messages and writes in turn, so one that takes this part of the deadline is slow. */
const slowShareOfDeadline = 1 / 4

export class WaitTracer {
  readonly #deadlineUs: number
  readonly #replayer: Replayer | null
  readonly #cluster: CurrentCluster
  readonly #passages: PassageLog
  readonly #log: ObstacleLog
  readonly #requests = new Map<ClientId, TracedRequest>()
  /** The replies in flight, by message id. */
  readonly #responses = new Map<number, Response & { readonly isUnexplained: boolean }>()

  /** The caller feeds the replayer, and the tracer the cluster. Without a replayer, no node states a wait, and a chain has only the client's step. */
  constructor(deadlineUs: number, replayer: Replayer | null, cluster: CurrentCluster, saved?: SavedPassages) {
    this.#deadlineUs = deadlineUs
    this.#replayer = replayer
    this.#cluster = cluster
    this.#passages = new PassageLog(saved)
    this.#log = new ObstacleLog(slowShareOfDeadline * deadlineUs, cluster, this.#passages)
  }

  get requests(): ReadonlyMap<ClientId, TracedRequest> {
    return this.#requests
  }

  observe(event: TraceEvent): void {
    this.#cluster.observe(event)
    this.#passages.observe(event)
    if (event.kind === 'sent') this.#onSent(event)
    else if (event.kind === 'delivered' || event.kind === 'dropped') this.#onMessageEnd(event)
    else if (event.kind === 'invoked') this.#onInvoked(event)
    else if (event.kind === 'completed') this.#onCompleted(event)
    else if (event.kind === 'crashed') this.#onCrashed(event.node)
  }

  /** The overdue requests for which a chain can be found, the longest waiting first. */
  overdue(nowUs: number, countMax: number): WaitingRequest[] {
    const longestFirst = [...this.#requests.values()]
      .filter((traced) => this.#isOverdue(traced, nowUs))
      .sort((a, b) => a.sinceUs - b.sinceUs)
    const found: WaitingRequest[] = []
    for (const traced of longestFirst) {
      const { request, sinceUs, failure } = traced
      const { client, seq, operation } = request
      const chain = failure === null ? this.chainOf(traced, nowUs) : failure.chain
      if (chain !== null)
        found.push({ client, seq, operation, sinceUs, failedUs: failure?.atUs ?? null, chain })
      if (found.length === countMax) break
    }
    return found
  }

  /** `nowUs` is not before the last event. */
  chainOf(
    { request, sinceUs, asked, refusal, isAttemptLost }: TracedRequest,
    nowUs: number,
  ): WaitChain | null {
    const isBackingOff = refusal !== null && nowUs - refusal.atUs > slowShareOfDeadline * this.#deadlineUs
    // Several steps ask a node about the request itself, so those answers are cached.
    const requestWaits = new Map<NodeId, Wait | null>()
    const waitOf = (node: NodeId, subject: WaitSubject): Wait | null => {
      if (subject !== request) return this.#waitOf(node, subject)
      return requestWaits.getOrInsertComputed(node, () => this.#waitOf(node, subject))
    }
    return followWait(
      { request, asked, refusal, isBackingOff, isAttemptLost },
      { ...this.#evidence({ sinceUs, nowUs }), waitOf },
    )
  }

  nodeChainOf(node: NodeId, subject: WaitSubject, period: WaitPeriod): WaitChain | null {
    return followNodeWait(node, subject, this.#evidence(period))
  }

  isWorking(node: NodeId): boolean {
    return this.#log.isWorking(node)
  }

  /** Whether the node has the request and is working on it, rather than refusing it. */
  holdsRequest(node: NodeId, request: RequestSubject): boolean {
    return this.#waitOf(node, request)?.refuses === false
  }

  /** Whether the request or a reply to it is in flight, or the reply waits for its node's disk. */
  isUnderWay({ request, asked, sinceUs }: TracedRequest): boolean {
    const { gated } = this.#evidence({ sinceUs, nowUs: sinceUs })
    return [...asked].some(
      (node) =>
        this.#log.isUnderWay(request.client, {
          kind: 'node',
          node,
          messages: ['Response'],
          about: request,
        }) || gated(node, request.client).length > 0,
    )
  }

  #evidence(period: WaitPeriod): Evidence {
    // A node holds its messages back ("gates" them) until the writes before them are durable.
    const gated = (from: NodeId, to: Address): Message[] =>
      (this.#replayer?.nodes.get(from)?.gatedMessages ?? []).flatMap((one) =>
        one.to === to ? one.message : [],
      )
    return { log: this.#log, period, waitOf: (node, subject) => this.#waitOf(node, subject), gated }
  }

  /**
   * A request is overdue after the deadline, or at once if it follows a failed one. A failed request stays listed for a
   * while, so that its reason can be read.
   */
  #isOverdue({ sinceUs, followsFailure, failure }: TracedRequest, nowUs: number): boolean {
    if (failure !== null) return nowUs - failure.atUs <= failureShownUs
    return followsFailure || nowUs - sinceUs > this.#deadlineUs
  }

  #waitOf(node: NodeId, subject: WaitSubject): Wait | null {
    if (!this.#log.isWorking(node)) return null
    try {
      return this.#replayer?.nodes.get(node)?.waitOf(subject) ?? null
    } catch {
      // A fault may have corrupted the node's state. The wait is then unknown, but the run must go on.
      return null
    }
  }

  #onInvoked({ client, op: seq, operation, timeUs }: EventOf<'invoked'>): void {
    const failedUs = this.#requests.get(client)?.failure?.atUs ?? -Infinity
    this.#requests.set(client, {
      request: { kind: 'request', client, seq, operation },
      sinceUs: timeUs,
      followsFailure: timeUs - failedUs <= failureShownUs,
      asked: new Set(),
      refusal: null,
      isAttemptLost: false,
      failure: null,
    })
  }

  #onCompleted(event: EventOf<'completed'>): void {
    const { client, reason, timeUs: atUs } = event
    const traced = this.#requests.get(client)
    if (traced === undefined || isAnswer(event)) {
      this.#requests.delete(client)
      return
    }
    if (reason !== null && isClientRefusal(reason)) traced.refusal = { by: client, reason, atUs }
    traced.failure = { atUs, chain: this.chainOf(traced, atUs) }
  }

  #onSent({ id, from, to, message }: EventOf<'sent'>): void {
    if (message.type === 'Response' && isClient(to)) {
      const { reply } = message as Response
      const request = this.#requests.get(to)?.request
      const isRefused =
        request !== undefined && isReply(reply) && reply.kind !== 'done' && reply.kind !== 'redirected'
      this.#responses.set(id, {
        ...(message as Response),
        isUnexplained: isRefused && this.#waitOf(from, request)?.refuses !== true,
      })
      return
    }
    const traced = this.#requests.get(from)
    if (traced === undefined) return
    // Deleting it first makes the node the last of the set.
    traced.asked.delete(to)
    traced.asked.add(to)
    traced.refusal = null
    traced.isAttemptLost = false
  }

  #onCrashed(node: NodeId): void {
    for (const traced of this.#requests.values())
      if ([...traced.asked].at(-1) === node) traced.isAttemptLost = true
  }

  #onMessageEnd({ kind, id, from, to, timeUs }: EventOf<'delivered' | 'dropped'>): void {
    if (kind === 'dropped') {
      const [client, node] = isClient(from) ? [from, to] : [to, from]
      const attempt = this.#requests.get(client)
      if (attempt !== undefined && [...attempt.asked].at(-1) === node) attempt.isAttemptLost = true
    }
    const response = this.#responses.get(id)
    if (response === undefined) return
    this.#responses.delete(id)
    const traced = this.#requests.get(to)
    if (kind === 'dropped' || traced?.request.seq !== response.seq || !isReply(response.reply)) return
    const { reply } = response
    if (reply.kind === 'done') {
      traced.asked.delete(from)
      return
    }
    traced.refusal = {
      by: from,
      reason: reply.reason,
      atUs: timeUs,
      to: reply.kind === 'redirected' ? reply.to : null,
      isUnexplained: response.isUnexplained,
    }
  }
}
