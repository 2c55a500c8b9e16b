/** The chart's row of clients: a bar for each request or, with many clients, the number of pending requests. */
import { requestState, type RequestState } from '../../measure/availability/answer.ts'
import { clientIds, isOwnClient } from '../../model/identity.ts'
import { scaleOf, type PlotAxis } from '../chart-axis.ts'
import { drawLines, drawValueAxis } from '../plot.ts'
import type { ChartFrame } from './chart-frame.ts'
import type { ChartRow, ChartRun, ClientRequest, RowPlace } from './chart-rows.ts'
import { label, outline, path, type Content } from './markup.ts'
import { requestStates, stateClasses } from './request-row.ts'

const lanesMax = 9

export function clientRow({ experiment, measures, requests = [] }: ChartRun, frame: ChartFrame): ChartRow {
  const own = new Set((requests ?? []).map(({ client }) => client).filter(isOwnClient))
  const clients = [...clientIds(experiment!.workload.clients), ...own]
  const isFolded = clients.length > lanesMax
  const deadlineUs = (measures?.deadlineMs ?? Infinity) * 1000
  const untilUsOf = ({ untilUs }: ClientRequest): number => untilUs ?? frame.knownUs
  const shown = (requests ?? []).filter((item) => frame.shows({ ...item, untilUs: untilUsOf(item) }))
  const heightOf = (pitch: number): number => Math.max(16, clients.length * pitch)

  function bars({ top, height }: RowPlace): Content {
    const pitch = height / clients.length
    const barOf = (request: ClientRequest): string => {
      const x = frame.x(request.fromUs)
      const y = top + clients.indexOf(request.client) * pitch + 2
      return outline({ x, y, width: Math.max(1.5, frame.x(untilUsOf(request)) - x), height: pitch - 4 })
    }
    return [
      frame.legend(clients.map((id, i) => label('id end', frame.left - 12, top + (i + 0.5) * pitch + 4, id))),
      requestStates.map((state) => {
        const inState = shown.filter((item) => stateOf(item, frame.knownUs, deadlineUs) === state)
        return path(`${stateClasses[state]} area`, inState.map(barOf).join(''))
      }),
    ]
  }

  function pending({ top, height }: RowPlace): Content {
    const counts = pendingCounts(shown)
    const axis: PlotAxis = {
      scale: 'linear',
      ticks: [0, Math.max(clients.length, ...counts.map(({ count }) => count))],
    }
    const area = { x: frame.left, y: top + 8, width: frame.right - frame.left, height: height - 12 }
    const scales = { x: (us: number) => frame.x(us), y: scaleOf(axis, area.y + area.height, area.y), area }
    const points = counts.flatMap(({ atUs, count }, i) =>
      [atUs, counts[i + 1]?.atUs ?? frame.knownUs].map((x) => ({ x, y: count })),
    )
    return [
      frame.subtitle('chart.unit.clients', top + 29),
      drawValueAxis(axis, scales, frame.left > 0),
      drawLines([{ points, style: { colour: 'text-soft', dash: [], mark: 'area', width: 1 } }], scales),
    ]
  }

  return {
    heights: isFolded ? [44, 48, 80] : [heightOf(13), heightOf(14), heightOf(20)],
    guideInset: 0,
    draw: (place) => [
      frame.title('clients', place.top + 12),
      requests === null
        ? label('soft haloed', frame.left, place.top + 12, frame.text('chart.clients.tooMany'))
        : (isFolded ? pending : bars)(place),
    ],
    figuresIn: () => [],
  }
}

/** A pending request is on time until the deadline has passed, and unanswered from then on. */
function stateOf(
  { fromUs, untilUs, isAnswered }: ClientRequest,
  nowUs: number,
  deadlineUs: number,
): RequestState {
  if (untilUs !== null) return requestState(isAnswered, untilUs - fromUs, deadlineUs)
  return nowUs - fromUs > deadlineUs ? 'unanswered' : 'onTime'
}

/** The number of pending requests, at each time at which it changes. */
export function pendingCounts(
  requests: readonly ClientRequest[],
): readonly { readonly atUs: number; readonly count: number }[] {
  const changes = requests.flatMap(({ fromUs, untilUs }) => [
    { atUs: fromUs, delta: 1 },
    ...(untilUs === null ? [] : [{ atUs: untilUs, delta: -1 }]),
  ])
  let count = 0
  return changes.sort((a, b) => a.atUs - b.atUs).map(({ atUs, delta }) => ({ atUs, count: (count += delta) }))
}
