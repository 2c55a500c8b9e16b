import type { HistoryLanes } from './history-lanes.ts'
import { axisEdgesPx, type TimeWindow } from '../../kit/drawing/time-axis.ts'

/** The height of the row of counterexample markers above the lanes. */
export const flagsPx = 10
export const bandRowPx = 18
export const gutterPx = axisEdgesPx.left

/** Returns the lane height: the available height divided among the lanes, within limits. Arrows need taller lanes. */
export function lanePxOf(count: number, height: number, hasArrows: boolean): number {
  const [minPx, maxPx] = hasArrows ? [48, 80] : [26, 40]
  return Math.min(maxPx, Math.max(minPx, Math.floor(height / Math.max(1, count))))
}

const barPxMax = 28

/** Converts between the history's times and lanes and canvas pixels. */
export interface HistoryScale {
  readonly window: TimeWindow
  readonly width: number
  readonly height: number
  /** The y offset of the first lane: below the markers, and below the fault row if there is one. */
  readonly headerPx: number
  /** Heights of a lane and of a bar in it. */
  readonly lanePx: number
  readonly barPx: number
  /** The visible rows, [first, end). */
  readonly first: number
  readonly end: number
  readonly x: (time: number) => number
  readonly time: (x: number) => number
  /** Upper edge of a lane. */
  readonly y: (row: number) => number
  /** Returns the lane at a y coordinate, or -1. */
  readonly row: (y: number) => number
}

export function historyScale(
  { lanes }: Pick<HistoryLanes, 'lanes'>,
  window: TimeWindow,
  top: number,
  lanePx: number,
  size: { readonly width: number; readonly height: number },
  headerPx: number,
): HistoryScale {
  const pxPerUnit = (size.width - gutterPx - axisEdgesPx.right) / (window.to - window.from)
  const first = Math.max(0, Math.floor(top / lanePx))
  return {
    window,
    ...size,
    headerPx,
    lanePx,
    barPx: Math.min(barPxMax, lanePx - 8),
    first,
    end: Math.min(lanes.length, Math.ceil((top + size.height - headerPx) / lanePx)),
    x: (time) => gutterPx + (time - window.from) * pxPerUnit,
    time: (x) => window.from + (x - gutterPx) / pxPerUnit,
    y: (row) => headerPx + row * lanePx - top,
    row(y) {
      const row = Math.floor((y - headerPx + top) / lanePx)
      return y < headerPx || row < 0 || row >= lanes.length ? -1 : row
    },
  }
}
