/** Detects when the processes of a run, or Faultline itself, are starved of CPU. */
import { readdirSync, readFileSync } from 'node:fs'
import type { NodeId } from '../../../core/model/identity.ts'

/** The pseudo node name of Faultline's own thread, which relays all messages. */
export const relayName = 'Faultline'

/** By thread: the microseconds so far in which it was runnable but not running. */
export type Waits = ReadonlyMap<string, number>

export interface OverloadSources {
  readonly nodes: readonly NodeId[]
  nowUs(): number
  /** The CPU wait times of a node, or of `relayName`. */
  waitsOf(node: NodeId): Waits
  onStarved(node: NodeId, waitedUs: number): void
}

export const overloadTickMs = 50
/** A timer may be this late on an idle machine: Windows counts in steps of 16 ms. */
const timerSlackUs = 20_000
const relayPeriodUs = 250_000
/** Sampling a node reads a file for each of its threads. */
const nodePeriodUs = 1_000_000
const waitUsMin = 100_000
const waitFractionMin = 0.25

/** Reports each period in which a node lost at least 100 ms and a quarter of the time. */
export class OverloadWatch {
  readonly #sources: OverloadSources
  readonly #samples = new Map<NodeId, { readonly atUs: number; readonly waits: Waits }>()
  #lastTickUs: number
  /**
   * The total lateness of the ticks since the relay's last sample. It also reveals a backlog, and needs no kernel
   * statistics.
   */
  #lateUs = 0
  #nextNode = 0

  constructor(sources: OverloadSources) {
    this.#sources = sources
    this.#lastTickUs = sources.nowUs()
    for (const node of [relayName, ...sources.nodes])
      this.#samples.set(node, { atUs: this.#lastTickUs, waits: sources.waitsOf(node) })
  }

  /**
   * Must be called every `overloadTickMs`. Samples one node per call, so that the cost does not grow with the cluster.
   */
  tick(): void {
    const { nodes } = this.#sources
    this.#sampleRelay(relayPeriodUs)
    this.#sample(nodes[this.#nextNode++ % nodes.length]!, nodePeriodUs)
  }

  /** Takes a final sample of the relay and of every node. */
  end(): void {
    this.#sampleRelay(0)
    for (const node of this.#sources.nodes) this.#sample(node, 0)
  }

  #sampleRelay(afterUs: number): void {
    const nowUs = this.#sources.nowUs()
    this.#lateUs += Math.max(0, nowUs - this.#lastTickUs - overloadTickMs * 1000 - timerSlackUs)
    this.#lastTickUs = nowUs
    if (this.#sample(relayName, afterUs, this.#lateUs)) this.#lateUs = 0
  }

  /** False if the last sample is younger than `afterUs`. */
  #sample(node: NodeId, afterUs: number, lateUs = 0): boolean {
    const atUs = this.#sources.nowUs()
    const before = this.#samples.get(node)!
    const periodUs = atUs - before.atUs
    if (periodUs < afterUs) return false
    const waits = this.#sources.waitsOf(node)
    this.#samples.set(node, { atUs, waits })
    const waitedUs = Math.max(lateUs, longestWaitUs(waits, before.waits))
    if (waitedUs >= Math.max(waitUsMin, waitFractionMin * periodUs))
      this.#sources.onStarved(node, Math.round(waitedUs))
    return true
  }
}

/** The longest time that any one thread has waited since `before`. */
export function longestWaitUs(waits: Waits, before: Waits = new Map()): number {
  return Math.max(0, ...[...waits].map(([thread, us]) => us - (before.get(thread) ?? 0)))
}

/** The CPU wait times of the threads of a process and its descendants. Only Linux has these statistics. */
export function processWaits(pid: number | string, waits = new Map<string, number>()): Waits {
  if (process.platform !== 'linux') return waits
  try {
    for (const thread of readdirSync(`/proc/${pid}/task`))
      waits.set(thread, waitUsIn(`/proc/${pid}/task/${thread}`))
    for (const child of readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [])
      processWaits(child, waits)
  } catch {
    // The process has exited, or the kernel does not list children.
  }
  return waits
}

export function currentThreadWaits(): Waits {
  return new Map(process.platform === 'linux' ? [[relayName, waitUsIn('/proc/thread-self')]] : [])
}

/** The second field of `schedstat` is in nanoseconds. */
function waitUsIn(threadFolder: string): number {
  try {
    return Number(readFileSync(`${threadFolder}/schedstat`, 'utf8').split(' ')[1] ?? 0) / 1000
  } catch {
    return 0
  }
}
