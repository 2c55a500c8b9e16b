import type { Json } from '../../base/json.ts'

/** A write's timestamp on its writer's clock. The actor and its update counter break ties. */
export interface Stamp {
  readonly time: number
  /** Logical part of a hybrid clock; 0 for other clocks. */
  readonly tick: number
  readonly actor: string
  readonly counter: number
}

export function compareStamps(a: Stamp, b: Stamp): number {
  const time = compareTimes(a, b)
  if (time !== 0) return time
  if (a.actor !== b.actor) return a.actor < b.actor ? -1 : 1
  return a.counter - b.counter
}

/** Compares without the tie-breakers: 0 for equal clock readings. */
export function compareTimes(a: Stamp, b: Stamp): number {
  return a.time !== b.time ? a.time - b.time : a.tick - b.tick
}

/** The clock's reading in groups of three digits, such as `5 313 000`. A hybrid clock's logical part makes it a pair. */
export function stampText({ time, tick }: Stamp): string {
  const reading = String(Math.round(time)).replace(/\B(?=(\d{3})+$)/g, '\u00a0')
  return tick === 0 ? reading : `(${reading}, ${tick})`
}

/** Last-writer-wins register: the write with the highest timestamp wins (Shapiro et al. 2011, 3.2.1). */
export interface LwwRegister {
  readonly value: Json
  readonly stamp: Stamp
}
