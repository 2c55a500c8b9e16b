import { isAnswer, requestState, type RequestState } from '../measure/availability/answer.ts'
import { clientIds, type ClientId, type NodeId } from '../model/identity.ts'
import type { Language } from '../text/language.ts'
import { blockagesOf } from '../trace/blockages.ts'
import { nodeSpans } from '../trace/node-spans.ts'
import { clusterAtStart, type NodeAtTime } from '../trace/playback.ts'
import { nodesOf, workUntilUs, type ReportDocument } from './document.ts'
import {
  line,
  picture,
  pictureWidth,
  rectangle,
  round,
  timeAxisTicks,
  escapeHtml,
  textElement,
} from './svg.ts'
import { estimateTextWidth } from '../text/text-width.ts'
import { label } from './table.ts'
import type { NamedIncident } from './named-incidents.ts'

const left = 72
const right = 10
const headHeight = 20
const laneHeight = 18
const clientHeight = 10
const axisHeight = 22
/** The limit on rows of faults. Further concurrent ones share the last row. */
const rowsMax = 6
/** More clients than this are merged into one row. */
const clientsMax = 12

/** Maps a time to an x coordinate. */
type Scale = (atUs: number) => number

/** The run on one axis: faults, leaders, crashed and blocked nodes, and waiting clients. It is readable without colour. */
export function renderTimeline(
  document: ReportDocument,
  incidents: readonly NamedIncident[],
  language: Language,
): string {
  const endUs = workUntilUs(document)
  const nodes = nodesOf(document)
  const x: Scale = (atUs) =>
    left + (Math.min(Math.max(0, atUs), endUs) / Math.max(1, endUs)) * (pictureWidth - left - right)
  const lettered = incidents.filter(({ letter }) => letter !== null)
  const rows = rowsOf(lettered)
  const lanesTop = (Math.max(0, ...rows) + 1) * headHeight + 6
  const clientsTop = lanesTop + nodes.length * laneHeight + 6
  const clients = clientRows(document, x, clientsTop, language)
  const bottom = clientsTop + clients.height + 4
  const content = [
    patterns,
    lettered.map((incident) => rectangle('trouble', ...bandOf(incident, x), bottom)).join(''),
    lettered.map((incident, i) => faultBox(incident, x, rows[i]! * headHeight)).join(''),
    nodes.map((node, i) => nodeLane(document, node, x, lanesTop + (i + 0.5) * laneHeight)).join(''),
    clients.content,
    line('axis', left, bottom, pictureWidth - right, bottom),
    timeAxis(endUs, x, bottom),
  ]
  return picture(label('happened', language), bottom + axisHeight, content.join(''))
}

/** Waiting is hatched, so that it shows in print too. */
const patterns =
  '<defs><pattern id="waits" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">' +
  '<rect class="hatch-ground" width="5" height="5"/><rect class="hatch" width="2.2" height="5"/></pattern></defs>'

/** Concurrent faults are stacked: each takes the first free row. */
function rowsOf(incidents: readonly NamedIncident[]): readonly number[] {
  const freeUs: number[] = []
  return incidents.map(({ atUs, untilUs }) => {
    const free = freeUs.findIndex((us) => us <= atUs)
    const row = free === -1 ? Math.min(freeUs.length, rowsMax - 1) : free
    freeUs[row] = untilUs ?? Infinity
    return row
  })
}

function bandOf({ atUs, untilUs }: NamedIncident, x: Scale): readonly [x: number, y: number, width: number] {
  return [x(atUs), 0, Math.max(2, x(untilUs ?? Infinity) - x(atUs))]
}

function faultBox(incident: NamedIncident, x: Scale, y: number): string {
  const { letter, title } = incident
  const [from, , width] = bandOf(incident, x)
  const fullLabel = `${letter} · ${title}`
  const fittingLabel = [fullLabel, letter ?? ''].find((text) => estimateTextWidth(text) < width - 4)
  const box = `<rect class="trouble-box" x="${round(from)}" y="${y + 0.5}" width="${round(width)}" height="${headHeight - 2}"><title>${escapeHtml(fullLabel)}</title></rect>`
  return (
    box +
    (fittingLabel === undefined
      ? ''
      : textElement('strong', from + width / 2, y + 13, fittingLabel, 'middle'))
  )
}

type LaneStyle = 'none' | 'down' | 'paused' | 'leads' | 'up'

function laneStyleOf({ up, paused, incarnation, role }: NodeAtTime): LaneStyle {
  if (!up) return incarnation === 0 ? 'none' : 'down'
  if (paused) return 'paused'
  return role?.leads === true ? 'leads' : 'up'
}

/** A leader is thick, another role thin, a crashed or paused node dotted, and a node in doubt hatched. */
function nodeLane({ story, durationUs }: ReportDocument, node: NodeId, x: Scale, y: number): string {
  const nodeEvents = story.filter((event) => 'node' in event && event.node === node)
  const spans = nodeSpans(clusterAtStart([node]), nodeEvents, laneStyleOf).get(node) ?? []
  const lanes = spans
    .filter(({ style }) => style !== 'none')
    .map(({ fromUs, untilUs, style }) => line(`lane ${style}`, x(fromUs), y, x(untilUs), y))
  const inDoubtBars = blockagesOf(nodeEvents, durationUs)
    .map(({ fromUs, untilUs }) => ({ from: x(fromUs), until: x(untilUs) }))
    .filter(({ from, until }) => until - from >= 1)
    .map(({ from, until }) => rectangle('waits', from, y - 5.5, until - from, 11))
  return textElement('strong', 0, y + 4, node) + lanes.join('') + inDoubtBars.join('')
}

interface Rows {
  readonly content: string
  readonly height: number
}

function clientRows(document: ReportDocument, x: Scale, top: number, language: Language): Rows {
  const { history, experiment } = document
  const clients = clientIds(experiment.workload.clients)
  const isMany = clients.length > clientsMax
  const count = isMany ? 1 : clients.length
  const rowOf = new Map(clients.map((client, i): [ClientId, number] => [client, isMany ? 0 : i]))
  const rows = Array.from({ length: count }, () => new Row(x))
  const limitUs = longWaitUs(document)
  const giveUpUs = experiment.workload.policy.giveUpMs * 1000
  const endUs = workUntilUs(document)
  for (const operation of history) {
    const { client, callUs, returnUs } = operation
    if (callUs >= endUs) continue
    // An indeterminate operation is drawn until the client's timeout.
    const untilUs = returnUs ?? callUs + giveUpUs
    const state = requestState(isAnswer(operation), untilUs - callUs, limitUs)
    rows[rowOf.get(client) ?? -1]?.add(callUs, untilUs, state)
  }
  const height = count * clientHeight
  const drawn = rows.map((row, i) => row.render(top + i * clientHeight)).join('')
  const rowLabel = label(experiment.workload.kind === 'bank' ? 'transfers' : 'requests', language)
  return { content: textElement('strong', 0, top + height / 2 + 4, rowLabel) + drawn, height }
}

/** A request that takes longer is hatched, as on screen. */
export function longWaitUs({ measures }: ReportDocument): number {
  return measures.deadlineMs * 1000
}

const barStyles = { onTime: 'answered', slow: 'waits', unanswered: 'unanswered' }

interface Bar {
  readonly from: number
  until: number
}

/** One client's bars. Indistinguishable ones are merged, so that a long run takes no more space than a short one. */
class Row {
  readonly #x: Scale
  readonly #bars = { onTime: [] as Bar[], slow: [] as Bar[], unanswered: [] as Bar[] }

  constructor(x: Scale) {
    this.#x = x
  }

  add(fromUs: number, untilUs: number, state: RequestState): void {
    const from = this.#x(fromUs)
    const until = Math.max(from + 1.5, this.#x(untilUs))
    const bars = this.#bars[state]
    const last = bars.at(-1)
    if (last !== undefined && from - last.until < 0.5) last.until = Math.max(last.until, until)
    else bars.push({ from, until })
  }

  render(y: number): string {
    return (['onTime', 'slow', 'unanswered'] as const)
      .flatMap((state) =>
        this.#bars[state].map(({ from, until }) =>
          rectangle(barStyles[state], from, y, until - from, clientHeight - 3),
        ),
      )
      .join('')
  }
}

function timeAxis(endUs: number, x: Scale, y: number): string {
  return timeAxisTicks(0, endUs)
    .map((seconds) => {
      const at = x(seconds * 1_000_000)
      const anchor = at > pictureWidth - right - 12 ? 'end' : 'middle'
      return line('axis', at, y, at, y + 4) + textElement('tick', at, y + 16, `${seconds} s`, anchor)
    })
    .join('')
}
