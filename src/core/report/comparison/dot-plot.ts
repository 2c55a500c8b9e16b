/** Draws one row's runs over one measure: a dot per run or, for many seeds, a histogram. */
import { extent, group, nice, sum, ticks as roundTicks } from 'd3-array'
import { isDamaged, type ComparedMeasure } from '../../comparison/compared-run.ts'
import { dotsMax, type Comparison, type Dot } from '../../comparison/comparison.ts'
import { badness, type Column } from '../../comparison/differences.ts'
import { isShare } from '../../comparison/measure-text.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { LabelLine, small, textWidth } from '../../text/text-width.ts'
import { scaleOf, type PlotAxis } from '../chart-axis.ts'
import { element, label, outline, path, steps, type Markup } from '../result/markup.ts'

export interface DotPlotSetup {
  readonly dots: readonly Dot[]
  readonly measure: ComparedMeasure
  readonly axis: PlotAxis
  readonly isHistogram: boolean
  /** The conclusion names the row as worse in this measure. */
  readonly isWorse: boolean
  readonly width: number
  /** With the axis. */
  readonly height: number
  /** The text alternative. */
  readonly description: string
}

/** The centre of a dot, or the top of a bar with its worst run. */
export interface DotMark {
  readonly x: number
  readonly y: number
  readonly dot: Dot
}

const axisHeight = 22
const inset = 12

/** The distance between two dots side by side. They grow with the plot. */
function pitchOf({ width, height }: DotPlotSetup): number {
  return width >= 240 && height >= 120 ? 11 : 8
}

/** The axis that all rows share in a column. */
export function columnAxis({ rows, shown }: Comparison, column: Column, language: Language): PlotAxis {
  const measure = shown[column]
  const [min = 0, max = 0] = extent(rows.flatMap(({ dots }) => dots[column].map(({ value }) => value)))
  const isAvailability = measure === 'availability'
  const top = Math.max(max, 1)
  const [from, until] = isAvailability
    ? nice(Math.min(min, 0.98), 1, 3)
    : nice(0, top, measure === 'amount' ? Math.min(4, top) : 4)
  const inner = isAvailability
    ? roundTicks(from, until, 3)
    : [until / 2].filter((tick) => measure !== 'amount' || Number.isInteger(tick))
  const ticks = [...new Set([from, ...inner, until])]
  const [unit, factor] = unitOf(measure, until)
  const labelOf = (tick: number): string => {
    const value = Number((factor * tick).toPrecision(6))
    return tick === until ? formatText(textFor(unit, { value }), language) : String(value)
  }
  return { scale: 'linear', ticks, label: labelOf }
}

/** The message for a value on an axis that ends at `until`, and the factor that converts to its unit. */
function unitOf(measure: ComparedMeasure, until: number): readonly [key: string, factor: number] {
  if (isShare(measure)) return ['report.percent', 100]
  if (!measure.includes('Ms')) return ['metric.count', 1]
  return until > 1000 ? ['text.seconds', 0.001] : ['text.milliseconds', 1]
}

export function isHistogram({ seeds }: Comparison): boolean {
  return seeds > dotsMax
}

/** `marks` are in order of value. */
export function layoutDots(setup: DotPlotSetup): {
  readonly markup: Markup
  readonly marks: readonly DotMark[]
} {
  const { axis, width, height } = setup
  const bottom = height - axisHeight
  const pitch = pitchOf(setup)
  const x = scaleOf(axis, inset, width - inset)
  const sorted = setup.dots.toSorted((a, b) => a.value - b.value || a.seed - b.seed)
  const bins = [...group(sorted, ({ value }) => Math.round((x(value) - inset) / pitch))].map(
    ([bin, dots]) => ({
      x: inset + bin * pitch,
      dots,
    }),
  )
  const { marks, shapes } = (setup.isHistogram ? bars : stacks)(bins, setup, bottom)
  const line = new LabelLine(0, width)
  // The last tick has the unit, so it is placed first.
  const labels = [axis.ticks.at(-1)!, ...axis.ticks.slice(0, -1)].map((tick) => {
    const text = axis.label!(tick)
    const needed = textWidth(text, small)
    const start = line.place(needed, x(tick) - needed / 2)
    return start !== null && label('soft middle', start + needed / 2, bottom + 18, text)
  })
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
    path(
      'axis',
      steps`M0 ${bottom + 0.5}h${width}` + axis.ticks.map((tick) => steps`M${x(tick)} ${bottom}v4`).join(''),
    ),
    labels,
    shapes,
  )
  return { markup, marks }
}

interface Bin {
  readonly x: number
  readonly dots: readonly Dot[]
}

interface Drawing {
  readonly marks: readonly DotMark[]
  readonly shapes: readonly Markup[]
}

/** The dots of a stack that would be too high overlap, because a dot beside it would show another value. */
function stacks(bins: readonly Bin[], setup: DotPlotSetup, bottom: number): Drawing {
  const pitch = pitchOf(setup)
  const [stackPitch, dotRadius] = [pitch - 1, (pitch - 1) / 2]
  const marks = bins.flatMap(({ x, dots }) => {
    const step = Math.min(stackPitch, (bottom - 3 - stackPitch) / Math.max(1, dots.length - 1))
    return dots.map((dot, j) => ({
      x,
      y: bottom - 2 - dotRadius - j * step,
      dot,
    }))
  })
  const shapes = marks.map(({ x, y, dot }) =>
    element('circle', { class: classOf(dot, setup), cx: x, cy: y, r: dotRadius, 'data-seed': dot.seed }),
  )
  return { marks, shapes }
}

/** Runs with another answer about the data are stacked in a bar, and a single run stays visible. */
function bars(bins: readonly Bin[], setup: DotPlotSetup, bottom: number): Drawing {
  const width = pitchOf(setup) - 1
  const countOf = (dots: readonly Dot[]): number => sum(dots, ({ count }) => count)
  const peak = Math.max(...bins.map(({ dots }) => countOf(dots)))
  const parts = bins.flatMap(({ x, dots }) => {
    let top = bottom - 1
    return [...group(dots, (dot) => classOf(dot, setup))].map(([classes, alike]) => {
      const height = Math.max(3, ((bottom - 8) * countOf(alike)) / peak)
      top -= height
      const worst = alike.reduce((a, b) =>
        badness(setup.measure, b.value) > badness(setup.measure, a.value) ? b : a,
      )
      return {
        mark: { x, y: top, dot: { ...worst, count: countOf(alike) } },
        shape: path(classes, outline({ x: x - width / 2, y: top, width, height }))!,
      }
    })
  })
  return { marks: parts.map(({ mark }) => mark), shapes: parts.map(({ shape }) => shape) }
}

function classOf(dot: Dot, { measure, isWorse }: DotPlotSetup): string {
  if (measure !== 'amount') return `shape tone-${isWorse ? 'warning' : 'unknown'}`
  if (dot.data === 'unknown') return 'stroke thin tone-unknown'
  return `shape tone-${isDamaged(dot) ? 'bad' : 'good'}`
}
