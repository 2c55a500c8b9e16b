/** The geometry of Timeline's window: time runs to the right, and each node has a lane below those of the clients. */
import type { Span } from '../../../core/measure/availability/spans.ts'
import { isClient, isOwnClient } from '../../../core/model/identity.ts'

export interface LaneOptions {
  readonly width: number
  readonly height: number
  /** The room for the lanes' names. */
  readonly gutterPx: number
  /** The nodes, and then the services of a Maelstrom test. */
  readonly ids: readonly string[]
  /** The clients that get a lane each if there is room; otherwise they share one. */
  readonly separateClients: number
  /** Timestamps are written below a lane, also below the last. */
  readonly hasTimestamps: boolean
  readonly span: Span
}

export interface Lanes {
  readonly width: number
  readonly height: number
  readonly left: number
  readonly right: number
  /** The top of the time axis. */
  readonly bottom: number
  readonly ids: readonly string[]
  readonly clientLanes: number
  /** The distance between the lanes of two nodes. */
  readonly pitchPx: number
  readonly span: Span
}

export const rightMarginPx = 10
const firstClientY = 27
const clientPitchPx = 16
const separateClientsMax = 9
/** Between the clients and the first node stand the names of the messages. */
const namesPx = 50
const axisPx = 26
const pitchPxMin = { plain: 26, besideClients: 40, stamped: 56 }

/** The height below which the lanes would be too close to read. */
export function lanesHeightMin(laneCount: number, hasTimestamps: boolean): number {
  const pitchPx = hasTimestamps ? pitchPxMin.stamped : pitchPxMin.plain
  return firstNodeY(1) + pitchCount(laneCount, hasTimestamps) * pitchPx + axisPx
}

export function layoutLanes(options: LaneOptions): Lanes {
  const { width, gutterPx, ids, separateClients, hasTimestamps, span } = options
  const height = Math.max(options.height, lanesHeightMin(ids.length, hasTimestamps))
  const bottom = height - axisPx
  const pitchWith = (clients: number): number =>
    (bottom - firstNodeY(clients)) / pitchCount(ids.length, hasTimestamps)
  const hasRoom =
    !hasTimestamps &&
    separateClients <= separateClientsMax &&
    pitchWith(separateClients) >= pitchPxMin.besideClients
  const clientLanes = hasRoom ? Math.max(1, separateClients) : 1
  const right = Math.max(gutterPx + 40, width - rightMarginPx)
  return {
    width,
    height,
    left: gutterPx,
    right,
    bottom,
    ids,
    clientLanes,
    pitchPx: pitchWith(clientLanes),
    span,
  }
}

export function laneY({ ids, clientLanes, pitchPx }: Lanes, address: string): number {
  if (!isClient(address)) return Math.round(firstNodeY(clientLanes) + ids.indexOf(address) * pitchPx)
  // The user's own clients share the last lane.
  const lane = isOwnClient(address)
    ? clientLanes
    : Math.max(1, Math.min(clientLanes, Number(address.slice(1))))
  return firstClientY + (lane - 1) * clientPitchPx
}

/** A time outside the window lies outside `left` to `right`. */
export function timeX({ left, right, span: { fromUs, untilUs } }: Lanes, timeUs: number): number {
  return left + ((timeUs - fromUs) / (untilUs - fromUs)) * (right - left)
}

/** The part of a period that is in the window; null if there is none. */
export function visiblePart(lanes: Lanes, { fromUs, untilUs }: Span): { x: number; width: number } | null {
  const x = timeX(lanes, Math.max(fromUs, lanes.span.fromUs))
  const width = timeX(lanes, Math.min(untilUs, lanes.span.untilUs)) - x
  return width > 0 ? { x, width } : null
}

function firstNodeY(clientLanes: number): number {
  return firstClientY + (clientLanes - 1) * clientPitchPx + namesPx
}

function pitchCount(laneCount: number, hasTimestamps: boolean): number {
  return laneCount - (hasTimestamps ? 0 : 0.5)
}
