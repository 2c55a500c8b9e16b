/** Draws every line chart: the lines of the rows of a run's chart, and plots with axes of their own. */
import { range } from 'd3-array'
import { area as areaShape, line as lineShape } from 'd3-shape'
import { LabelLine, small, textWidth } from '../text/text-width.ts'
import { scaleOf, tickLabel, type PlotAxis } from './chart-axis.ts'
import { element, label, path, steps, type Box, type Content, type Markup } from './result/markup.ts'

export interface LineStyle {
  /** A colour token of the app's and the report's style sheets. */
  readonly colour: string
  /** Lines of a chart differ in their dashes too, for greyscale print and colour blindness. */
  readonly dash: readonly number[]
  readonly mark: 'line' | 'area' | 'dots'
  /** The width of the line, or the diameter of a dot. */
  readonly width?: number
  /** How `low` and `high` are drawn; by default as a vertical bar at each point. */
  readonly interval?: 'band'
}

export interface PlotPoint {
  readonly x: number
  /** Null is a gap. */
  readonly y: number | null
  readonly low?: number
  readonly high?: number
}

export interface PlotLine {
  /** In order of `x`. */
  readonly points: readonly PlotPoint[]
  readonly style: LineStyle
}

/** From values to pixels. */
export interface PlotScales {
  readonly x: (value: number) => number
  readonly y: (value: number) => number
  readonly area: Box
}

export interface PlotSetup {
  readonly width: number
  readonly height: number
  /** The text alternative. */
  readonly description: string
  readonly x: PlotAxis
  readonly y: PlotAxis
  readonly lines: readonly PlotLine[]
}

type Pixel = readonly [x: number, y: number]

const tickGap = 8
const tickPitchMin = 20

export function layoutPlot(setup: PlotSetup): PlotScales & { readonly markup: Markup } {
  const { width, height, x: xAxis, y: yAxis } = setup
  const labelWidth = (axis: PlotAxis, tick: number): number => textWidth(textOf(axis, tick), small)
  const left = Math.max(...yAxis.ticks.map((tick) => labelWidth(yAxis, tick))) + tickGap
  const right = width - Math.max(12, labelWidth(xAxis, xAxis.ticks.at(-1)!) / 2)
  const top = yAxis.title === undefined ? 8 : 28
  const bottom = height - (xAxis.title === undefined ? 26 : 44)
  const area = { x: left, y: top, width: right - left, height: bottom - top }
  const scales = { x: scaleOf(xAxis, left, right), y: scaleOf(yAxis, bottom, top), area }
  const labels = new LabelLine(0, width)
  const markup = element(
    'svg',
    {
      class: 'plotted',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      role: 'img',
      'aria-label': setup.description,
    },
    yAxis.title !== undefined && label('soft', 0, 12, yAxis.title),
    drawValueAxis(yAxis, scales),
    xAxis.ticks.map((tick) => {
      const needed = labelWidth(xAxis, tick)
      const x = labels.place(needed, scales.x(tick) - needed / 2)
      return x !== null && label('soft middle', x + needed / 2, bottom + 20, textOf(xAxis, tick))
    }),
    xAxis.title !== undefined && label('soft middle', (left + right) / 2, height - 6, xAxis.title),
    drawLines(setup.lines, scales),
  )
  return { ...scales, markup }
}

/** Grid lines, with their values to the left of the area. A low plot has only some of the ticks, and always its ends. */
export function drawValueAxis(axis: PlotAxis, { y, area }: PlotScales, hasLabels = true): Content {
  const stepCount = axis.ticks.length - 1
  const stride = range(1, stepCount).find(
    (n) => stepCount % n === 0 && (n * area.height) / stepCount >= tickPitchMin,
  )
  const shown = axis.ticks.filter((_, i) => i % (stride ?? stepCount) === 0)
  return [
    path('rule', shown.map((tick) => steps`M${area.x} ${Math.round(y(tick)) + 0.5}h${area.width}`).join('')),
    hasLabels && shown.map((tick) => label('soft end', area.x - tickGap, y(tick) + 4, textOf(axis, tick))),
  ]
}

export function drawLines(lines: readonly PlotLine[], scales: PlotScales): Markup[] {
  const [x, y, area] = [skippingRepeats(scales.x), skippingRepeats(scales.y), scales.area]
  return lines.map(({ points, style }) => {
    const pixels = points.map((point) => (point.y === null ? null : ([x(point.x), y(point.y)] as const)))
    const intervals = points
      .filter(({ low, high }) => low !== undefined && high !== undefined)
      .map((point) => ({ x: x(point.x), low: y(point.low!), high: y(point.high!) }))
    const band = areaShape<(typeof intervals)[number]>(
      (point) => point.x,
      ({ low }) => low,
      ({ high }) => high,
    ).digits(1)
    return styled(
      style,
      style.interval === 'band'
        ? path('under', band(intervals) ?? '')
        : path('interval', intervals.map((bar) => steps`M${bar.x} ${bar.low}V${bar.high}`).join('')),
      style.mark === 'dots' ? dots(pixels) : strokes(pixels, style, area),
    )
  })
}

/** A sample of a line for a legend, `width` long. */
export function drawSwatch(style: LineStyle, x: number, y: number, width: number): Markup {
  return styled(
    style,
    path('line', style.mark === 'dots' ? steps`M${x + width / 2} ${y}h0` : steps`M${x} ${y}h${width}`),
  )
}

/** In a line of steps, which may have thousands, each point shares a coordinate with the one before it. */
function skippingRepeats(scale: (value: number) => number): (value: number) => number {
  let [lastValue, lastPixel] = [NaN, NaN]
  return (value) => {
    if (value !== lastValue) lastPixel = scale(value)
    lastValue = value
    return lastPixel
  }
}

function styled({ colour, dash, mark, width }: LineStyle, ...content: readonly Content[]): Markup {
  return element(
    'g',
    {
      class: 'series',
      style: `--tone: var(--${colour})`,
      'stroke-width': width ?? (mark === 'dots' ? 3.5 : 1.5),
      'stroke-dasharray': dash.join(' ') || undefined,
      'stroke-linecap': dash.length === 0 ? 'round' : undefined,
    },
    content,
  )
}

function textOf(axis: PlotAxis, tick: number): string {
  return (axis.label ?? tickLabel)(tick)
}

/** Dots that would cover each other are drawn once. */
function dots(pixels: readonly (Pixel | null)[]): Content {
  const cells = new Map<string, Pixel>()
  for (const pixel of pixels)
    if (pixel !== null) cells.set(`${Math.round(pixel[0] / 2)} ${Math.round(pixel[1] / 2)}`, pixel)
  return path('line', [...cells.values()].map(([x, y]) => steps`M${x} ${y}h0`).join(''))
}

function strokes(pixels: readonly (Pixel | null)[], { mark }: LineStyle, area: Box): Content {
  const segments = segmentsOf(pixels).map(thinned)
  const line = lineShape<Pixel>().digits(1)
  const under = areaShape<Pixel>()
    .y0(area.y + area.height)
    .digits(1)
  return [
    mark === 'area' && path('under', segments.map((segment) => under(segment)).join('')),
    path('line', segments.map((segment) => line(segment)).join('')),
  ]
}

/** Splits a line at the gaps that are at least a pixel wide. */
function segmentsOf(pixels: readonly (Pixel | null)[]): Pixel[][] {
  const segments: Pixel[][] = []
  let previous: Pixel | null = null
  for (const pixel of pixels) {
    const last = segments.at(-1)
    if (pixel !== null) {
      if (last !== undefined && (previous !== null || pixel[0] - last.at(-1)![0] < 1)) last.push(pixel)
      else segments.push([pixel])
    }
    previous = pixel
  }
  return segments
}

/** Keeps the ends and the extremes of each column of pixels, and then the ends of level stretches. */
function thinned(segment: readonly Pixel[]): Pixel[] {
  const kept: Pixel[] = []
  for (let first = 0, end = 0; first < segment.length; first = end) {
    const column = Math.round(segment[first]![0])
    let [low, high] = [first, first]
    for (; end < segment.length && Math.round(segment[end]![0]) === column; end++) {
      if (segment[end]![1] < segment[low]![1]) low = end
      if (segment[end]![1] > segment[high]![1]) high = end
    }
    for (const i of new Set([first, Math.min(low, high), Math.max(low, high), end - 1]))
      kept.push(segment[i]!)
  }
  return kept.filter(([, y], i) => kept[i - 1]?.[1] !== y || kept[i + 1]?.[1] !== y)
}
