/** The chart's rows that are plots: the series of metrics, latencies as dots, and the violation rate. */
import type { FailureProbability } from '../../debug/turning-point.ts'
import type { Span } from '../../measure/availability/spans.ts'
import { wilsonInterval } from '../../measure/interval.ts'
import type { Measures } from '../../measure/measures.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import { small, textWidth } from '../../text/text-width.ts'
import { percentAxis, scaleOf, type PlotAxis } from '../chart-axis.ts'
import { lineStyles, metricSeries, type MetricLine } from '../metric-series.ts'
import { quantity } from '../metric-figures.ts'
import {
  drawLines,
  drawSwatch,
  drawValueAxis,
  type PlotLine,
  type PlotPoint,
  type PlotScales,
} from '../plot.ts'
import { overlaps, type ChartFrame } from './chart-frame.ts'
import type { ChartLimit, ChartRow, ChartRun, RowPlace, SeriesRowId } from './chart-rows.ts'
import { label, outline, path, steps, type Box, type Content } from './markup.ts'

/** The room that the values of the axis take from the legend. */
const tickWidth = 40
const swatchWidth = 13
export const limitHeight = 14

export function seriesRow(id: SeriesRowId, run: ChartRun, frame: ChartFrame): ChartRow {
  const { measures, endUs } = run
  const { axisOf, unit, intervals, lines: all } = metricSeries[id](measures!)
  const limits = run.limits?.filter(({ row }) => row === id) ?? []
  const limited = all.filter((item) => limits.some(({ line }) => line === item.id))
  const lines = limited.length > 0 ? limited : all
  const axis = axisOf([...lines.flatMap(({ values }) => values), ...limits.map(({ value }) => value)])
  const indexesIn = (span: Span): number[] =>
    [...intervals.keys()].filter((i) => overlaps(intervals[i]!, span))
  const shown = indexesIn(frame.span)
  const plotted = lines.map(({ id: line, values }): PlotLine => {
    const style = lineStyles[line]
    // A long run has thousands of windows, for which `flatMap` is slow.
    const points: PlotPoint[] = []
    for (const i of shown) {
      const { fromUs, untilUs } = intervals[i]!
      const y = values[i] ?? null
      if (style.mark === 'dots') points.push({ x: (fromUs + untilUs) / 2, y })
      else points.push({ x: fromUs, y }, { x: untilUs, y })
    }
    return { style, points }
  })
  const inset = limitHeight * limits.length
  const hasKey = id === 'percentiles' || id === 'anomalies'
  return {
    heights: [inset + (id === 'anomalies' || inset > 0 ? 54 : 44), inset + 60, inset + 96],
    guideInset: inset,
    draw(place) {
      const scales = scalesOf(axis, frame, { top: place.top + inset, height: place.height - inset })
      return [
        frame.title(id, place.top + 14),
        hasKey ? key(lines, frame, place.top + 31) : frame.subtitle(`chart.unit.${id}`, place.top + 31),
        (id === 'throughput' || id === 'percentiles') && rest(endUs, frame, scales.area),
        drawValueAxis(axis, scales, frame.left > 0),
        drawLines(plotted, scales),
        drawLimits(limits, frame, scales, place.top),
      ]
    },
    figuresIn(column) {
      const indexes = indexesIn(column)
      return lines.flatMap(({ id: line, values }) => {
        const measured = indexes.flatMap((i) => values[i] ?? []).sort((a, b) => a - b)
        if (measured.length === 0) return []
        const [low, high] = [measured[0]!, measured.at(-1)!].map((value) =>
          formatText(quantity(value, unit), frame.language),
        )
        return frame.figure(frame.text(`chart.line.${line}`), low === high ? low! : `${low} – ${high}`)
      })
    },
  }
}

/** A small dot for the median of each window, and a large one for each slow request at the time when it was sent. */
export function latencyRow(measures: Measures | null, frame: ChartFrame): ChartRow {
  const { windowUs = 0, latencyP50Ms = [], requests } = measures?.series ?? {}
  const deadlineMs = measures?.deadlineMs ?? 0
  const medians = latencyP50Ms.flatMap((y, i) => (y === null ? [] : { x: (i + 0.5) * windowUs, y }))
  const slow =
    requests?.misses?.flatMap(({ state, fromUs, untilUs }) =>
      state === 'slow' ? { x: fromUs, y: (untilUs - fromUs) / 1000 } : [],
    ) ?? medians.filter(({ y }) => y > deadlineMs)
  const onTime = medians.filter(({ y }) => y <= deadlineMs)
  const lowestMs = onTime.reduce((min, { y }) => (y > 0 ? Math.min(min, y) : min), deadlineMs / 4)
  const highestMs = slow.reduce((max, { y }) => Math.max(max, y), 4 * deadlineMs)
  const axis: PlotAxis = { scale: 'log', ticks: [lowestMs, highestMs] }
  const dots = (points: typeof medians, colour: string, width: number): PlotLine => ({
    points: points.filter(({ x }) => frame.shows({ fromUs: x, untilUs: x })),
    style: { colour, dash: [], mark: 'dots', width },
  })
  const ms = (value: number) => quantity(value, 'ms')
  return {
    heights: [44, 62, 110],
    guideInset: 0,
    draw(place) {
      const titleY = place.top + place.height / 2 - 3
      if (measures === null) return frame.title('latency', titleY)
      const scales = scalesOf(axis, frame, place)
      const y = Math.round(scales.y(deadlineMs)) + 0.5
      const { latencyMs } = measures
      const deadline = textFor('story.milliseconds', { value: deadlineMs })
      return [
        frame.title('latency', titleY),
        latencyMs &&
          frame.subtitle('chart.latency', titleY + 17, { p50: ms(latencyMs.p50), p99: ms(latencyMs.p99) }),
        path('guide tone-unknown', steps`M${frame.left} ${y}H${frame.right}`),
        drawLines([dots(onTime, 'ok', 3.5), dots(slow, 'unknown', 6)], scales),
        label(
          'soft end haloed',
          frame.right,
          Math.max(place.top + 9, y - 5),
          frame.text('page.deadline', { deadline }),
        ),
      ]
    },
    figuresIn({ fromUs, untilUs }) {
      const highest = (points: typeof medians, name: string): string[] => {
        const values = points.flatMap(({ x, y }) => (fromUs <= x && x < untilUs ? y : []))
        return values.length === 0 ? [] : [frame.text(name, { time: ms(Math.max(...values)) })]
      }
      return [...highest(onTime, 'chart.latency.median'), ...highest(slow, 'chart.latency.slowest')]
    },
  }
}

/** By starting time, the share of continuations with another seed that repeat the violation, with its confidence interval. */
export function violationRateRow(curve: readonly FailureProbability[], frame: ChartFrame): ChartRow {
  const points = curve
    .filter(({ atUs }) => frame.shows({ fromUs: atUs, untilUs: atUs }))
    .map(({ atUs, broken, futures }) => {
      const [low, high] = wilsonInterval(broken, futures)
      return { x: atUs, y: (100 * broken) / futures, low: 100 * low, high: 100 * high }
    })
  return {
    heights: [48, 60, 96],
    guideInset: 0,
    draw(place) {
      const scales = scalesOf(percentAxis, frame, place)
      return [
        frame.title('violationRate', place.top + 14),
        frame.subtitle('chart.unit.violationRate', place.top + 31),
        drawValueAxis(percentAxis, scales, frame.left > 0),
        drawLines([{ points, style: { colour: 'violation', dash: [], mark: 'line', width: 2 } }], scales),
      ]
    },
    figuresIn: ({ fromUs, untilUs }) =>
      curve
        .filter(({ atUs }) => fromUs <= atUs && atUs < untilUs)
        .slice(-2)
        .map(({ atUs, broken, futures }) =>
          frame.text('chart.violationRate', { time: (atUs / 1_000_000).toFixed(3), broken, futures }),
        ),
  }
}

function scalesOf(axis: PlotAxis, frame: ChartFrame, { top, height }: RowPlace): PlotScales {
  const area = { x: frame.left, y: top + 8, width: frame.right - frame.left, height: height - 12 }
  return { x: (timeUs) => frame.x(timeUs), y: scaleOf(axis, area.y + area.height, area.y), area }
}

/** A dashed line for each limit, which a line of text above the plot explains. */
export function drawLimits(
  limits: readonly ChartLimit[],
  frame: ChartFrame,
  scales: PlotScales,
  top: number,
): Content {
  return limits.map(({ value, label: text }, i) => {
    const [y, textY] = [Math.round(scales.y(value)) + 0.5, top + limitHeight * (i + 1)]
    return [
      path('limit', steps`M${frame.left} ${y}H${frame.right}M${frame.left} ${textY - 4.5}h15`),
      label('haloed', frame.left + 20, textY, formatText(text, frame.language)),
    ]
  })
}

/** The pause before the final reads, which would otherwise look like an outage. */
export function rest(endUs: number, frame: ChartFrame, area: Box, isNamed = true): Content {
  const [x, text] = [frame.x(endUs), frame.text('metric.noLoad')]
  const width = frame.right - x
  return [
    width >= 2 && path('lane faint', outline({ ...area, x, width })),
    isNamed &&
      textWidth(text, small) + 8 <= width &&
      label('soft middle', x + width / 2, area.y + area.height - 6, text),
  ]
}

/** The names of the lines, side by side as far as they fit. */
function key(lines: readonly MetricLine[], frame: ChartFrame, top: number): Content {
  let [x, y] = [0, top]
  return frame.legend(
    lines.map(({ id }) => {
      const name = frame.text(`chart.line.${id}`)
      const width = swatchWidth + 3 + textWidth(name, small)
      if (x > 0 && x + width > frame.left - tickWidth) [x, y] = [0, y + 16]
      const from = x
      x += width + 6
      return [
        drawSwatch(lineStyles[id], from, y - 4, swatchWidth),
        label('soft', from + swatchWidth + 3, y, name),
      ]
    }),
  )
}
