/** The chart's row of numbered markers. Each marks the start of a period, a period between faults that the table of periods lists. */
import { sum } from 'd3-array'
import { smallBold, textWidth } from '../../text/text-width.ts'
import type { ChartFrame } from './chart-frame.ts'
import type { ChartRow, ChartPeriod } from './chart-rows.ts'
import { element, label, outline, path, steps as pathCommands, type Content } from './markup.ts'

interface Marker {
  readonly number: string
  /** The position of its time. */
  readonly at: number
  readonly width: number
}

const markerHeight = 16
/** The line from a marker to its time reaches into the gap below the row. */
const pointerHeight = 5
/** From the row's top. */
const baselines = { title: 13, number: 12.3 }
const padding = 4
const gap = 2

/** The table's start and its row after the end have no number. */
export function numberedPeriods(all: readonly ChartPeriod[] | undefined): ChartPeriod[] {
  return (all ?? []).filter(({ number }) => number !== '')
}

export function periodRow(all: readonly ChartPeriod[] | undefined, frame: ChartFrame): ChartRow {
  const markers = numberedPeriods(all)
    .filter(({ fromUs }) => frame.shows({ fromUs, untilUs: fromUs }))
    .map(({ number, fromUs }): Marker => {
      const width = Math.max(markerHeight, textWidth(number, smallBold) + 2 * padding)
      return { number, at: frame.x(fromUs), width }
    })
  return {
    // The least, the preferred and the largest height.
    heights: [markerHeight, markerHeight, markerHeight],
    guideInset: null,
    draw: ({ top }) => [
      frame.title('steps', top + baselines.title),
      spread(markers, frame).map(({ marker, x }) => drawMarker(marker, x, top)),
    ],
    figuresIn: () => [],
  }
}

/** Markers keep their order and push each other aside. The first ones go if the plot cannot hold them all. */
function spread(markers: readonly Marker[], frame: ChartFrame): { marker: Marker; x: number }[] {
  let leftmostX = frame.left
  return markers.flatMap((marker, i) => {
    // Any further to the right, this marker and the later ones would not fit. The last needs no gap after it.
    const widthWithGaps = sum(markers.slice(i), ({ width }) => width + gap)
    const rightmostX = frame.right + gap - widthWithGaps
    if (rightmostX < frame.left) return []
    const x = Math.min(Math.max(leftmostX, marker.at - marker.width / 2), rightmostX)
    leftmostX = x + marker.width + gap
    return { marker, x }
  })
}

function drawMarker({ number, at, width }: Marker, x: number, top: number): Content {
  const middle = x + width / 2
  const bottom = top + markerHeight
  return element(
    'g',
    { 'data-step-marker': number },
    path('stroke tone-unknown', pathCommands`M${middle} ${bottom - 1}L${at} ${bottom + pointerHeight}`),
    path('marker', outline({ x, y: top, width, height: markerHeight }, markerHeight / 2)),
    label('strong middle inverse', middle, top + baselines.number, number),
  )
}
