import { isClient, type Address, type NodeId } from '../../model/identity.ts'
import type { NodeContext, Protocol } from '../../protocol/contract.ts'
import type { Moment } from '../../driver/moment.ts'
import { Transitions, type Transition } from './transitions.ts'
import { NodeSteps, type Memory, type Outcome } from './node-steps.ts'
import { ClaimSets } from './claim-sets.ts'

/** From where is looked ahead. */
export interface InitialState {
  readonly protocol: Protocol
  /** One a node, in their order. */
  readonly contexts: readonly NodeContext[]
  readonly moment: Moment
  /** What partitions keep apart. */
  readonly isCut: (from: Address, to: NodeId) => boolean
}

export interface Bounds {
  /** How many events ahead. */
  readonly events: number
  /** How many nodes may crash on the way. */
  readonly crashes: number
  readonly states: number
}

/** The cluster as it may come to be: what its nodes are, and what is under way. */
export interface GlobalState {
  readonly memories: readonly Memory[]
  /** Messages that may arrive: their numbers, rising. How often an equal one is under way makes no difference. */
  readonly mail: readonly number[]
  /** Since the outset, in microseconds. */
  readonly afterUs: number
  /** Partitions and pauses are over. */
  readonly isCalm: boolean
  readonly crashes: number
  /** What was claimed on the way, by number. */
  readonly past: number
  readonly way: Path | null
}

/** How a world came about. */
export interface Path {
  readonly from: GlobalState
  /** Null: partitions and pauses ended. */
  readonly by: Transition | null
  readonly outcome: Outcome | null
}

export interface SearchResult {
  readonly states: number
  /** So many events ahead. */
  readonly depth: number
}

/** Between two reports so many worlds are left behind. */
const worldsPerReport = 1024
/** To look at a way costs as much as a hundred states and more: so many are looked at as soon as they are found. */
const promptLooks = 20

/**
 * Every order of the next events: messages arrive or are lost, which is to arrive too late; timers go off; nodes that are down start;
 * partitions and pauses end; nodes crash, as many as may. Ways with the fewest time-outs and crashes come first: hardly anything that
 * goes wrong needs many. Clients ask nothing new.
 *
 * Rules are asked about whole ways, and not about each: when something is claimed for the first time (an entry is decided, a node leads),
 * and for each step of a node of which it has something to tell.
 */
export class Explorer {
  readonly outset: GlobalState
  /** What each node did at the outset, when its disk had done what waited for it. */
  readonly settled: readonly Outcome[]
  /** The messages that were under way at the outset, by the numbers of their arrivals. */
  readonly underWay = new Map<number, number>()
  readonly #nodes: readonly NodeId[]
  readonly #isCut: InitialState['isCut']
  readonly #paused: ReadonlySet<number>
  readonly #bounds: Bounds
  readonly #chances = new Transitions()
  readonly #steps: NodeSteps
  readonly #pasts = new ClaimSets()
  /** Each world that was seen, and how far ahead. */
  readonly #seen = new Map<number, number>()
  /** By time-outs and crashes, then by events. */
  readonly #waiting: GlobalState[][][] = []
  readonly #isWrong: (globalState: GlobalState) => boolean
  /** Worlds the way to which is still to be looked at, for the sake of what is new there. */
  #doubts: { readonly world: GlobalState; readonly news: GlobalState | number }[] = []
  readonly #told = new Set<number>()
  /** What was on a way that was looked at. */
  readonly #looked = new Set<GlobalState | number>()
  #prompt = promptLooks
  #isFound = false
  #depth = 0

  /** `isWrong`: whether a rule breaks on the way to a world. */
  constructor(
    { protocol, contexts, moment, isCut }: InitialState,
    bounds: Bounds,
    isWrong: (globalState: GlobalState) => boolean,
  ) {
    const nodes = [...moment.nodes]
    this.#nodes = nodes.map(([id]) => id)
    this.#isCut = isCut
    this.#isWrong = isWrong
    this.#bounds = bounds
    this.#paused = new Set(nodes.flatMap(([, { isPaused }], node) => (isPaused ? [node] : [])))
    const seats = nodes.map(([, { clock }], node) => ({ context: contexts[node]!, clock }))
    const steps = { fromUs: moment.atUs, keepsDisks: bounds.crashes > 0 }
    this.#steps = new NodeSteps(protocol, seats, this.#chances, steps)
    this.settled = nodes.map(([, node], place) => this.#steps.settled(place, node))
    this.outset = this.#beginning(moment)
  }

  get sight(): SearchResult {
    return { states: this.#seen.size, depth: this.#depth }
  }

  /** Goes on until something is wrong, or as far as the bounds and `tried` let it; true: nothing was left out. */
  async search(tried: (sight: SearchResult) => Promise<boolean>): Promise<boolean> {
    this.#add(this.outset, 0, 0)
    for (let harm = 0; harm < this.#waiting.length; harm++) {
      const isWhole = await this.#searchWith(harm, tried)
      if (!(await this.#lookAtDoubts(tried)) || !isWhole) return false
    }
    return true
  }

  async #searchWith(harm: number, tried: (sight: SearchResult) => Promise<boolean>): Promise<boolean> {
    let left = 0
    for (let depth = 0; depth < this.#bounds.events; depth++)
      for (const globalState of this.#waiting[harm]![depth] ?? []) {
        this.#expand(globalState, harm, depth)
        if (this.#isFound || this.#seen.size >= this.#bounds.states) return false
        if (++left % worldsPerReport === 0 && !(await tried(this.sight))) return false
      }
    return true
  }

  /** The last ones first: on the ways to them lie most of the others. */
  async #lookAtDoubts(tried: (sight: SearchResult) => Promise<boolean>): Promise<boolean> {
    const doubts = this.#doubts.reverse()
    this.#doubts = []
    for (const { world: globalState, news } of doubts) {
      if (this.#isFound) return false
      if (this.#looked.has(news)) continue
      this.#look(globalState)
      if (!(await tried(this.sight))) return false
    }
    return !this.#isFound
  }

  #doubt(globalState: GlobalState): void {
    const news = globalState.way?.outcome?.news ?? null
    if (this.#pasts.isNew(globalState.past)) {
      if (this.#prompt-- > 0) this.#look(globalState)
      else this.#doubts.push({ world: globalState, news: globalState })
    } else if (news !== null && !this.#told.has(news)) {
      this.#told.add(news)
      this.#doubts.push({ world: globalState, news })
    }
  }

  #look(globalState: GlobalState): void {
    for (let at: GlobalState | undefined = globalState; at !== undefined; at = at.way?.from) {
      this.#looked.add(at)
      if (at.way?.outcome) this.#looked.add(at.way.outcome.news ?? 0)
    }
    if (this.#isWrong(globalState)) this.#isFound = true
  }

  #beginning({ underWay }: Moment): GlobalState {
    for (const { id, from, to, message } of underWay) {
      if (isClient(to)) continue
      const arrival = this.#chances.of({ kind: 'arrive', node: this.#nodes.indexOf(to), from, message })
      this.underWay.set(arrival.id, id)
    }
    const memories = this.settled.map(({ next }) => next)
    const isCalm =
      this.#paused.size === 0 && !this.#nodes.some((a) => this.#nodes.some((b) => this.#isCut(a, b)))
    const sent = this.settled.flatMap((outcome) => outcome.sent)
    return {
      memories,
      mail: merged([...this.underWay.keys()], isCalm ? sent : sent.filter((id) => !this.#isApart(id))),
      afterUs: 0,
      isCalm,
      crashes: 0,
      past: memories.reduce((past, memory) => this.#pasts.grown(past, memory), 0),
      way: null,
    }
  }

  #expand(globalState: GlobalState, harm: number, depth: number): void {
    const { memories, mail: inFlight, isCalm } = globalState
    for (const id of inFlight) {
      const chance = this.#chances.at(id)
      if (memories[chance.node]!.state === null) continue
      if (!isCalm && (this.#paused.has(chance.node) || this.#isApart(id))) continue
      this.#happen(globalState, chance, harm, depth)
    }
    for (let node = 0; node < memories.length; node++) {
      const { state, timers } = memories[node]!
      if (!isCalm && this.#paused.has(node)) continue
      if (state === null) {
        this.#happen(globalState, this.#chances.of({ kind: 'start', node }), harm, depth)
        continue
      }
      for (const timer of timers) this.#happen(globalState, timer, harm + 1, depth)
      if (globalState.crashes < this.#bounds.crashes)
        this.#happen(globalState, this.#chances.of({ kind: 'crash', node }), harm + 1, depth)
    }
    if (!isCalm)
      this.#add(
        { ...globalState, isCalm: true, way: { from: globalState, by: null, outcome: null } },
        harm,
        depth + 1,
      )
  }

  #happen(globalState: GlobalState, chance: Transition, harm: number, depth: number): void {
    const { node, kind } = chance
    const before = globalState.memories[node]!
    const afterUs = kind === 'fire' ? globalState.afterUs + chance.waitUs : globalState.afterUs
    const outcome = this.#steps.outcome(before, chance, afterUs)
    const { next, sent, news } = outcome
    // What changes nothing may as well never happen.
    if (next === before && sent.length === 0 && news === null) return
    const left = kind === 'arrive' ? globalState.mail.filter((id) => id !== chance.id) : globalState.mail
    const leaving = globalState.isCalm ? sent : sent.filter((id) => !this.#isApart(id))
    const made: GlobalState = {
      memories: globalState.memories.with(node, next),
      mail: leaving.length === 0 ? left : merged(left, leaving),
      afterUs,
      isCalm: globalState.isCalm,
      crashes: kind === 'crash' ? globalState.crashes + 1 : globalState.crashes,
      past: this.#pasts.grown(globalState.past, next),
      way: { from: globalState, by: chance, outcome },
    }
    this.#add(made, harm, depth + 1)
  }

  #add(globalState: GlobalState, harm: number, depth: number): void {
    this.#doubt(globalState)
    const key = keyOf(globalState)
    const known = this.#seen.get(key)
    if (known !== undefined && known <= depth) return
    this.#seen.set(key, depth)
    this.#depth = Math.max(this.#depth, depth)
    const row = (this.#waiting[harm] ??= [])
    ;(row[depth] ??= []).push(globalState)
  }

  #isApart(arrival: number): boolean {
    const chance = this.#chances.at(arrival)
    if (chance.kind !== 'arrive') return false
    return this.#isCut(chance.from, this.#nodes[chance.node]!)
  }
}

function merged(some: readonly number[], others: readonly number[]): number[] {
  return [...new Set([...some, ...others])].sort((a, b) => a - b)
}

/** A number of 52 bits. */
function keyOf({ memories, mail: inFlight, afterUs, isCalm, crashes, past }: GlobalState): number {
  let low = 0x811c9dc5
  let high = 0x41c6ce57
  const mix = (word: number): void => {
    low = Math.imul(low ^ word, 0x01000193)
    low ^= low >>> 15
    high = Math.imul(high ^ word, 0x5bd1e995)
    high ^= high >>> 13
  }
  for (const { id } of memories) mix(id)
  mix(-1)
  for (const id of inFlight) mix(id)
  mix(-2)
  mix(afterUs)
  mix(past)
  mix(isCalm ? ~crashes : crashes)
  return (low >>> 6) * 0x4000000 + (high >>> 6)
}
