/**
 * A trace is stored in parts, each with a summary (its head) for seeking. A part is split into lanes: `story`
 * (cluster-level events), `operations` (client events) and `details` (the rest).
 */
import type { NodeId } from '../../core/model/identity.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { lanes, type Lane } from '../../core/trace/lane.ts'
import { clusterAfter, clusterAtStart, type ClusterAtTime } from '../../core/trace/playback.ts'

export type PerLane<T> = { readonly [L in Lane]: T }

export function perLane<T>(make: (lane: Lane) => T): PerLane<T> {
  return Object.fromEntries(lanes.map((lane) => [lane, make(lane)])) as PerLane<T>
}

/** The state at the start of a part of a trace. */
export interface PartStart {
  /** `seq` of the part's first event. */
  readonly first: number
  /**
   * The number of operations invoked before the part. Counterexamples refer to operations by their index in the
   * history.
   */
  readonly invoked: number
  readonly cluster: ClusterAtTime
}

/** The summary of a part of a few thousand events, available without reading them. */
export interface Part extends PartStart {
  readonly fromUs: number
  readonly untilUs: number
  readonly counts: PerLane<number>
  /** SHA-256 of each lane as it is packed. */
  readonly hashes: PerLane<string>
}

/** Consecutive parts as they are stored, and the state after them. */
export interface PackedParts {
  readonly parts: readonly { readonly part: Part; readonly packed: PerLane<Uint8Array> }[]
  readonly next: PartStart
}

export function firstPartStart(nodes: readonly NodeId[]): PartStart {
  return { first: 1, invoked: 0, cluster: clusterAtStart(nodes) }
}

/** The state after the events of a part. */
export function nextPartStart(
  { first, invoked, cluster }: PartStart,
  events: PerLane<readonly TraceEvent[]>,
): PartStart {
  return {
    first: first + lanes.reduce((count, lane) => count + events[lane].length, 0),
    invoked: invoked + events.operations.filter(({ kind }) => kind === 'invoked').length,
    cluster: clusterAfter(cluster, events.story),
  }
}

/** The head of a part; at least one of its lanes has an event. */
export function partOf(
  start: PartStart,
  events: PerLane<readonly TraceEvent[]>,
  hashes: PerLane<string>,
): Part {
  const ends = lanes.flatMap((lane) => [events[lane][0], events[lane].at(-1)])
  const times = ends.flatMap((event) => event?.timeUs ?? [])
  return {
    ...start,
    fromUs: Math.min(...times),
    untilUs: Math.max(...times),
    counts: perLane((lane) => events[lane].length),
    hashes,
  }
}

export function lengthOf({ counts }: Part): number {
  return lanes.reduce((length, lane) => length + counts[lane], 0)
}
