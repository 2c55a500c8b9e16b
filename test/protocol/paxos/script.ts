import type { Json } from '../../../src/core/base/json.ts'
import { checkTrace } from '../../../src/core/check/run/check-trace.ts'
import { ballotText } from '../../../src/core/model/algorithms/ballot.ts'
import type { NodeId } from '../../../src/core/model/identity.ts'
import { completeConfig, type Config } from '../../../src/core/protocol/contract.ts'
import { paxos } from '../../../src/core/protocol/paxos/machine.ts'
import type { PaxosMessage, PaxosNote } from '../../../src/core/protocol/paxos/messages.ts'
import type { PaxosNode } from '../../../src/core/protocol/paxos/state.ts'
import { ScriptedCluster } from '../scripted-cluster.ts'

/** The decree of the scenarios. */
export const decree = 'd'

export interface ScriptOptions {
  readonly proposers?: number
  readonly acceptors?: number
  readonly config?: Config
  readonly mutant?: string | null
}

/**
 * A scripted Paxos cluster with separate roles, as in the scenario catalogue: by default P1 is n1, P2 is n2, and A1 to
 * A3 are n3 to n5. The proposers are the only learners.
 */
export class PaxosScript extends ScriptedCluster<PaxosNode, PaxosMessage> {
  readonly #config: Config
  #clients = 0

  constructor({ proposers = 2, acceptors = 3, config = {}, mutant = null }: ScriptOptions = {}) {
    const fullConfig = { proposers, acceptors, learners: proposers, ...config }
    super(paxos, { nodes: proposers + acceptors, config: fullConfig, mutant, workload: 'decree' })
    this.#config = fullConfig
  }

  /** Sends a proposal from a new client, and returns the client's name. Nothing is delivered. */
  propose(node: NodeId, value: Json, key = decree): string {
    const client = `c${++this.#clients}`
    const operation = { f: 'propose', key, value } as const
    const position = { seq: this.trace.length + 1, timeUs: this.nowUs }
    this.trace.push({ ...position, kind: 'invoked', client, process: this.#clients, op: 1, operation })
    this.request(node, client, 1, operation)
    return client
  }

  read(node: NodeId, key = decree): unknown {
    const client = `c${++this.#clients}`
    this.request(node, client, 1, { f: 'read', key })
    return this.replyTo(client)
  }

  replyTo(client: string): unknown {
    return this.replies.filter((reply) => reply.client === client).at(-1)?.reply
  }

  /** Delivers Prepare to these acceptors, and their promises to the proposer. */
  prepare(proposer: NodeId, ...acceptors: readonly NodeId[]): void {
    for (const to of acceptors) this.deliver({ type: 'Prepare', from: proposer, to })
    for (const from of acceptors) this.deliver({ type: 'Promise', from, to: proposer })
  }

  /** Delivers Accept to these acceptors, and leaves their responses in flight. */
  accept(proposer: NodeId, ...acceptors: readonly NodeId[]): void {
    for (const to of acceptors) this.deliver({ type: 'Accept', from: proposer, to })
  }

  phase(node: NodeId): string | null {
    return this.state(node).decrees.get(decree)?.campaign?.phase ?? null
  }

  ballot(node: NodeId): string {
    return ballotText(this.state(node).decrees.get(decree)?.campaign?.ballot ?? null)
  }

  /** Returns an acceptor's vote, such as `1.n1 "a"`. */
  vote(node: NodeId): string | null {
    const vote = this.state(node).decrees.get(decree)?.vote ?? null
    return vote === null ? null : `${ballotText(vote.ballot)} ${JSON.stringify(vote.value)}`
  }

  learned(node: NodeId): Json | undefined {
    return this.state(node).learned.get(decree)
  }

  countSent(type: PaxosMessage['type']): number {
    return this.sent.filter(({ message }) => message.type === type).length
  }

  noteCount(kind: PaxosNote['kind']): number {
    return this.trace.filter((event) => event.kind === 'noted' && event.note.kind === kind).length
  }

  /** Returns the names of the checks that the trace violates, including `durable-before-send` and the invariants. */
  violated(): string[] {
    const { tables, invariants, durability } = paxos
    const config = completeConfig(paxos.configFields, this.#config)
    const context = { nodes: this.nodes, config, workload: 'decree' } as const
    const verdicts = checkTrace({ ...context, tables, invariants, durability, checks: null }, this.trace)
    return verdicts.flatMap(({ check, answer }) => (answer === 'illegal' ? [check] : []))
  }
}

export const done = (value: Json): unknown => ({ kind: 'done', value })
