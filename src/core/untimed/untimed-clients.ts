/** The clients of an untimed run, and their history. They are the simulator's, directed to a node for each attempt. */
import { prng } from '../base/prng.ts'
import { CheckBudget } from '../check/check-budget.ts'
import { runBuiltInCheck } from '../check/run/run-checkers.ts'
import type { Response } from '../model/envelope.ts'
import type { ClientId, NodeId } from '../model/identity.ts'
import { isReadOnly, type Operation } from '../model/operation.ts'
import type { EventOf, TraceEventBody, TraceEvent } from '../trace/event.ts'
import { HistoryFold } from '../trace/history.ts'
import {
  createClient,
  mayRetry,
  stepClient,
  type Client,
  type ClientEffect,
  type ClientInput,
} from '../workload/client.ts'
import { clientPolicyDefaults } from '../workload/policy/client-policy.ts'
import { createPool, type ClientPool } from '../workload/policy/client-pool.ts'
import type { UntimedSetup } from './untimed-setup.ts'

export type Ask = ClientEffect & { readonly kind: 'ask' }

interface Invocation {
  readonly operationId: number
  readonly client: Client
  readonly invoked: EventOf<'invoked'>
  completed: EventOf<'completed'> | null
}

/** The observations of a run's clients, besides violations. */
export interface Evidence {
  /** The kinds of operation that were invoked, each with whether one succeeded. A read must also return a value. */
  readonly served: { reads?: boolean; updates?: boolean }
  /** Whether a check failed to run, as when the user's specification throws. */
  hasBrokenCheck: boolean
}

const clientsMax = 256
/** A history that takes longer to decide counts as legal, since another run is cheaper. */
const checkStepsMax = 50_000
/** A directed client draws neither a node nor a pause. */
const unusedRandom = prng(0, 'pool')
const thinkUs = { from: 1, to: 1 }

export class UntimedClients {
  readonly #setup: UntimedSetup
  readonly #emit: (event: TraceEventBody) => TraceEvent
  readonly #pool: ClientPool
  readonly #clients: Client[] = []
  /** In order of invocation, without the operations that failed. */
  readonly #invocations: Invocation[] = []
  /** The number of operations that were rejected and will never take effect. */
  failedCount = 0
  /** The time at which an operation last succeeded. */
  lastSuccessUs = -Infinity
  readonly evidence: Evidence = { served: {}, hasBrokenCheck: false }

  constructor(setup: UntimedSetup, emit: (event: TraceEventBody) => TraceEvent) {
    this.#setup = setup
    this.#emit = emit
    this.#pool = createPool(clientPolicyDefaults, setup.nodes, unusedRandom)
  }

  get operationCount(): number {
    return this.#invocations.length
  }

  /** The pending operations that their clients may send again. */
  get retriable(): { readonly operationId: number; readonly operation: Operation }[] {
    return this.#invocations
      .filter(({ completed, client }) => completed === null && mayRetry(client))
      .map(({ operationId, invoked }) => ({ operationId, operation: invoked.operation }))
  }

  hasSucceeded(operationId: number): boolean {
    return this.#invocations.findLast((item) => item.operationId === operationId)?.completed?.outcome === 'ok'
  }

  /** The client that retries the operation, or the first idle one if the operation is new. Null if it cannot be sent. */
  clientFor(operationId: number): Client | null {
    const earlier = this.#invocations.find((invocation) => invocation.operationId === operationId)
    if (earlier !== undefined)
      return earlier.completed === null && mayRetry(earlier.client) ? earlier.client : null
    const idle = this.#clients.find(({ pending }) => pending === null)
    return idle ?? (this.#clients.length < clientsMax ? this.add() : null)
  }

  add(): Client {
    const { nodes, contract } = this.#setup
    const index = this.#clients.length
    const settings = {
      id: `c${index + 1}`,
      home: nodes[0]!,
      nodes,
      thinkUs,
      targeting: 'any',
      processes: clientsMax,
      sessions: contract.sessions,
      replyQuorum: contract.replyQuorum,
      broadcastsRequests: contract.broadcastsRequests,
      restUs: contract.restUs,
      lateMessageUs: contract.lateMessageUs,
    } as const
    const client = createClient(settings, this.#pool, index, () => {
      throw new Error('A directed client has no workload.')
    })
    this.#clients.push(client)
    return client
  }

  /** Returns the requests that the client sends. */
  ask(client: Client, operationId: number, operation: Operation, node: NodeId, nowUs: number): Ask[] {
    return this.#feed(client, { kind: 'prompted', nowUs, operation, node }, operationId)
  }

  receive(to: ClientId, from: NodeId, { seq, reply }: Response, nowUs: number): void {
    const client = this.#clients[Number(to.slice(1)) - 1]
    if (client !== undefined) this.#feed(client, { kind: 'replied', nowUs, seq, from, reply })
  }

  /** Breaks the connections to a node. */
  reset(node: NodeId, nowUs: number): void {
    for (const client of this.#clients) this.#feed(client, { kind: 'reset', nowUs, node })
  }

  /** The checks that the history violates. */
  violations(): string[] {
    if (this.lastSuccessUs === -Infinity) return []
    const { checkSetup: setup } = this.#setup
    const fold = new HistoryFold()
    for (const { invoked, completed } of this.#invocations) {
      fold.observe(invoked)
      if (completed !== null) fold.observe(completed)
    }
    const input = {
      setup,
      trace: [],
      history: fold.history,
      monitor: null,
      assurance: null,
      progress: () => undefined,
      isUnread: true,
    } as const
    return setup.checks!.filter((check) => {
      const verdict = runBuiltInCheck(check, { ...input, budget: new CheckBudget(checkStepsMax) })
      this.evidence.hasBrokenCheck ||= verdict.kind === 'unsupported'
      return verdict.answer === 'illegal'
    })
  }

  #feed(client: Client, input: ClientInput, operationId = 0): Ask[] {
    const { id } = client.settings
    const asks: Ask[] = []
    for (const effect of stepClient(client, input))
      if (effect.kind === 'ask') asks.push(effect)
      else if (effect.kind === 'invoked') {
        const { kind, process, op, operation } = effect
        const invoked = this.#emit({ kind, process, op, operation, client: id }) as EventOf<'invoked'>
        this.#invocations.push({ operationId, client, invoked, completed: null })
        this.evidence.served[isReadOnly(operation) ? 'reads' : 'updates'] ??= false
      } else if (effect.kind === 'completed') {
        const { kind, process, op, outcome, value, reason } = effect
        const completed = this.#emit({ kind, process, op, outcome, value, reason, client: id })
        const index = this.#invocations.findLastIndex((invocation) => invocation.client === client)
        this.#invocations[index]!.completed = completed as EventOf<'completed'>
        if (outcome === 'ok') {
          this.lastSuccessUs = completed.timeUs
          if (!isReadOnly(this.#invocations[index]!.invoked.operation)) this.evidence.served.updates = true
          else if (value !== null) this.evidence.served.reads = true
        }
        if (outcome !== 'fail') continue
        this.#invocations.splice(index, 1)
        this.failedCount++
      }
    return asks
  }
}
