/**
 * The network model. Fault model: while a rule is active, messages may be dropped by a partition, lost, delayed,
 * queued, duplicated, reordered or corrupted, but never invented. Without rules every message arrives. The
 * simulator and the live switch share these rules; randomness comes from the caller's PRNG stream.
 */
import { assert } from '../base/assert.ts'
import { jsonBytes } from '../base/json-bytes.ts'
import type { Json } from '../base/json.ts'
import type { Prng } from '../base/prng.ts'
import { unreachable } from '../base/unreachable.ts'
import { isClient, type Address } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import { corruptMessage } from './message-corruption.ts'
import { checksumOf, type Checksum } from './checksum.ts'
import { link, type Link } from './partition.ts'

/** A fault on a resolved set of links, as plain data that can be posted to another thread. */
export type NetworkRule = { readonly links: readonly Link[] } & LinkEffect

/** `cut` drops all messages, as in a partition. `clog` holds them until the fault ends. */
export type LinkEffect =
  | { readonly kind: 'cut' }
  | { readonly kind: 'loss'; readonly probability: number }
  | { readonly kind: 'delay'; readonly meanUs: number; readonly jitterUs: number; readonly isTailed?: true }
  | { readonly kind: 'corrupt'; readonly probability: number; readonly checksum: Checksum }
  | { readonly kind: 'bandwidth'; readonly bytesPerSecond: number }
  | { readonly kind: 'clog' }
  | { readonly kind: 'duplicate'; readonly probability: number; readonly lateUs?: number }
  | { readonly kind: 'reorder'; readonly probability: number; readonly windowUs: number }

/** The numbers of messages that a rule affected. */
export interface RuleCounts {
  cut: number
  lost: number
  delayed: number
  duplicated: number
  reordered: number
  corrupted: number
  /** Corrupted messages that failed their checksum and were discarded. */
  caught: number
}

/**
 * The outcome for a message: dropped, or delivered once for each extra delay (whole microseconds, usually just [0]).
 */
export type Route =
  | { readonly kind: 'dropped'; readonly reason: 'cut' | 'loss' }
  /** `damaged` is the corrupted message that arrives instead. */
  | { readonly kind: 'deliveries'; readonly delaysUs: readonly number[]; readonly damaged?: Message }

interface ActiveRule {
  readonly rule: NetworkRule
  readonly links: ReadonlySet<Link>
  readonly counts: RuleCounts
  /** The time at which each bandwidth-limited link will have drained its queue. */
  readonly freeUs: Map<Link, number>
}

interface Addressed {
  readonly from: Address
  readonly to: Address
}

const direct: Route = { kind: 'deliveries', delaysUs: [0] }

/** A bandwidth-limited link drops messages once its queue takes this long to drain. */
const queueUsMax = 1_000_000

/** `M` is the driver's representation of a message. */
export class Network<M extends Addressed = Addressed> {
  #clogged: M[] = []
  readonly #rules = new Map<string, ActiveRule>()
  /** The rules on each link, by sender and receiver. Filled on demand. */
  readonly #rulesByLink = new Map<Address, Map<Address, readonly ActiveRule[]>>()

  readonly #lastArrivalsUs = new Map<Link, number>()
  readonly #latenciesUs: ReadonlyMap<Link, number>
  readonly #homes = new Map<Address, Address>()

  /** `latenciesUs` holds the latencies between sites, which apply with or without rules. */
  constructor(latenciesUs: ReadonlyMap<Link, number> = new Map()) {
    this.#latenciesUs = latenciesUs
  }

  /**
   * Keeps the messages from one node to another in order, for a protocol with `links: 'fifo'`: returns a time of arrival
   * that is not before that of the link's previous message. A duplicate delays no later message.
   */
  inOrder({ from, to }: Addressed, dueUs: number, isDuplicate: boolean): number {
    if (isClient(from) || isClient(to)) return dueUs
    const arrivalUs = Math.max(dueUs, this.#lastArrivalsUs.get(link(from, to)) ?? 0)
    if (!isDuplicate) this.#lastArrivalsUs.set(link(from, to), arrivalUs)
    return arrivalUs
  }

  /** The latency between the sites of two addresses. */
  latencyUs(from: Address, to: Address): number {
    if (this.#latenciesUs.size === 0) return 0
    return this.#latenciesUs.get(link(this.#homes.get(from) ?? from, this.#homes.get(to) ?? to)) ?? 0
  }

  /** Gives an own client the latencies of its home node. */
  place(client: Address, home: Address): void {
    this.#homes.getOrInsert(client, home)
  }

  add(id: string, rule: NetworkRule): void {
    assert(!this.#rules.has(id), `Network rule ${id} exists already.`)
    this.#rulesByLink.clear()
    this.#rules.set(id, {
      rule,
      links: new Set(rule.links),
      counts: { cut: 0, lost: 0, delayed: 0, duplicated: 0, reordered: 0, corrupted: 0, caught: 0 },
      freeUs: new Map(),
    })
  }

  /** Applies an active rule to these links from now on. */
  setLinks(id: string, links: readonly Link[]): void {
    const active = this.#rules.get(id)
    assert(active !== undefined, `There is no network rule ${id}.`)
    this.#rulesByLink.clear()
    this.#rules.set(id, { ...active, rule: { ...active.rule, links }, links: new Set(links) })
  }

  /** Removes a rule and returns its counts. */
  remove(id: string): RuleCounts {
    const active = this.#rules.get(id)
    assert(active !== undefined, `There is no network rule ${id}.`)
    this.#rules.delete(id)
    this.#rulesByLink.clear()
    return active.counts
  }

  /** The active rules, by id. */
  get rules(): Map<string, NetworkRule> {
    return new Map([...this.#rules].map(([id, { rule }]) => [id, rule]))
  }

  /** The links that a rule or a latency affects. */
  faultyLinks(): Set<Link> {
    return new Set([
      ...this.#latenciesUs.keys(),
      ...[...this.#rules.values()].flatMap((active) => [...active.links]),
    ])
  }

  isCut(from: Address, to: Address): boolean {
    return this.#ruleOn('cut', from, to) !== undefined
  }

  isClogged(from: Address, to: Address): boolean {
    return this.#ruleOn('clog', from, to) !== undefined
  }

  /** The messages held in clogged links, in arrival order. */
  get clogged(): readonly M[] {
    return this.#clogged
  }

  /** Called just before a delivery. True if a clog holds the message until `flush` returns it. */
  holdIfClogged(inFlight: M): boolean {
    const clog = this.#ruleOn('clog', inFlight.from, inFlight.to)
    if (clog === undefined) return false
    clog.counts.delayed++
    this.#clogged.push(inFlight)
    return true
  }

  /** Removes and returns the messages whose links are no longer clogged. */
  flush(): M[] {
    const released = this.#clogged.filter(({ from, to }) => !this.isClogged(from, to))
    this.#clogged = this.#clogged.filter(({ from, to }) => this.isClogged(from, to))
    return released
  }

  #ruleOn(kind: NetworkRule['kind'], from: Address, to: Address): ActiveRule | undefined {
    if (this.#rules.size === 0) return undefined
    for (const active of this.#rules.values())
      if (active.rule.kind === kind && this.#rulesOn(from, to).includes(active)) return active
    return undefined
  }

  #rulesOn(from: Address, to: Address): readonly ActiveRule[] {
    const byReceiver = this.#rulesByLink.getOrInsertComputed(
      from,
      () => new Map<Address, readonly ActiveRule[]>(),
    )
    return byReceiver.getOrInsertComputed(to, () =>
      [...this.#rules.values()].filter(({ links }) => links.has(link(from, to))),
    )
  }

  /** Decides how a message is delivered. `readMessage` is called only by the few rules that need its content. */
  route(from: Address, to: Address, prng: Prng, nowUs: number, readMessage: () => Message): Route {
    let delayUs = this.latencyUs(from, to)
    if (this.#rules.size === 0 && delayUs === 0) return direct
    const duplicateWindowsUs: number[] = []
    let damage: Damage | null = null
    for (const { rule, counts, freeUs } of this.#rulesOn(from, to)) {
      switch (rule.kind) {
        case 'cut':
          counts.cut++
          return { kind: 'dropped', reason: 'cut' }
        case 'loss':
          if (prng.chance(rule.probability)) return lost(counts)
          break
        case 'delay':
          counts.delayed++
          delayUs += delayBy(rule, prng)
          break
        case 'corrupt':
          if (prng.chance(rule.probability)) damage = { checksum: rule.checksum, counts }
          break
        case 'bandwidth': {
          const linkId = link(from, to)
          const fromUs = Math.max(nowUs, freeUs.get(linkId) ?? 0)
          if (fromUs - nowUs > queueUsMax) return lost(counts)
          const sentUs =
            fromUs + (jsonBytes(readMessage() as unknown as Json) * 1_000_000) / rule.bytesPerSecond
          freeUs.set(linkId, sentUs)
          counts.delayed++
          delayUs += Math.ceil(sentUs - nowUs)
          break
        }
        case 'clog':
          break
        case 'duplicate':
          if (!prng.chance(rule.probability)) break
          counts.duplicated++
          duplicateWindowsUs.push(rule.lateUs ?? 1000)
          break
        case 'reorder':
          if (!prng.chance(rule.probability)) break
          counts.reordered++
          delayUs += prng.integer(1, rule.windowUs)
          break
        default:
          return unreachable(rule)
      }
    }
    const delaysUs = [delayUs]
    for (const windowUs of duplicateWindowsUs) delaysUs.push(delayUs + prng.integer(1, windowUs))
    return damage === null
      ? { kind: 'deliveries', delaysUs }
      : withDamage(delaysUs, readMessage(), damage, prng)
  }
}

interface Damage {
  readonly checksum: Checksum
  readonly counts: RuleCounts
}

/** Computes the actual checksums of the sent and the corrupted message, so collisions are real. */
function withDamage(
  delaysUs: readonly number[],
  message: Message,
  { checksum, counts }: Damage,
  prng: Prng,
): Route {
  const damaged = corruptMessage(message, prng)
  if (damaged === null) return { kind: 'deliveries', delaysUs }
  counts.corrupted++
  const [sent, received] = [message, damaged].map((version) => checksumOf(checksum, JSON.stringify(version)))
  if (sent === received) return { kind: 'deliveries', delaysUs, damaged }
  counts.caught++
  return { kind: 'dropped', reason: 'loss' }
}

function lost(counts: RuleCounts): Route {
  counts.lost++
  return { kind: 'dropped', reason: 'loss' }
}

/** One draw of the delay that a rule adds, in microseconds. */
export function delayBy({ meanUs, jitterUs, isTailed }: NetworkRule & { kind: 'delay' }, prng: Prng): number {
  return isTailed === true
    ? paretoDelay(meanUs, prng)
    : Math.max(0, meanUs + prng.integer(-jitterUs, jitterUs))
}

/**
 * A Pareto distribution with shape 1.5, like response times in large systems: the median is 0.53 times the mean,
 * and the 99.9th percentile 33 times.
 */
function paretoDelay(meanUs: number, prng: Prng): number {
  return Math.round(Math.min(100, 1 / 3 / (1 - prng.unit()) ** (2 / 3)) * meanUs)
}
