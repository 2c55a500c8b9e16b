import type { DrawingContext } from '../../kit/drawing/drawing.ts'
import { fitText, textWidth } from '../../../core/text/text-width.ts'
import type { HistoryScale } from './history-scale.ts'
import { barsWithin, type Lane } from './history-lanes.ts'
import type { HistoryRenderModel } from './draw-history.ts'

/** Adjacent bars that are narrower than this and have the same outcome are merged into one. */
const thinBarPx = 3
/** The minimum width, which keeps every bar visible. */
const minBarPx = 1.5
/** A counterexample bar narrower than this has its label beside it. */
const narrowPx = 40
export const labelFont = { size: 11, isMono: true }
const captionPx = 16
/** On a narrower canvas the captions of one lane would overlap. */
const captionedWidthPxMin = 600

interface DrawContext {
  readonly context: DrawingContext
  readonly scale: HistoryScale
  readonly model: HistoryRenderModel
  readonly colour: (token: string) => string
}

/** The rectangle of a bar on the canvas. */
export interface Box {
  readonly left: number
  readonly right: number
  readonly top: number
}

const stateTokens = ['accent', 'text-faint', 'unknown'] as const

/** Draws every bar of the visible lanes, the counterexample last so that it is on top. */
export function drawBars(draw: DrawContext): void {
  const { scale, model } = draw
  for (let row = scale.first; row < scale.end; row++)
    drawLane(draw, model.lanes.lanes[row]!, barTop(scale, row))
  for (const index of model.marks.counterexample) {
    const box = boxOf(model, scale, index)
    if (box !== null) drawCounterexampleBar(draw, box, index)
  }
  for (const index of [...model.highlighted, model.hovered, model.focused]) {
    const box = index === null ? null : boxOf(model, scale, index)
    if (box !== null) drawOutline(draw, box, index === model.focused)
  }
}

function barTop({ y, lanePx, barPx }: HistoryScale, row: number): number {
  return y(row) + (lanePx - barPx) / 2
}

/** Returns the box of an operation's bar, even if it is outside the time window; null if the operation has no lane. */
export function boxOf({ lanes }: HistoryRenderModel, scale: HistoryScale, index: number): Box | null {
  const row = lanes.laneOf[index] ?? -1
  if (row < 0) return null
  const [lane, position] = [lanes.lanes[row]!, lanes.positionOf[index]!]
  return boxAt(scale, lane, position, barTop(scale, row))
}

function boxAt(scale: HistoryScale, lane: Lane, position: number, top: number): Box {
  const left = scale.x(lane.starts[position]!)
  return { left, right: Math.max(left + minBarPx, scale.x(lane.ends[position]!)), top }
}

function drawLane(draw: DrawContext, lane: Lane, top: number): void {
  const { scale } = draw
  const [first, end] = barsWithin(lane, scale.window.from, scale.window.to)
  let [left, right, state] = [0, -1, -1]
  const flush = (): void => {
    if (state >= 0) drawThinBar(draw, left, right, top, state)
    state = -1
  }
  for (let i = first; i < end; i++) {
    const from = scale.x(lane.starts[i]!)
    const to = Math.max(from + minBarPx, scale.x(lane.ends[i]!))
    if (to - from > thinBarPx) {
      flush()
      drawBar(draw, { left: from, right: to, top }, lane, i)
    } else if (state === lane.states[i] && from <= right + 0.5) right = Math.max(right, to)
    else {
      flush()
      ;[left, right, state] = [from, to, lane.states[i]!]
    }
  }
  flush()
}

function drawThinBar(
  { context, colour, scale: { barPx } }: DrawContext,
  left: number,
  right: number,
  top: number,
  state: number,
): void {
  context.fillStyle = colour(stateTokens[state]!)
  context.globalAlpha = 0.45
  // Failed and indeterminate operations are half as tall (centred and top-aligned), so that colour is not the only cue.
  const [from, height] =
    state === 1 ? [top + barPx / 4, barPx / 2] : state === 2 ? [top, barPx / 2] : [top, barPx]
  context.fillRect(left, from, right - left, height)
  context.globalAlpha = 1
}

function drawBar(draw: DrawContext, box: Box, lane: Lane, position: number): void {
  const { context, colour } = draw
  const { barPx } = draw.scale
  const [left, right] = clipToCanvas(draw, box)
  const state = lane.states[position]!
  context.lineWidth = 1
  context.strokeStyle = colour(stateTokens[state]!)
  if (state === 2) drawIndeterminate(draw, left, right, box)
  else {
    context.fillStyle = colour(state === 0 ? 'accent-ground' : 'ground')
    context.fillRect(left, box.top, right - left, barPx)
    // Faint outlines, so that highlighted bars stand out.
    context.globalAlpha = 0.6
    context.strokeRect(left + 0.5, box.top + 0.5, right - left - 1, barPx - 1)
    context.globalAlpha = 1
  }
  drawText(draw, box, lane.operations[position]!, state === 1 ? 'text-soft' : 'text', state === 1)
}

/**
 * Draws a bar with an open right end, because an indeterminate operation may take effect at any time after its call.
 */
function drawIndeterminate(
  { context, colour, scale: { barPx } }: DrawContext,
  left: number,
  right: number,
  { left: start, top }: Box,
): void {
  context.setLineDash([4, 3])
  context.beginPath()
  for (const y of [top + 0.5, top + barPx - 0.5]) {
    context.moveTo(left, y)
    context.lineTo(right, y)
  }
  context.stroke()
  context.setLineDash([])
  context.fillStyle = colour('unknown')
  if (start >= left - 1) context.fillRect(start, top, 2, barPx)
}

function drawCounterexampleBar(draw: DrawContext, box: Box, index: number): void {
  const { context, colour, model } = draw
  const { barPx } = draw.scale
  const wide = { ...box, right: Math.max(box.right, box.left + 4) }
  const [left, right] = clipToCanvas(draw, wide)
  if (right < left) return
  const tone = colour(model.isViolation ? 'violation' : 'text')
  const isIndeterminate = model.operations[index]!.outcome === 'info'
  context.fillStyle = colour(model.isViolation ? 'violation-ground' : 'raised')
  context.fillRect(left, box.top, right - left, barPx)
  context.strokeStyle = context.fillStyle = tone
  context.lineWidth = 2
  context.setLineDash(isIndeterminate ? [5, 3] : [])
  context.strokeRect(left + 1, box.top + 1, right - left - 2, barPx - 2)
  context.setLineDash([])
  const isBlocked = model.marks.blocked === index
  const isNarrow = right - left < narrowPx
  const isTruncated = textWidth(model.text(index), labelFont) > right - left - 10 - (isBlocked ? 16 : 0)
  const { lanePx, width } = draw.scale
  const hasCaption = isTruncated && lanePx - barPx >= 2 * captionPx && width >= captionedWidthPxMin
  if (hasCaption) drawCaption(draw, wide, index)
  if (isNarrow && !hasCaption) drawSideLabel(draw, right + (isBlocked ? 22 : 6), box.top, index)
  else drawText(draw, wide, index, 'text', false, isBlocked ? 16 : 0)
  if (isBlocked) drawStopSign(draw, isNarrow ? right + 10 : right - 9, box.top + barPx / 2)
}

/**
 * Draws the full label of a counterexample operation below a bar that is too short for it, or above it in the first
 * lane, to avoid the arrows.
 */
function drawCaption({ context, colour, scale, model }: DrawContext, box: Box, index: number): void {
  const text = model.text(index)
  const width = textWidth(text, labelFont)
  const x = Math.max(scale.x(scale.window.from), Math.min(box.left, scale.width - width - 4))
  const top = model.lanes.laneOf[index] === 0 ? box.top - captionPx - 3 : box.top + scale.barPx + 3
  context.fillStyle = colour('ground')
  context.fillRect(x - 2, top, width + 4, captionPx)
  context.fillStyle = colour('text')
  context.fillText(text, x, top + captionPx / 2 + 0.5)
}

/** Draws the label of a counterexample operation beside its bar if it does not fit inside and the lane is free there. */
function drawSideLabel(
  { context, colour, scale, model }: DrawContext,
  x: number,
  top: number,
  index: number,
): void {
  const { lanes, laneOf, positionOf } = model.lanes
  const lane = lanes[laneOf[index]!]!
  const next = lane.starts[positionOf[index]! + 1]
  const text = model.text(index)
  const freeUntilX = next === undefined ? scale.width : scale.x(next)
  const width = textWidth(text, labelFont) + 4
  if (x + width > freeUntilX) return
  context.fillStyle = colour('ground')
  context.fillRect(x - 2, top + scale.barPx / 2 - 8, width, 16)
  context.fillStyle = colour('text')
  context.fillText(text, x, top + scale.barPx / 2 + 0.5)
}

/** Draws a stop sign on the operation that cannot be linearized. */
function drawStopSign({ context, colour }: DrawContext, x: number, y: number): void {
  context.beginPath()
  context.arc(x, y, 7, 0, 2 * Math.PI)
  context.fillStyle = colour('violation')
  context.fill()
  context.fillStyle = colour('violation-ground')
  context.fillRect(x - 4, y - 1.25, 8, 2.5)
}

function drawOutline({ context, colour, scale: { barPx } }: DrawContext, box: Box, isFocused: boolean): void {
  const left = Math.max(-10, box.left)
  context.strokeStyle = colour(isFocused ? 'text' : 'text-soft')
  context.lineWidth = isFocused ? 2 : 1.5
  context.strokeRect(left - 2, box.top - 2, Math.max(6, box.right - left + 4), barPx + 4)
}

/** Clips a bar, because a canvas is slow to paint far outside its bounds. */
function clipToCanvas({ scale }: DrawContext, { left, right }: Box): readonly [number, number] {
  return [Math.max(left, -10), Math.min(right, scale.width + 10)]
}

/** Draws as much of the label as fits, and keeps it in view while its bar is visible. */
function drawText(
  draw: DrawContext,
  box: Box,
  index: number,
  token: string,
  isStrikethrough: boolean,
  reservedPx = 0,
): void {
  const { context, colour, scale, model } = draw
  const { barPx } = scale
  const left = Math.max(box.left, scale.x(scale.window.from)) + 6
  const roomPx = Math.min(box.right, scale.width) - left - 4 - reservedPx
  if (roomPx < labelFont.size / 2) return
  const fullText = model.text(index)
  const text = fitText(fullText, roomPx, labelFont)
  if (text !== fullText && text.length < 4) return
  context.fillStyle = colour(token)
  context.fillText(text, left, box.top + barPx / 2 + 0.5)
  if (isStrikethrough) context.fillRect(left, box.top + barPx / 2, textWidth(text, labelFont), 1)
}
