/** The chart's curve of availability, with the user's own requests below it. */
import { timeLostOf, timeLostText } from '../../narrative/time-lost.ts'
import { formatText } from '../../text/format.ts'
import { common, lengthUs, type Span } from '../../measure/availability/spans.ts'
import { meanStep, type ClientStep } from '../../measure/curves/steps.ts'
import type { Measures } from '../../measure/measures.ts'
import { operationText } from '../../model/display/operation-text.ts'
import { isOwnClient } from '../../model/identity.ts'
import { isOwnRequest } from '../../model/intervention.ts'
import { interventionMoves, movesUntil } from '../../moves/move-list.ts'
import { commaList } from '../../narrative/name-list.ts'
import { clientList } from '../../narrative/own-client-name.ts'
import { percent } from '../../protocol/_parts/key-figure.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { fitText, small, smallBold, textWidth } from '../../text/text-width.ts'
import type { ChartFrame } from './chart-frame.ts'
import { hasFaultInStartup, startupKey, type ChartRow, type ChartRun } from './chart-rows.ts'
import {
  curveGutter,
  curveHeights,
  CurvePlot,
  largeLegendHeight,
  meanIn,
  shareText,
  shownStretches,
  stretchesOf,
  type CurveOptions,
  type Stretch,
} from './curve-plot.ts'
import { element, label, path, steps, type Content } from './markup.ts'
import { drawLimits, limitHeight } from './series-rows.ts'
import { zeroNames } from './zero-names.ts'

/** A percentage, and the time that it covers. */
type Figure = readonly [value: string, of: string]

interface OwnRequest {
  readonly atUs: number
  readonly text: string
}

/** The line of the user's requests, and the space in its place that keeps the two curves apart. */
const ownHeight = 12
const spacerHeight = 6
const ownLabelWidthMax = 280
const visibleShareMin = 0.05
const notesMax = 30
const figureLengthMax = 12

export function availabilityRow(
  run: ChartRun,
  frame: ChartFrame,
  options: CurveOptions,
  marksOwn: boolean,
): ChartRow {
  const { measures } = run
  const { isRunning } = options
  const untilUs = Math.min(options.untilUs, (isRunning ? measures?.curves?.settledUs : null) ?? Infinity)
  const curve = measures?.curves?.served ?? []
  const shown = shownStretches(curve, meanStep, frame, untilUs)
  const own = marksOwn ? ownRequestsOf(run, frame) : []
  const limits = run.limits?.filter(({ row }) => row === 'availability') ?? []
  const stretches = stretchesOf(curve, untilUs)
  const figure = figureOf(run, frame, options)
  const above = limitHeight * limits.length
  const below = (isRunning && marksOwn) || own.length > 0 ? ownHeight : spacerHeight
  const [min, preferred, max] = curveHeights(options, above + below)
  return {
    // A small legend may reach down beside the user's requests.
    heights: [options.isCompact === true ? min - below : min, preferred, max],
    guideInset: above,
    figure: figure && { text: figure.join(' · '), tone: 'served' },
    draw({ top, height }) {
      const plot = new CurvePlot(frame, { top: top + above, height: height - above - below })
      const isLarge = !options.isCompact && frame.left >= curveGutter && height - below >= largeLegendHeight
      const last = shown.at(-1)
      const area = { x: frame.left, y: plot.top, width: frame.right - frame.left, height }
      return [
        legend(measures, options.isBrief ? null : figure, frame, top, isLarge),
        plot.rest(run.endUs),
        plot.grid(isLarge && leavesAxisFree(figure, frame)),
        plot.line(shown, 'served'),
        isRunning && last !== undefined && plot.head(last, 'served'),
        measures && zeroNames({ measures, stretches, shown, untilUs }, plot, frame),
        measures && notes(measures, stretches, plot, frame, untilUs, startupKey(run)),
        drawLimits(limits, frame, { x: (us) => frame.x(us), y: (value) => plot.y(value / 100), area }, top),
        ownMarks(own, frame, plot.bottom + 11),
      ]
    },
    figuresIn(column) {
      const value = meanIn(stretches, column)
      return [
        ...(value === null ? [] : [frame.figure(frame.text('chart.served'), shareText(value, frame))]),
        ...own.flatMap(({ atUs, text }) => (column.fromUs <= atUs && atUs < column.untilUs ? text : [])),
      ]
    },
  }
}

/** The time lost, and then the availability. */
function figureOf(run: ChartRun, frame: ChartFrame, { isRunning, untilUs }: CurveOptions): Figure | null {
  const { measures } = run
  if (measures?.curves === undefined || measures.curves.served.length === 0) return null
  const { served, settledUs = Infinity } = measures.curves
  if (isRunning && settledUs <= served[0]!.fromUs) return null
  const share = measures.availability
  if (share === null) return null
  const startUs = measures.startupMs === null ? served[0]!.fromUs : 1000 * measures.startupMs
  // A fault that ends during start-up leaves no trace in the figure.
  const hidesFault = measures.faults.some((fault) => (fault.untilUs ?? Infinity) <= startUs)
  const isPartial = isRunning ? hasFaultInStartup(run) : startUs > visibleShareMin * untilUs || hidesFault
  const of = isPartial ? 'from' : isRunning ? 'soFar' : 'run'
  return [
    formatText(timeLostText(timeLostOf(measures, isRunning))!, frame.language),
    frame.text(`chart.served.${of}`, { percent: percent(share) }),
  ]
}

/** Whether the share served ends before the axis's label of 50 %, which may be on its line. */
function leavesAxisFree(figure: Figure | null, frame: ChartFrame): boolean {
  return textWidth(`${figure?.[1] ?? ''}   ${shareText(0.5, frame)}`, small) <= frame.left - 8
}

function legend(
  measures: Measures | null,
  shown: Figure | null,
  frame: ChartFrame,
  top: number,
  isLarge: boolean,
): Content {
  const deadline = frame.text('page.deadline', {
    deadline: textFor('story.milliseconds', { value: measures?.deadlineMs ?? 0 }),
  })
  const figure = (classes: string, lostY: number, shareY: number): Content =>
    shown !== null &&
    element(
      'g',
      { 'data-testid': 'chart-availability' },
      label(classes, 0, lostY, shown[0]),
      label('soft', 0, shareY, shown[1]),
    )
  const [title, served] = [frame.text('chart.row.availability'), frame.text('chart.served')]
  if (!isLarge)
    return frame.legend(
      label('title', 0, top + 12, title),
      element(
        'g',
        {},
        measures && element('title', {}, `${served} · ${deadline}`),
        figure('large strong', top + 31, top + 48) || label('soft', 0, top + 30, served),
      ),
    )
  // Words in place of a number would reach the labels of the axis.
  const isWide = shown !== null && shown[0].length > figureLengthMax
  return frame.legend(
    label('title larger', 0, top + 14, title),
    label('soft', 0, top + 30, served),
    figure(isWide ? 'title larger' : 'figure', top + 53, top + 69),
    measures && label('soft', 0, top + 84, deadline),
  )
}

/** Names the clients that are not served, and the gaps. */
function notes(
  measures: Measures,
  stretches: readonly Stretch<ClientStep>[],
  plot: CurvePlot,
  frame: ChartFrame,
  untilUs: number,
  startKey: string,
): Content {
  const { requests } = measures
  const gaps = stretches.filter(({ value }) => value === null)
  const longest = <S extends Span>(spans: readonly S[]): S[] =>
    spans
      .filter((span) => frame.shows(span))
      .sort((a, b) => lengthUs(b) - lengthUs(a))
      .slice(0, notesMax)
  const start = { fromUs: 0, untilUs: stretches[0]?.fromUs ?? untilUs }
  const isStartup = requests.atStartup !== undefined
  const startupUs = 1000 * (measures.startupMs ?? 0)
  const isIdle = stretches.length > 0 || requests.onTime + requests.slow + requests.unanswered === 0
  return [
    longest(stretches.filter(({ clients }) => clients !== undefined)).map(({ clients = [], ...stretch }) =>
      plot.remark(
        [
          frame.text('chart.served.except', { clients: clientList(clients) }),
          frame.text('chart.served.except.brief', {
            clients: clients.some(isOwnClient) ? clientList(clients) : commaList(clients),
          }),
        ],
        stretch,
      ),
    ),
    plot.gap(start, isStartup || isIdle ? frame.text(isStartup ? startKey : 'chart.served.idle') : null),
    // Until the first success the curve can have a gap although clients are waiting.
    gaps.map((gap) =>
      plot.gap(gap, frame.text(isStartup && gap.fromUs < startupUs ? startKey : 'chart.served.idle')),
    ),
    longest(measures.curves?.noQuorum ?? []).map((span) =>
      plot.period(common(span, { fromUs: 0, untilUs }), frame.text('chart.served.noQuorum')),
    ),
  ]
}

/** In order of time. */
function ownRequestsOf({ experiment }: ChartRun, frame: ChartFrame): OwnRequest[] {
  return movesUntil(interventionMoves(experiment ?? {}), frame.knownUs + 1).flatMap(({ atUs, action }) =>
    isOwnRequest(action)
      ? { atUs, text: frame.text('chart.ownRequest', { operation: operationText(action.operation) }) }
      : [],
  )
}

/** A diamond for each. Only the latest, with those sent together with it, is violet and named. */
function ownMarks(requests: readonly OwnRequest[], frame: ChartFrame, y: number): Content {
  const latest = requests.filter(({ atUs }) => atUs === requests.at(-1)!.atUs)
  const isShown = ({ atUs }: OwnRequest): boolean => frame.shows({ fromUs: atUs, untilUs: atUs })
  const diamonds = (some: readonly OwnRequest[]): string =>
    [
      ...new Set(some.filter(isShown).map(({ atUs }) => steps`M${frame.x(atUs)} ${y - 6}l6 6l-6 6l-6-6z`)),
    ].join('')
  const earlier = requests.slice(0, -latest.length)
  const [first] = latest
  if (first === undefined) return null
  const name = latest.length === 1 ? first.text : frame.text('chart.ownRequests', { count: latest.length })
  const x = frame.x(first.atUs)
  const text = fitText(
    name,
    Math.min(ownLabelWidthMax, Math.max(frame.right - x, x - frame.left) - 12),
    smallBold,
  )
  const isAfter = x + 12 + textWidth(text, smallBold) <= frame.right + 0.5
  return element(
    'g',
    { 'data-testid': 'own-requests' },
    path('shape faint tone-unknown', diamonds(earlier)),
    path('shape tone-own', diamonds(latest)),
    isShown(first) &&
      label(`toned strong haloed tone-own${isAfter ? '' : ' end'}`, x + (isAfter ? 11 : -11), y + 4, text),
  )
}
