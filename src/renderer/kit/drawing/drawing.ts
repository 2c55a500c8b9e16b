/** Canvas drawing in CSS pixels. */
import type { SvgContext } from './svg-context.ts'

/** The part of the canvas API that an export can also record as SVG. */
export type DrawingContext = Pick<CanvasRenderingContext2D, Exclude<keyof SvgContext, 'content'>>

export type Draw = (context: DrawingContext) => void

/** The last draw function of each element, which an export calls again to produce SVG. */
const drawings = new WeakMap<Element, Draw>()

/** Resizes and redraws a canvas. Does nothing without a canvas or a 2D context, as in tests. */
export function drawOn(canvas: HTMLCanvasElement | null, width: number, height: number, draw: Draw): void {
  if (canvas === null || width === 0) return
  const ratio = window.devicePixelRatio || 1
  const [pixelWidth, pixelHeight] = [Math.round(width * ratio), Math.round(height * ratio)]
  if (canvas.width !== pixelWidth || canvas.height !== pixelHeight) {
    canvas.width = pixelWidth
    canvas.height = pixelHeight
  }
  const context = canvas.getContext('2d')
  if (context === null) return
  context.setTransform(ratio, 0, 0, ratio, 0, 0)
  context.clearRect(0, 0, width, height)
  draw(context)
  drawings.set(canvas, draw)
}

/** Registers a draw function for an element that a library renders. */
export function registerDrawing(element: Element, draw: Draw): void {
  drawings.set(element, draw)
}

export function drawingOf(element: Element): Draw | undefined {
  return drawings.get(element)
}
