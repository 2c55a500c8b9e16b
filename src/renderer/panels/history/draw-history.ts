import type { HistoryBand } from '../../../contract/history.ts'
import type { RecordedHistory, RecordedOperation } from '../../../core/history/recorded-history.ts'
import type { DrawingContext } from '../../kit/drawing/drawing.ts'
import { drawBars } from './draw-bars.ts'
import { drawCycle, drawOrderLine, drawOrderPoints, orderPoints } from './draw-order.ts'
import type { HistoryLanes } from './history-lanes.ts'
import type { HistoryMarks } from './history-marks.ts'
import { bandRowPx, gutterPx, flagsPx, type HistoryScale } from './history-scale.ts'
import { axisEdgesPx, ticksOf } from '../../kit/drawing/time-axis.ts'

/** The data needed to draw a history. */
export interface HistoryRenderModel {
  readonly operations: readonly RecordedOperation[]
  readonly lanes: HistoryLanes
  readonly clock: RecordedHistory['clock']
  readonly bands: readonly HistoryBand[]
  readonly marks: HistoryMarks
  /** False if the highlighted operations belong to a verdict that is not a violation. */
  readonly isViolation: boolean
  readonly focused: number | null
  readonly hovered: number | null
  readonly highlighted: ReadonlySet<number>
  readonly text: (index: number) => string
  readonly edgeText: (kind: string) => string
  readonly bandText: (band: HistoryBand) => string
}

/** The same spacing as in the ruler above the canvas. */
const tickSpacingPx = 84

/** Draws only the visible part. */
export function drawHistory(
  context: DrawingContext,
  model: HistoryRenderModel,
  scale: HistoryScale,
  colour: (token: string) => string,
  fonts: { readonly text: string; readonly mono: string },
): void {
  context.textBaseline = 'middle'
  context.font = `11px ${fonts.mono}`
  const unitsPerPx = (scale.window.to - scale.window.from) / (scale.width - gutterPx - axisEdgesPx.right)
  const spacing = tickSpacingPx * unitsPerPx
  const ticks = ticksOf(scale.window, spacing, model.clock === 'index')
  withClip(context, gutterPx, flagsPx, scale, () => {
    drawBands(context, model, scale, colour, fonts.text)
    drawGrid(context, ticks, scale, colour)
  })
  context.font = `11px ${fonts.mono}`
  withClip(context, gutterPx, scale.headerPx, scale, () => {
    const points = orderPoints(model, scale)
    drawOrderLine(context, points, colour)
    drawBars({ context, model, scale, colour })
    drawOrderPoints(context, points, colour)
    drawCycle(context, model, scale, colour)
  })
  withClip(context, 0, scale.headerPx, scale, () => drawNames(context, model, scale, colour))
  drawFlags(context, model, scale, colour)
}

function withClip(
  context: DrawingContext,
  left: number,
  top: number,
  { width, height }: HistoryScale,
  draw: () => void,
): void {
  context.save()
  context.beginPath()
  context.rect(left, top, width - left, height - top)
  context.clip()
  draw()
  context.restore()
}

function drawBands(
  context: DrawingContext,
  { bands, bandText, lanes }: HistoryRenderModel,
  scale: HistoryScale,
  colour: (token: string) => string,
  family: string,
): void {
  context.font = `11px ${family}`
  for (const band of bands) {
    const left = scale.x(band.from)
    const right = Math.max(left + 2, scale.x(band.to ?? lanes.to))
    if (right < gutterPx || left > scale.width) continue
    context.fillStyle = colour('fault-band')
    context.fillRect(left, flagsPx, right - left, scale.height)
    context.fillStyle = colour('fault')
    context.fillRect(left, flagsPx, 2, bandRowPx)
    context.save()
    context.beginPath()
    context.rect(left, flagsPx, right - left - 4, bandRowPx)
    context.clip()
    context.fillText(bandText(band), Math.max(left, gutterPx) + 6, flagsPx + bandRowPx / 2)
    context.restore()
  }
}

function drawGrid(
  context: DrawingContext,
  ticks: readonly number[],
  scale: HistoryScale,
  colour: (token: string) => string,
): void {
  context.fillStyle = colour('line')
  context.globalAlpha = 0.6
  for (let row = scale.first; row <= scale.end; row++)
    context.fillRect(0, Math.round(scale.y(row)), scale.width, 1)
  context.globalAlpha = 0.35
  for (const tick of ticks) context.fillRect(Math.round(scale.x(tick)), scale.headerPx, 1, scale.height)
  context.globalAlpha = 1
}

function drawNames(
  context: DrawingContext,
  { lanes, marks, operations }: HistoryRenderModel,
  scale: HistoryScale,
  colour: (token: string) => string,
): void {
  context.fillStyle = colour('panel')
  context.fillRect(0, scale.headerPx, gutterPx, scale.height)
  const involvedProcesses = new Set(marks.counterexample.map((index) => operations[index]!.process))
  for (let row = scale.first; row < scale.end; row++) {
    const { process } = lanes.lanes[row]!
    const text = process.length > 12 ? `${process.slice(0, 11)}…` : process
    context.fillStyle = colour(involvedProcesses.has(process) ? 'text' : 'text-soft')
    context.fillText(text, 16, scale.y(row) + scale.lanePx / 2)
    if (involvedProcesses.has(process)) context.fillRect(0, scale.y(row) + 4, 3, scale.lanePx - 8)
  }
  context.fillStyle = colour('line')
  context.fillRect(gutterPx - 1, scale.headerPx, 1, scale.height)
}

/** Draws a marker above the lanes for each counterexample operation, visible at any scroll position. */
function drawFlags(
  context: DrawingContext,
  { marks, operations, isViolation }: HistoryRenderModel,
  scale: HistoryScale,
  colour: (token: string) => string,
): void {
  context.fillStyle = colour('panel')
  context.fillRect(0, 0, scale.width, flagsPx)
  context.fillRect(0, 0, gutterPx, scale.headerPx)
  context.fillStyle = colour('line')
  context.fillRect(0, scale.headerPx - 1, scale.width, 1)
  context.fillStyle = colour(isViolation ? 'violation' : 'text')
  for (const index of marks.counterexample) {
    const x = scale.x(operations[index]!.call)
    if (x < gutterPx || x > scale.width) continue
    context.beginPath()
    context.moveTo(x - 4, flagsPx - 8)
    context.lineTo(x + 4, flagsPx - 8)
    context.lineTo(x, flagsPx - 2)
    context.fill()
  }
}
