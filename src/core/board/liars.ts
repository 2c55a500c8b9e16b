/**
 * The learner as a Byzantine node. The node runs the correct protocol, and the learner rewrites its messages while they
 * are held. A lie is an `edit` that the liar signs again, so a play with lies is still an ordinary experiment.
 */
import { jsonDifference } from '../base/json-difference.ts'
import { falseReply } from '../fault/false-reply.ts'
import type { BoardRules, HeldMessage, Move } from '../lab/board/board.ts'
import type { Response } from '../model/envelope.ts'
import type { Fault } from '../model/fault.ts'
import { isClient, nodeIdsOf, type NodeId } from '../model/identity.ts'
import type { Handling } from '../model/intervention.ts'
import type { Message } from '../model/message.ts'
import type { Operation } from '../model/operation.ts'
import type { Simulation } from '../simulator/simulation.ts'
import { standInAuthenticator } from '../simulator/stand-in-authenticator.ts'
import type { TraceEvent } from '../trace/event.ts'

type Lies = { readonly [name: string]: () => Message }

export class Liars {
  readonly #rules: BoardRules
  readonly #simulation: Simulation
  /** The fault that marks each liar. */
  readonly #faults = new Map<NodeId, Fault>()
  /** The name of the lie in each rewritten message, by the message's id. */
  readonly #lieNames = new Map<number, string>()
  /** The clients' operations, by client and sequence number. */
  readonly #operations = new Map<string, Operation>()

  constructor(rules: BoardRules, simulation: Simulation) {
    this.#rules = rules
    this.#simulation = simulation
  }

  get nodes(): NodeId[] {
    return [...this.#faults.keys()].sort()
  }

  get faults(): Fault[] {
    return [...this.#faults.values()]
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'invoked') this.#operations.set(`${event.client}/${event.op}`, event.operation)
  }

  /** The checkers leave a node out for good once a fault has made it Byzantine. The fault ends before it alters a message. */
  add(node: NodeId): void {
    if (this.#faults.has(node)) return
    const { nowUs } = this.#simulation
    const period = { atMs: nowUs / 1000, untilMs: (nowUs + 1) / 1000 }
    const fault: Fault = { kind: 'byzantine', target: node, behaviour: 'lie', ...period }
    this.#faults.set(node, fault)
    this.#simulation.inject(fault)
  }

  /** The message, with the name of its lie if it has been rewritten. */
  marked(held: HeldMessage): HeldMessage {
    const lie = this.#lieNames.get(held.id)
    return lie === undefined ? held : { ...held, lie }
  }

  /** `name` is the message as moves write it. */
  movesFor(message: HeldMessage, name: string): Move[] {
    const mayLie = this.#rules.budget === undefined || this.#faults.has(message.from)
    const lies = mayLie && !this.#lieNames.has(message.id) ? Object.keys(this.#liesIn(message)) : []
    return lies.map((lie) => ({ kind: 'lie', message, lie, text: `lie ${name} ${lie}` }))
  }

  /** Makes the sender a liar, and returns the edit that turns its message into the lie. */
  rewrite({ message: held, lie }: Move & { readonly kind: 'lie' }): Handling {
    this.add(held.from)
    this.#lieNames.set(held.id, lie)
    const truth = new Map(Object.entries(held.message))
    const changed = Object.entries(this.#liesIn(held)[lie]!()).filter(
      ([name, value]) => jsonDifference(truth.get(name), value) !== null,
    )
    return { kind: 'edit', members: Object.fromEntries(changed.sort(([a], [b]) => (a < b ? -1 : 1))) }
  }

  #liesIn({ from, to, message }: HeldMessage): Lies {
    const { protocol, seed } = this.#simulation.setup
    if (protocol.guide?.lies === undefined || isClient(from)) return {}
    if (!isClient(to))
      return protocol.guide.lies(message, {
        self: from,
        to,
        nodes: nodeIdsOf(this.#rules.experiment),
        authenticator: standInAuthenticator(from, seed),
      })
    const { seq, reply: truth } = message as Response
    const reply = falseReply(this.#operations.get(`${to}/${seq}`)!, truth, false)
    return reply === null ? {} : { 'false-result': () => ({ ...message, reply }) }
  }
}
