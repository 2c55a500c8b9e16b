/**
 * State in shared memory that all threads must see immediately: which nodes are up, their incarnations, and the
 * faults on nodes and links.
 */
import { behaviourBits, behavioursOf, type ByzantineCounts } from '../../../core/fault/byzantine.ts'
import type { DiskFaultState } from '../../../core/disk/disk-fault-state.ts'
import { withWallError } from '../../../core/fault/node-clock.ts'
import {
  wallErrorParts,
  type ClockSetting,
  type WallError,
} from '../../../core/model/settings/clock-setting.ts'
import type { ByzantineBehaviour } from '../../../core/model/fault.ts'
import type { Link } from '../../../core/fault/partition.ts'
import type { Address } from '../../../core/model/identity.ts'
import type { AddressBook } from './address-book.ts'
import { PauseControl, type RunClock } from './run-clock.ts'

/** The buffers behind a `SharedState`, which can be posted to a thread. */
export interface SharedBuffers {
  readonly words: SharedArrayBuffer
  readonly epochs: SharedArrayBuffer
  /** Each node's clock settings. */
  readonly clocks: SharedArrayBuffer
  /** One flag byte per directed link, preceded by a summary byte that is set if any link's flag is set. */
  readonly links: SharedArrayBuffer
  readonly halt: SharedArrayBuffer
}

export type DelayKind = 'syncDelayUs' | 'stepUs'

const diskErrors = [null, 'SQLITE_FULL', 'SQLITE_IOERR_FSYNC']
/** The tick of Windows' timers. A wait that ends later than this was stalled, and later waits do not make up for that. */
export const carriedUsMax = 16_000
const numbersPerClock = 3 + wallErrorParts.length
const wordsPerNode = 16
const word = {
  killed: 0,
  up: 1,
  paused: 2,
  incarnation: 3,
  leads: 4,
  behaviours: 5,
  altered: 6,
  forged: 7,
  replayed: 8,
  clockVersion: 9,
  syncDelayUs: 10,
  diskError: 11,
  stepUs: 12,
  isBackup: 13,
} as const

/**
 * Invariant: a node's `killed` is its latest killed incarnation, set before the thread is terminated. A thread with
 * that incarnation must not post anything, because a dying thread's commits return without effect.
 */
export class SharedState {
  readonly buffers: SharedBuffers
  readonly halt: PauseControl
  readonly #words: Int32Array
  readonly #epochs: Float64Array
  readonly #clocks: Float64Array
  readonly #links: Uint8Array
  /** By how much this thread's earlier waits exceeded their injected delays. */
  readonly #excessUs = { syncDelayUs: 0, stepUs: 0 }

  constructor(buffers: SharedBuffers) {
    this.buffers = buffers
    this.#words = new Int32Array(buffers.words)
    this.#epochs = new Float64Array(buffers.epochs)
    this.#clocks = new Float64Array(buffers.clocks)
    this.#links = new Uint8Array(buffers.links)
    this.halt = new PauseControl(buffers.halt)
  }

  static allocate(addressBook: AddressBook): SharedState {
    return new SharedState({
      words: new SharedArrayBuffer(addressBook.nodes.length * wordsPerNode * 4),
      epochs: new SharedArrayBuffer(addressBook.nodes.length * 8),
      clocks: new SharedArrayBuffer(addressBook.nodes.length * numbersPerClock * 8),
      links: new SharedArrayBuffer(1 + addressBook.linkCount),
      halt: new PauseControl().buffer,
    })
  }

  kill(node: number, incarnation: number): void {
    this.#set(node, word.killed, incarnation)
    this.#set(node, word.up, 0)
    this.#set(node, word.leads, 0)
  }

  isKilled(node: number, incarnation: number): boolean {
    return this.#get(node, word.killed) >= incarnation
  }

  markUp(node: number, incarnation: number): void {
    this.#set(node, word.incarnation, incarnation)
    this.#set(node, word.leads, 0)
    this.#set(node, word.isBackup, 0)
    this.#set(node, word.up, 1)
  }

  isUp(node: number): boolean {
    return this.#get(node, word.up) === 1
  }

  incarnation(node: number): number {
    return this.#get(node, word.incarnation)
  }

  setPaused(node: number, paused: boolean): void {
    this.#set(node, word.paused, paused ? 1 : 0)
    if (!paused) Atomics.notify(this.#words, node * wordsPerNode + word.paused)
  }

  isPaused(node: number): boolean {
    return this.#get(node, word.paused) === 1
  }

  /** A new incarnation starts unpaused. The old thread is not woken, because it would continue as if it were alive. */
  clearPause(node: number): void {
    this.#set(node, word.paused, 0)
  }

  /** Blocks the calling thread until the node is resumed. */
  waitWhilePaused(node: number): void {
    while (this.isPaused(node)) Atomics.wait(this.#words, node * wordsPerNode + word.paused, 1)
  }

  setRole(node: number, leads: boolean, epoch: number): void {
    this.#epochs[node] = epoch
    this.#set(node, word.leads, leads ? 1 : 0)
  }

  leads(node: number): boolean {
    return this.#get(node, word.leads) === 1
  }

  setBackup(node: number, isBackup: boolean): void {
    this.#set(node, word.isBackup, isBackup ? 1 : 0)
  }

  isBackup(node: number): boolean {
    return this.#get(node, word.isBackup) === 1 && !this.leads(node)
  }

  epoch(node: number): number {
    return this.#epochs[node] ?? 0
  }

  /** Sets the node's Byzantine behaviour, which persists across incarnations. */
  setBehaviours(node: number, kinds: readonly ByzantineBehaviour[]): void {
    this.#set(node, word.behaviours, behaviourBits(kinds))
  }

  behaviours(node: number): readonly ByzantineBehaviour[] {
    return behavioursOf(this.#get(node, word.behaviours))
  }

  /** Counters that a Byzantine node writes and the control thread reads. */
  byzantineCounts(node: number): ByzantineCounts {
    const words = this.#words
    const at = node * wordsPerNode
    const count = (offset: number): number => Atomics.load(words, at + offset)
    const store = (offset: number, to: number): void => void Atomics.store(words, at + offset, to)
    return {
      get altered(): number {
        return count(word.altered)
      },
      set altered(value: number) {
        store(word.altered, value)
      },
      get forged(): number {
        return count(word.forged)
      },
      set forged(value: number) {
        store(word.forged, value)
      },
      get replayed(): number {
        return count(word.replayed)
      },
      set replayed(value: number) {
        store(word.replayed, value)
      },
    }
  }

  /** Sets the node's disk faults, which persist across incarnations. */
  setDisk(node: number, { syncDelayUs, isFull, failsWrites }: DiskFaultState): void {
    this.#set(node, word.syncDelayUs, syncDelayUs)
    this.#set(node, word.diskError, isFull ? 1 : failsWrites ? 2 : 0)
  }

  /** The injected SQLite error for the node's next commit, or null. */
  diskError(node: number): string | null {
    return diskErrors[this.#get(node, word.diskError)] ?? null
  }

  /** Sets the extra time per message of a slow processor. */
  setStepDelay(node: number, stepUs: number): void {
    this.#set(node, word.stepUs, stepUs)
  }

  /** The injected delay of each sync or step; 0 if there is none. */
  injectedDelayUs(node: number, kind: DelayKind): number {
    return this.#get(node, word[kind])
  }

  /**
   * Blocks the calling thread for the injected delay, in run time. A wait ends at a tick of the system's timer, so its
   * excess is deducted from the next one, which keeps the mean delay.
   */
  waitInjectedDelay(node: number, kind: DelayKind, clock: RunClock, beforePause: () => void): void {
    const dueUs = clock.nowUs() + this.injectedDelayUs(node, kind) - this.#excessUs[kind]
    const nowUs = this.halt.sleepUntil(dueUs, clock, beforePause)
    this.#excessUs[kind] = Math.min(carriedUsMax * this.halt.rateAt(nowUs), nowUs - dueUs)
  }

  /** A seqlock counter for the node's clock setting: odd during a write. */
  clockVersion(node: number): number {
    return this.#get(node, word.clockVersion)
  }

  setClock(node: number, { realUs, ownUs, rate, wall }: ClockSetting): void {
    Atomics.add(this.#words, node * wordsPerNode + word.clockVersion, 1)
    const errors = wallErrorParts.map((part) => wall?.[part] ?? 0)
    this.#clocks.set([realUs, ownUs, rate, ...errors], node * numbersPerClock)
    Atomics.add(this.#words, node * wordsPerNode + word.clockVersion, 1)
  }

  /** The latest clock setting; null during a write. */
  clock(node: number): ClockSetting | null {
    const version = this.clockVersion(node)
    const from = node * numbersPerClock
    const [realUs = 0, ownUs = 0, rate = 0, ...errors] = this.#clocks.subarray(from, from + numbersPerClock)
    if (version % 2 !== 0 || this.clockVersion(node) !== version) return null
    const wall = Object.fromEntries(wallErrorParts.map((part, i) => [part, errors[i]])) as WallError
    // A rate of zero means that the clock was never set.
    return withWallError({ realUs, ownUs, rate: rate === 0 ? 1 : rate }, wall)
  }

  get isAllClear(): boolean {
    return this.#links[0] === 0
  }

  /** True when no fault rule touches the link: its messages need not pass the switch. */
  isClear(link: number): boolean {
    return this.#links[link + 1] === 0
  }

  /** Marks exactly these links as affected by rules. */
  setFaultyLinks(links: ReadonlySet<Link>, addressBook: AddressBook): void {
    const affected = new Set<number>()
    for (const link of links) {
      const [from, to] = link.split('>') as [Address, Address]
      if (addressBook.numberOf(from) !== undefined && addressBook.numberOf(to) !== undefined)
        affected.add(addressBook.linkOf(from, to))
    }
    const flags = this.#links
    for (let link = 1; link < flags.length; link++) flags[link] = affected.has(link - 1) ? 1 : 0
    flags[0] = affected.size > 0 ? 1 : 0
  }

  #get(node: number, offset: number): number {
    return Atomics.load(this.#words, node * wordsPerNode + offset)
  }

  #set(node: number, offset: number, value: number): void {
    Atomics.store(this.#words, node * wordsPerNode + offset, value)
  }
}
