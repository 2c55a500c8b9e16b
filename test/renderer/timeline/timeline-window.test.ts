import { describe, expect, test } from 'vitest'
import type { MessageMark } from '../../../src/contract/session.ts'
import { interpolate, intersects } from '../../../src/core/diagram/geometry.ts'
import { nodeIds } from '../../../src/core/model/identity.ts'
import { briefFace } from '../../../src/core/model/display/node-face.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'
import { localize } from '../../../src/renderer/kit/text/text.ts'
import { arrowAt, layoutArrows } from '../../../src/renderer/panels/timeline/arrows.ts'
import { cardColumn } from '../../../src/renderer/panels/timeline/card-column.ts'
import { clientLane } from '../../../src/renderer/panels/timeline/client-lane.ts'
import { exchangesOf, type ExchangeOptions } from '../../../src/renderer/panels/timeline/exchanges.ts'
import { candidacyStartUs } from '../../../src/renderer/panels/timeline/key-events.ts'
import { laneY, layoutLanes, type LaneOptions } from '../../../src/renderer/panels/timeline/lanes.ts'
import { messageLabels } from '../../../src/renderer/panels/timeline/message-labels.ts'
import { trace } from '../samples.ts'

const span = { fromUs: 0, untilUs: 1_000_000 }
/** The time `t` ms is at x = 100 + t. */
const laneOptions: LaneOptions = {
  width: 1_110,
  height: 316,
  gutterPx: 100,
  ids: nodeIds(3),
  separateClients: 1,
  hasTimestamps: false,
  span,
}
const lanes = layoutLanes(laneOptions)
const options: ExchangeOptions = {
  purposes: { Vote: 'vote', Voted: 'vote answer', Append: 'copy', Beat: 'life' },
  span,
  ranUs: 1_000_000,
  event: null,
  requests: [],
  showsAll: false,
  related: null,
}

/** Each line is `type from to sentMs endMs [fate]`, and its position is the message's id. */
function marksOf(...lines: string[]): MessageMark[] {
  return lines.map((line, id) => {
    const [type, from, to, sentMs, endMs, fate = 'delivered'] = line.split(' ')
    const times = { sentUs: Number(sentMs) * 1000, endUs: endMs === '-' ? null : Number(endMs) * 1000 }
    return {
      id,
      seq: id,
      type,
      from,
      to,
      fields: {},
      ...times,
      fate: fate === '-' ? null : fate,
    } as MessageMark
  })
}
const many = (line: string): string[] => Array.from({ length: 30 }, () => line)
const exchanges = (lines: string[], change: Partial<ExchangeOptions> = {}) =>
  exchangesOf(marksOf(...lines), { ...options, ...change })
const arrowsOf = (lines: string[], ranUs = 1_000_000) =>
  layoutArrows(exchanges(lines, { ranUs }).shown, lanes, ranUs, () => 0)

describe("The messages of Timeline's window", () => {
  test("are coloured if the event's node sent them up to the event or right after it, or if they answer those", () => {
    const lines = [
      'Vote n1 n2 10 20',
      'Vote n3 n2 12 22',
      'Voted n2 n1 21 30',
      'Voted n2 n3 23 33',
      'Append n1 n2 31 40',
      'Append n1 n3 32 40',
      'Append n1 n2 50 60',
      'Vote n1 n2 70 80',
      'Voted n2 n1 81 90',
    ]
    const { shown } = exchanges(lines, { event: { atUs: 30_000, nodes: ['n1'], tag: null } })
    expect(shown.flatMap(({ mark, isColoured }) => (isColoured ? mark.id : []))).toEqual([0, 2, 4, 5])
  })

  test('fold heartbeats and failed attempts, but not the attempt that was answered', () => {
    const lines = [
      'Append n1 n2 1 2',
      ...many('Beat n1 n2 5 6'),
      'Request c1 n2 10 11',
      'Response n2 c1 11 12',
    ]
    lines.push('Request c1 n1 20 21', 'Response n1 c1 30 31')
    const requests = [{ client: 'c1', fromUs: 10_000, untilUs: 31_000, isAnswered: true }]
    const { shown, foldableCount } = exchanges(lines, { requests })
    expect([shown.map(({ mark }) => mark.id), foldableCount]).toEqual([[0, 33, 34], 32])
    expect(exchanges(lines, { requests, showsAll: true }).shown).toHaveLength(35)
    expect(exchanges(lines, { requests, related: new Set([7]) }).shown.map(({ mark }) => mark.id)).toContain(
      7,
    )
  })

  test('show heartbeats, or else attempts, where there is nothing else', () => {
    expect(exchanges([...many('Beat n1 n2 5 6'), 'Request c1 n1 7 8']).shown).toHaveLength(30)
    expect(exchanges(many('Request c1 n1 7 8')).shown).toHaveLength(30)
  })

  test('run from lane to lane, and can be clicked along the line', () => {
    const arrows = arrowsOf(['Vote n1 n3 100 300'])
    expect(arrows).toMatchObject([
      { start: { x: 200, y: laneY(lanes, 'n1') }, end: { x: 400, y: laneY(lanes, 'n3') }, tip: 'head' },
    ])
    expect(arrowAt(arrows, { x: 300, y: laneY(lanes, 'n2') })).toBe(arrows[0])
    expect(arrowAt(arrows, { x: 700, y: laneY(lanes, 'n2') })).toBeNull()
  })

  test('are cut at the edges, and have no head beyond them', () => {
    const [early, late] = arrowsOf(['Vote n1 n3 -100 100', 'Vote n1 n3 900 1100'])
    expect([early!.start.x, early!.tip, late!.end.x, late!.tip]).toEqual([100, 'head', 1_100, null])
    expect(late!.end.y).toBeCloseTo(laneY(lanes, 'n2'), -0.5)
  })

  test('reach a lane only if they got there, and none is drawn into the future', () => {
    const [down, cut, due, unknown] = arrowsOf(
      ['Vote n1 n3 0 100 down', 'Vote n1 n3 0 100 cut', 'Vote n1 n3 300 700 -', 'Vote n1 n3 300 - -'],
      400_000,
    )
    const [top, bottom] = [laneY(lanes, 'n1'), laneY(lanes, 'n3')]
    expect([down!.tip, down!.end.y, cut!.tip]).toEqual(['cross', bottom, 'cross'])
    expect(cut!.end.y).toBeLessThan(laneY(lanes, 'n2'))
    expect([due!.tip, due!.end]).toEqual([
      'dot',
      interpolate({ x: 400, y: top }, { x: 800, y: bottom }, 0.25),
    ])
    expect([unknown!.tip, unknown!.end.x]).toEqual(['dot', 500])
  })

  test('have each name once, in labels that do not overlap', () => {
    const labelsOf = (lines: string[]) => messageLabels(arrowsOf(lines), lanes, ({ type }) => type)
    const rounds = ['Vote n1 n2 100 200', 'Vote n1 n3 100 200', 'Mine n1 n3 500 600', 'Vote n2 n3 800 900']
    expect(labelsOf(rounds).map(({ text }) => text)).toEqual(['Vote', 'Mine'])
    const dense = labelsOf(Array.from({ length: 100 }, (_, i) => `Type${i} n1 n3 ${5 * i} ${5 * i + 40}`))
    expect(dense.length).toBeGreaterThan(10)
    expect(dense.filter((a) => dense.some((b) => a !== b && intersects(a, b)))).toEqual([])
  })
})

test('Twenty lanes stay readable in a low window, and clients get a lane each only if there is room', () => {
  const low = layoutLanes({ ...laneOptions, height: 200, ids: nodeIds(20), separateClients: 4 })
  expect([low.pitchPx >= 24, laneY(low, 'n20') < low.bottom, low.clientLanes]).toEqual([true, true, 1])
  const roomy = layoutLanes({ ...laneOptions, separateClients: 4 })
  expect(laneY(roomy, 'c1') < laneY(roomy, 'c4') && laneY(roomy, 'c4') < laneY(roomy, 'n1')).toBe(true)
})

test("The clients' lane says who waits past the deadline, and counts only the ends within the window", () => {
  const requests = [
    { client: 'c1', fromUs: 0, untilUs: 150_000, isAnswered: true },
    { client: 'c2', fromUs: 100_000, untilUs: null, isAnswered: false },
    { client: 'c1', fromUs: 200_000, untilUs: 210_000, isAnswered: false },
    { client: 'c3', fromUs: 900_000, untilUs: 1_050_000, isAnswered: true },
  ]
  const lane = clientLane({
    span,
    ranUs: 2_000_000,
    requests,
    outages: [],
    deadlineUs: 200_000,
    anomalyUs: null,
  })
  expect([...lane.overdue]).toEqual([['c2', [{ fromUs: 300_000, untilUs: 2_000_000 }]]])
  expect(lane.labels.map(({ text }) => localize(text))).toEqual([
    'waiting past the deadline: c2',
    'answer to c1',
    '1 request ends unanswered',
  ])
})

test('Cards put the same index in the same column, and a log that ends earlier names its last index', () => {
  const logTo = (last: number) => {
    const chips = [last - 2, last - 1, last].map((name) => ({ name, text: verbatim(`e${name}`), mark: null }))
    return briefFace({ rows: [{ kind: 'chips', label: verbatim('Log'), chips, isLog: true }] })
  }
  const cards = new Map([35, 34, 20].map((last, i) => [`n${i + 1}`, logTo(last)]))
  const column = cardColumn(cards, { columns: 2, lines: 3 }, localize)
  const texts = [...column.cards.values()].map(({ cells, rows }) =>
    [cells, rows].map((items) => items.map((item) => item && localize(item.text))),
  )
  expect(column.indexes).toEqual([34, 35])
  expect(texts).toEqual([
    [['e34', 'e35'], []],
    [['e34', null], []],
    [[], ['e20']],
  ])
})

test('A card with little room keeps the row that the event names, or else one in which the nodes differ', () => {
  const cardOf = (accepted: string) =>
    briefFace({
      rows: Object.entries({ Decree: 'd6', Accepted: accepted, Learned: '–' }).map(([label, text]) => ({
        kind: 'text',
        label: verbatim(label),
        text: verbatim(text),
      })),
    })
  const cards = new Map(['78', '80'].map((accepted, i) => [`n${i + 1}`, cardOf(accepted)]))
  const { rows } = cardColumn(cards, { columns: 3, lines: 1 }, localize).cards.get('n1')!
  expect(rows.map(({ text }) => localize(text))).toEqual(['78'])
  const named = cardColumn(cards, { columns: 3, lines: 1 }, localize, 'n1 changes its Decree.').cards.get(
    'n1',
  )!
  expect(named.rows.map(({ text }) => localize(text))).toEqual(['d6'])
})

test("An election reaches back to the winner's pre-vote, and no other event reaches back", () => {
  const becomes = (node: string, role: string, atMs: number) =>
    ({
      kind: 'noted',
      node,
      note: { kind: 'role', role: `raft.role.${role}`, leads: role === 'leader', epoch: 2 },
      atMs,
    }) as const
  const events = trace(
    becomes('n2', 'preCandidate', 5),
    becomes('n1', 'preCandidate', 10),
    becomes('n1', 'candidate', 20),
    becomes('n1', 'leader', 30),
  )
  expect([30_000, 20_000].map((atUs) => candidacyStartUs(events, atUs))).toEqual([10_000, 20_000])
})
