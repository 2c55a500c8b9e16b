/**
 * The Byzantine behaviour of a node. Fault model: it runs the correct protocol internally and alters its outgoing
 * messages. It signs only with its own key and cannot break signatures. `mute` and `slow` are network rules; the
 * other behaviours are applied here per message, using the node's own PRNG stream. It remembers the messages it has
 * seen since it became Byzantine.
 */
import type { Prng } from '../base/prng.ts'
import type { Authenticator } from '../model/algorithms/authenticator.ts'
import type { Response } from '../model/envelope.ts'
import { isClient, type Address, type ClientId, type NodeId } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import type { Operation } from '../model/operation.ts'
import { corruptMessage } from './message-corruption.ts'
import { byzantineBehaviours, type ByzantineBehaviour } from '../model/fault.ts'
import { falseReply } from './false-reply.ts'

/** The ways to falsify a message's content. Protocols use the same names. */
type Falsification = 'equivocate' | 'lie' | 'corrupt'

/** The numbers of messages that a Byzantine node altered, forged and replayed. */
export interface ByzantineCounts {
  altered: number
  forged: number
  replayed: number
}

/** The total counts of these nodes since the start of the run. */
export function byzantineCountsOf(
  nodes: readonly NodeId[],
  actuator: { byzantineCounts(node: NodeId): ByzantineCounts },
): ByzantineCounts {
  const sum = { altered: 0, forged: 0, replayed: 0 }
  for (const { altered, forged, replayed } of nodes.map((node) => actuator.byzantineCounts(node))) {
    sum.altered += altered
    sum.forged += forged
    sum.replayed += replayed
  }
  return sum
}

export interface ByzantineSetup {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  readonly authenticator: Authenticator
  /** The protocol's own function for falsifying its messages; null selects `corruptMessage`. */
  readonly falsify:
    | ((message: Message, falsification: Falsification, sender: ByzantineSender) => Message | null)
    | null
  readonly random: Prng
  readonly counts: ByzantineCounts
}

type ByzantineSender = Pick<ByzantineSetup, 'self' | 'nodes' | 'authenticator'>

/** A message as the Byzantine node actually sends it. `as` is the node that it impersonates. */
export interface Outgoing {
  readonly to: Address
  readonly message: Message
  readonly as: NodeId | null
}

interface SeenMessage {
  readonly from: NodeId
  readonly message: Message
}

const seenMessagesMax = 256
/**
 * The limit on forged and replayed messages per Byzantine period. Each may cause a reply, so more would flood the
 * network.
 */
const extraMessagesMax = 250
const forgeProbability = 0.5
const replayProbability = 0.3

/** The set of behaviours as bits of a number, so that it fits into shared memory. */
export function behaviourBits(kinds: readonly ByzantineBehaviour[]): number {
  return kinds.reduce((bits, kind) => bits | (1 << byzantineBehaviours.indexOf(kind)), 0)
}

export function behavioursOf(bits: number): ByzantineBehaviour[] {
  return byzantineBehaviours.filter((_, i) => (bits & (1 << i)) !== 0)
}

export class ByzantineNode {
  readonly #setup: ByzantineSetup
  /** The recipients of the conflicting version when it equivocates: half of the peers, and every second client. */
  readonly #equivocationTargets: ReadonlySet<Address>
  readonly #seenMessages: SeenMessage[] = []
  readonly #requests = new Map<string, Operation>()
  #kinds: readonly ByzantineBehaviour[] = []
  #extraMessagesLeft = 0

  constructor(setup: ByzantineSetup) {
    this.#setup = setup
    const peers = setup.random.shuffle(setup.nodes.filter((node) => node !== setup.self))
    this.#equivocationTargets = new Set(peers.slice(0, Math.ceil(peers.length / 2)))
  }

  /** Sets the behaviours. An empty list makes the node correct again. */
  setBehaviours(kinds: readonly ByzantineBehaviour[]): void {
    this.#kinds = kinds
    this.#extraMessagesLeft = extraMessagesMax
    if (kinds.length > 0) return
    this.#seenMessages.length = 0
    this.#requests.clear()
  }

  /** Records a client's request, so that a false reply can have the right shape. */
  onRequest(client: ClientId, seq: number, operation: Operation): void {
    if (this.#kinds.length > 0) this.#requests.set(`${client}/${seq}`, operation)
  }

  /** Records an incoming message and returns the messages to send in reaction. */
  onReceived(from: NodeId, message: Message): readonly Outgoing[] {
    if (this.#kinds.length === 0 || from === this.#setup.self) return []
    this.#remember({ from, message })
    if (!this.#kinds.includes('forge') || !this.#setup.random.chance(forgeProbability / 2)) return []
    return this.#forge(message, from, [from])
  }

  /** Returns the messages to send in place of one that the correct protocol produced. */
  send(to: Address, message: Message): readonly Outgoing[] {
    const unaltered = { to, message, as: null }
    if (this.#kinds.length === 0 || to === this.#setup.self) return [unaltered]
    const sent = { ...unaltered, message: this.#altered(to, message) }
    if (isClient(to)) return [sent]
    const { random, self } = this.#setup
    this.#remember({ from: self, message })
    const others: Outgoing[] = []
    if (this.#kinds.includes('forge') && random.chance(forgeProbability))
      others.push(...this.#forge(message, to, [to]))
    if (this.#kinds.includes('replay') && random.chance(replayProbability)) others.push(...this.#replay())
    return [sent, ...others]
  }

  #altered(to: Address, message: Message): Message {
    let result = message
    for (const kind of this.#kinds) {
      if (kind !== 'equivocate' && kind !== 'lie' && kind !== 'corrupt') continue
      if (kind === 'equivocate' && !this.#isEquivocationTarget(to)) continue
      result =
        (isClient(to) ? this.#falsifyReply(to, result, kind) : this.#falsifyMessage(result, kind)) ?? result
    }
    if (result !== message) this.#setup.counts.altered++
    return result
  }

  #falsifyMessage(message: Message, falsification: Falsification): Message | null {
    const { falsify, random } = this.#setup
    return falsify === null ? corruptMessage(message, random) : falsify(message, falsification, this.#setup)
  }

  #falsifyReply(client: ClientId, message: Message, falsification: Falsification): Message | null {
    const { seq, reply } = message as Response
    const operation = this.#requests.get(`${client}/${seq}`)
    if (operation === undefined) return null
    const answer = falseReply(operation, reply, falsification === 'lie')
    return answer === null ? null : ({ ...message, reply: answer } as Message)
  }

  #isEquivocationTarget(to: Address): boolean {
    return isClient(to) ? Number(to.slice(1)) % 2 === 0 : this.#equivocationTargets.has(to)
  }

  /** Creates a copy of the message that impersonates a third node, which is neither the receiver nor the sender. */
  #forge(message: Message, to: NodeId, excluded: readonly NodeId[]): readonly Outgoing[] {
    const { nodes, self, random, counts } = this.#setup
    const names = nodes.filter((node) => node !== self && node !== to && !excluded.includes(node))
    if (names.length === 0 || this.#extraMessagesLeft === 0) return []
    this.#extraMessagesLeft--
    counts.forged++
    return [{ to, message, as: random.pick(names) }]
  }

  #replay(): readonly Outgoing[] {
    const { nodes, self, random, counts } = this.#setup
    const old = random.pick(this.#seenMessages)
    const receivers = nodes.filter((node) => node !== self && node !== old.from)
    if (receivers.length === 0 || this.#extraMessagesLeft === 0) return []
    this.#extraMessagesLeft--
    counts.replayed++
    return [{ to: random.pick(receivers), message: old.message, as: old.from === self ? null : old.from }]
  }

  #remember(seen: SeenMessage): void {
    this.#seenMessages.push(seen)
    if (this.#seenMessages.length > seenMessagesMax) this.#seenMessages.shift()
  }
}
