/**
 * One short run: a random walk through the untimed model, in a scope so small that rare combinations come up. It knows
 * no roles and no message names.
 *
 * A run is a few dozen rounds. A round is one event (a timer, a request, a restart, an old message) and its consequences
 * within a group of nodes, cut off after some hop. The other messages stay in the network for later rounds. Each run draws
 * its own mix of events, including none of a kind (swarm testing: Groce et al. 2012).
 */
import type { Prng } from '../../base/prng.ts'
import { isReadOnly, type Operation } from '../../model/operation.ts'
import { endRun, precedes, type UntimedRun } from '../../untimed/play-script.ts'
import type { ScriptRules } from '../../untimed/script.ts'
import { UntimedCluster, type SentMessage } from '../../untimed/untimed-cluster.ts'
import type { UntimedSetup } from '../../untimed/untimed-setup.ts'
import { operationSource, type OperationSource } from '../../workload/workload.ts'

/** The faults that a run may use. Every run delays and reorders messages. */
export interface Scope {
  readonly rules: ScriptRules
  /** Whether a node's clock may leap, so that its timers fire before those of the others. */
  readonly leaps: boolean
  readonly hasFifoLinks: boolean
  /** The nodes that may restart, and how many different ones in a run. */
  readonly fallible: readonly number[]
  readonly downAtOnce: number
}

const roundKinds = ['timer', 'request', 'late', 'copy', 'restart', 'wait'] as const
type RoundKind = (typeof roundKinds)[number]

/** Each run draws one value of each. They were chosen by the bugs found per handler call (`npm run bench -- bugs`). */
const choices = {
  rounds: [25, 40, 70],
  operations: [8, 16, 24],
  restarts: [3, 6],
  /** The proposals for one key, since little can go wrong with a key once every node knows its value. */
  proposals: [3, 4, 8],
  // The weights of the kinds of round.
  timer: [4, 8],
  request: [2, 4],
  late: [0, 2, 4, 6],
  copy: [0, 1, 3],
  restart: [0, 1, 1, 2],
  wait: [0, 0, 0, 0, 1],
  /** The weight of reads, where that of writes is 1. */
  reads: [0.6, 2],
  // The others are probabilities.
  /** A round is confined to a group. */
  split: [0.7, 1, 1],
  /** A group has any size, instead of a bare majority. */
  anySize: [0.05, 0.3],
  /** A round begins at the node of the previous one. */
  sticky: [0, 0.4],
  /** A round keeps the partition of the previous one. */
  stable: [0, 0, 0, 0.6],
  /** A round is cut off after a few hops. */
  cut: [0, 0.3, 0.6],
  /** A message is left in the network although its receiver is in the group. */
  loss: [0, 0, 0.1],
  shuffles: [0, 1],
  /** A node whose timeout nobody has answered times out again. */
  insists: [0, 1],
  /** A node's clock leaps to any of its timers, instead of the next. */
  skips: [0, 0, 0.5],
  /** Where clocks do not leap, time passes until the chosen node's timer is due. */
  awaits: [0],
  /** A request within the group follows a round. */
  follows: [0, 0.4, 0.4, 0.8],
  /** A request is a retry. */
  retries: [0, 0.5],
  /** The nodes outside the group are read after an operation has succeeded. */
  probes: [0, 0.8, 0.8],
  /** Several old messages arrive at one node together. */
  burst: [0.3, 0.9],
  /** Old messages arrive at a node that has just restarted. */
  greets: [0, 0.9, 0.9],
  /** A node restarts just before the message of another's timeout reaches it. */
  forgets: [0],
  /** A node restarts between a send and a later write of one step. */
  tears: [0, 0.3],
  /** The held messages of a FIFO link are lost when a later one arrives. */
  breaks: [0, 0.3, 0.7],
}
/** Where clocks do not leap, a protocol may rely on leases. Its rounds cost more, and its bugs show in prompt reads. */
const timedChoices: Partial<typeof choices> = {
  rounds: [15, 25, 40],
  awaits: [0.5, 1, 1],
  forgets: [0, 0.3, 0.8],
  follows: [0.4, 0.8, 1],
  probes: [0.8, 1],
}
/** A proposal that runs to its end decides its key. */
const decreeChoices: Partial<typeof choices> = { cut: [0.6, 0.9], timer: [1, 2, 4], follows: [0, 0.4] }
type Mix = { readonly [name in keyof typeof choices]: number }

const inputsMax = 1_000
const ticksMax = 8
const burstMax = 6
const hopsMax = 12
const noMessages: readonly SentMessage[] = []

export function shortRun(setup: UntimedSetup, scope: Scope, random: Prng): UntimedRun {
  return new Walk(setup, scope, random).run()
}

class Walk {
  readonly #cluster: UntimedCluster
  readonly #scope: Scope
  readonly #random: Prng
  readonly #size: number
  readonly #source: OperationSource
  readonly #fallible: readonly number[]
  readonly #kinds: RoundKind[] = []
  readonly #mix: Mix
  /** The sender of the old message with which the round began, or -1. */
  #sender = -1
  /** The messages that were left in the network, and those that have arrived. */
  readonly #held: SentMessage[] = []
  readonly #delivered: SentMessage[] = []
  /** The number of the cluster's messages that the walk has taken over. */
  #seen = 0
  /** The node and the group, as a bit set, of the latest round. */
  #node = 0
  #group = -1
  #restartsLeft: number
  #operationId = 0

  constructor(setup: UntimedSetup, scope: Scope, random: Prng) {
    this.#cluster = new UntimedCluster(setup, scope.rules, inputsMax)
    this.#scope = scope
    this.#random = random
    this.#size = setup.nodes.length
    const options = {
      ...choices,
      ...(!scope.leaps && timedChoices),
      ...(setup.workload.kind === 'decree' && decreeChoices),
    }
    // An object that gets this many members one by one would be a slow dictionary in V8.
    const mix: { [name: string]: unknown } = { ...options }
    for (const name in options) mix[name] = random.pick(options[name as keyof Mix])
    this.#mix = mix as Mix
    const { fallible, downAtOnce, rules } = scope
    this.#fallible = fallible.length <= downAtOnce ? fallible : random.shuffle(fallible).slice(0, downAtOnce)
    this.#restartsLeft = this.#mix.restarts
    for (const kind of roundKinds)
      if (kind !== 'copy' || rules.duplicates)
        for (let i = 0; i < this.#mix[kind]; i++) this.#kinds.push(kind)
    const { workload } = setup
    // The workload gives the reads of a set a tenth of their weight.
    const read = rules.ending !== null ? 0 : this.#mix.reads * (workload.kind === 'set' ? 10 : 1)
    const weights = { read, write: 1, cas: workload.mix.cas > 0 ? 0.3 : 0 }
    this.#source = operationSource({ ...workload, clients: 1, mix: weights }, 0, random)
  }

  run(): UntimedRun {
    for (let round = 0; round < this.#mix.rounds && !this.#cluster.isOver; round++) this.#round()
    return endRun(this.#cluster)
  }

  #round(): void {
    const { clients, messages, timers } = this.#cluster
    const { lastSuccessUs } = clients
    const random = this.#random
    const mix = this.#mix
    this.#spread(0, 0)
    const stays = random.chance(mix.sticky)
    const kind = random.pick(this.#kinds)
    this.#sender = -1
    const node = this.#begin(kind, stays ? this.#node : random.integer(0, this.#size - 1))
    if (node === -1) return
    this.#node = node
    const group = (this.#group = this.#nextGroup(node, stays))
    const seen = this.#seen
    if (kind === 'timer' && random.chance(mix.forgets)) this.#restartReceiver(group)
    if (kind === 'wait' && timers.length === 0) this.#cluster.wait(1000 * 2 ** random.integer(0, 9))
    else if (kind === 'wait') this.#wait(group, random.integer(1, 6 * this.#size))
    else this.#spread(group, this.#hops(kind))
    const insists =
      kind === 'timer' &&
      random.chance(mix.insists) &&
      messages.slice(seen).every(({ from }) => from === node)
    if (insists && this.#begin(kind, node) !== -1) this.#spread(group, this.#hops(kind))
    if (kind !== 'request' && random.chance(mix.follows) && this.#request(node, group) !== -1)
      this.#spread(group, this.#hops('request'))
    if (clients.lastSuccessUs > lastSuccessUs && random.chance(mix.probes)) this.#probe(group)
  }

  /** The sender of an old message is in the group, so that it gets the answer. */
  #nextGroup(node: number, stays: boolean): number {
    const all = (1 << this.#size) - 1
    const isInside = (this.#group & (1 << node)) !== 0
    if (this.#sender === -1 && this.#random.chance(this.#mix.stable))
      return isInside ? this.#group : all & ~this.#group
    if (this.#sender === -1 && stays && isInside) return this.#group
    return this.#random.chance(this.#mix.split) ? this.#groupAround(node) : all
  }

  /** A timeout or a proposal needs a round trip to achieve anything, whereas a request is most useful if it spreads only in part. */
  #hops(kind: RoundKind): number {
    const random = this.#random
    if (!random.chance(this.#mix.cut)) return hopsMax
    return kind === 'timer' || (kind === 'request' && this.#cluster.setup.workload.kind === 'decree')
      ? random.integer(2, 3)
      : random.integer(0, kind === 'request' && random.chance(0.7) ? 1 : 3)
  }

  /** A bare majority, or now and then a group of any size, as a bit set. */
  #groupAround(node: number): number {
    const random = this.#random
    let group = 1 << node
    let missing = random.chance(this.#mix.anySize) ? random.integer(0, this.#size - 1) : this.#size >> 1
    for (let other = this.#sender; missing > 0; other = random.integer(0, this.#size - 1)) {
      if (other === -1 || (group & (1 << other)) !== 0) continue
      group |= 1 << other
      missing--
    }
    return group
  }

  /** Takes the first step of a round. Returns its node, or -1 if no step of this kind is possible. */
  #begin(kind: RoundKind, node: number): number {
    if (kind === 'timer') return this.#scope.leaps || this.#awaitTimer(node) ? this.#fire(node) : -1
    if (kind === 'request') return this.#request(node)
    if (kind === 'late') return this.#deliverOld(this.#held, node)
    if (kind === 'copy') return this.#deliverOld(this.#delivered, node)
    if (kind === 'wait') return node
    if (!this.#restart(node)) return -1
    if (this.#random.chance(this.#mix.greets)) this.#deliverOld(this.#held, node, true)
    return node
  }

  #restart(node: number): boolean {
    if (this.#restartsLeft === 0 || !this.#fallible.includes(node)) return false
    this.#restartsLeft--
    this.#cluster.restart(node, false)
    return true
  }

  #restartReceiver(group: number): void {
    const fresh = this.#cluster.messages.slice(this.#seen).filter(({ to }) => group & (1 << to))
    if (fresh.length > 0) this.#restart(this.#random.pick(fresh).to)
  }

  /**
   * Without leaps, a node's timer fires only in its turn. Until then the node hears nothing, and the other nodes go on,
   * as when it is cut off. False if its turn does not come soon.
   */
  #awaitTimer(node: number): boolean {
    const cluster = this.#cluster
    if (!this.#random.chance(this.#mix.awaits)) return true
    if (cluster.nextTimer(node) === null) return false
    const others = ~(1 << node)
    const group = this.#random.chance(0.5) ? others : others & this.#groupAround(node)
    return this.#wait(group, 8 * this.#size, node)
  }

  /** A timer that only counts ticks fires until something is sent. */
  #fire(node: number): number {
    const cluster = this.#cluster
    const { leaps } = this.#scope
    const { outputCount } = cluster
    let fired = -1
    if (leaps && this.#random.chance(this.#mix.skips)) {
      const own = cluster.timers.filter((timer) => timer.node === node)
      if (own.length > 1) {
        if (!cluster.fire(node, this.#random.pick(own).name, true)) return -1
        this.#endStep(node, outputCount)
        return node
      }
    }
    for (let count = this.#random.chance(0.5) ? 1 : ticksMax; count > 0; count--) {
      const timer = cluster.nextTimer(leaps ? node : undefined)
      const before = cluster.outputCount
      if (timer === null || !cluster.fire(timer.node, timer.name, leaps)) break
      fired = timer.node
      this.#endStep(fired, before)
      if (cluster.outputCount > outputCount) break
    }
    return fired
  }

  /** Asks one node after another, until one does not reject the request. */
  #request(first: number, group = -1): number {
    const cluster = this.#cluster
    const { clients } = cluster
    const retried = this.#random.chance(this.#mix.retries) ? clients.retriable.at(-1) : undefined
    if (retried === undefined && clients.operationCount >= this.#mix.operations) return -1
    const operation = retried?.operation ?? this.#nextOperation()
    for (let i = 0; i < this.#size; i++) {
      const node = (first + i) % this.#size
      if ((group & (1 << node)) === 0) continue
      const { outputCount, effectCount } = cluster
      const { failedCount } = clients
      cluster.request(
        node,
        i === 0 || retried !== undefined ? operation : this.#nextOperation(),
        retried?.operationId ?? ++this.#operationId,
      )
      this.#endStep(node, outputCount)
      const isRejected =
        retried === undefined
          ? clients.failedCount > failedCount
          : cluster.effectCount === effectCount + 1 &&
            cluster.outputCount > outputCount &&
            this.#seen === cluster.messages.length
      if (!isRejected) return node
    }
    return -1
  }

  #nextOperation(): Operation {
    const operation = this.#source.next()
    if (operation.f !== 'propose') return operation
    return {
      ...operation,
      key: `d${1 + Math.floor(this.#cluster.clients.operationCount / this.#mix.proposals)}`,
    }
  }

  /** Reads at the nodes outside the group, which must see the operation that has just succeeded. */
  #probe(group: number): void {
    const [read] = this.#source.finalReads()
    if (read === undefined || !isReadOnly(read) || this.#scope.rules.ending !== null) return
    for (let node = 0; node < this.#size; node++)
      if ((group & (1 << node)) === 0) this.#cluster.request(node, read, ++this.#operationId)
    this.#cluster.sync()
  }

  /** Chooses a type first, so that heartbeats do not crowd out the rare messages. A burst has several for one node. */
  #deliverOld(messages: SentMessage[], node: number, isBurst = this.#random.chance(this.#mix.burst)): number {
    const random = this.#random
    const candidates = isBurst ? messages.filter(({ to }) => to === node) : messages
    if (candidates.length === 0) return -1
    const types: string[] = []
    for (const { type } of candidates) if (!types.includes(type)) types.push(type)
    const type = random.pick(types)
    const ofType = candidates.filter((other) => other.type === type)
    const chosen = isBurst ? random.shuffle(ofType).slice(0, burstMax) : [random.pick(ofType)]
    for (const sent of chosen) {
      const index = messages.indexOf(sent)
      // On a FIFO link, it may have gone with a later message.
      if (index === -1) continue
      if (sent.deliveredIn === -1) messages.splice(index, 1)
      this.#deliver(sent)
    }
    this.#sender = chosen[0]!.from
    return chosen[0]!.to
  }

  /** Delivers the new messages and their consequences within the group. The rest stays in the network. */
  #spread(group: number, hops: number): void {
    const cluster = this.#cluster
    const { messages } = cluster
    const { loss } = this.#mix
    const shuffles = this.#random.chance(this.#mix.shuffles) && !this.#scope.hasFifoLinks
    for (; this.#seen < messages.length; hops--) {
      const fresh = messages.slice(this.#seen)
      this.#seen = messages.length
      for (const sent of shuffles && hops > 0 ? this.#random.shuffle(fresh) : fresh)
        if (sent.from === sent.to) this.#arrive(sent)
        else if (hops <= 0 || (group & (1 << sent.to)) === 0 || (loss > 0 && this.#random.chance(loss)))
          this.#held.push(sent)
        else this.#deliver(sent)
    }
  }

  /** Time passes: timers fire in the order of their deadlines, and the group's messages arrive. True if `until` is next. */
  #wait(group: number, count: number, until = -1): boolean {
    const cluster = this.#cluster
    for (; count > 0; count--) {
      const timer = cluster.nextTimer()
      const { outputCount } = cluster
      if (timer?.node === until) return true
      if (timer === null || !cluster.fire(timer.node, timer.name, false)) break
      this.#endStep(timer.node, outputCount)
      this.#spread(group & (1 << timer.node) ? group : 0, hopsMax)
    }
    return false
  }

  /** On a FIFO link, the held messages before it arrive first, or are lost with their connection. */
  #deliver(sent: SentMessage): void {
    const { hasFifoLinks, rules } = this.#scope
    const earlier = hasFifoLinks ? this.#held.filter((other) => precedes(other, sent)) : noMessages
    if (earlier.length > 0) {
      const areLost = rules.overtakes && this.#random.chance(this.#mix.breaks)
      for (const other of earlier.toSorted((a, b) => a.id - b.id)) {
        this.#held.splice(this.#held.indexOf(other), 1)
        if (!areLost) this.#arrive(other)
      }
    }
    this.#arrive(sent)
  }

  #arrive(sent: SentMessage): void {
    const { outputCount } = this.#cluster
    if (sent.deliveredIn === -1 && sent.from !== sent.to) this.#delivered.push(sent)
    this.#cluster.deliver(sent)
    this.#endStep(sent.to, outputCount)
  }

  /** A node that has sent something before its write may restart between the two. */
  #endStep(node: number, outputsBefore: number): void {
    const cluster = this.#cluster
    if (!cluster.hasUnsyncedWrites) return
    const mayRestart =
      cluster.outputCount > outputsBefore && this.#restartsLeft > 0 && this.#fallible.includes(node)
    if (!mayRestart || !this.#random.chance(this.#mix.tears)) return cluster.sync()
    this.#restartsLeft--
    cluster.restart(node, true)
  }
}
