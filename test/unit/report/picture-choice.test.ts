import { expect, test } from 'vitest'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { faultsIn } from '../../../src/core/moves/recorded.ts'
import { waitingAt } from '../../../src/core/report/result/pictured-cluster.ts'
import { picturesOf } from '../../../src/core/report/result/pictures.ts'
import { injected, traceOf } from '../moves/hand-made.ts'
import { sampleDocument } from './sample-document.ts'

const experiment = textbookCluster('raft')
const misses = [
  { client: 'c10', fromUs: 0.9e6, untilUs: 2e6 },
  { client: 'c2', fromUs: 0.95e6, untilUs: 2e6 },
  { client: 'c3', fromUs: 0, untilUs: 0.5e6 },
]
const measures = {
  ...sampleDocument().measures,
  faults: faultsIn(
    traceOf(...[0, 2, 3].map((s) => injected(`f${s}`, { kind: 'pause', target: 'n1' }, { timeUs: s * 1e6 }))),
  ),
  deadlineMs: 200,
  series: { requests: { misses } },
}

/** One file that has entry 1 and lacks entry 2. */
const tableOf = (text: unknown, differs = false) => ({
  columns: [{ subject: 1, differs }, { subject: 2 }],
  files: [{ cells: [[{ text }], []] }],
})

/** A key event in each second from 0 to 8, each with other files. Faults begin at 0, 2 and 3 s. */
function picturesWith(
  changes: Record<number, object>,
  { count = 9, state = 'safe', impact = null as object | null } = {},
) {
  const moments = Array.from({ length: 9 }, (_, s) => ({
    atUs: s * 1e6,
    tag: null,
    nodes: ['n1'],
    disks: tableOf(s),
    ...changes[s],
  }))
  const states = new Map(
    moments.map((moment, i) => [i, { ...moment, moment: { atUs: moment.atUs + 5 }, views: new Map() }]),
  )
  const summary = { result: { data: { state } }, moments, contradiction: { lines: ['stale', 'other'] } }
  return picturesOf(
    { experiment, measures: { ...measures, impact }, events: [] } as never,
    summary as never,
    states as never,
    count,
  )
}

/** The seconds of the events, in the order in which they get a picture as the room grows. */
function ranking(changes: Record<number, object>, options = {}): number[] {
  const pictures = [1, 2, 3, 4, 5, 6, 7].flatMap((count) => picturesWith(changes, { ...options, count }))
  return [...new Set(pictures.map(({ eventUs }) => eventUs / 1e6))]
}

test.each(['lost', 'wrong'])(
  'with %s data, the counterexample comes first, then files that disagree, and faults last',
  (state) => {
    const changes = {
      1: { nodes: [] },
      6: { disks: tableOf(6, true) },
      7: { tag: 'cause' },
      8: { tag: 'seen', nodes: [] },
    }
    expect(ranking(changes, { state })).toEqual([8, 7, 6, 4, 5, 2, 3])
  },
)

test('a disruption shows its last event, the files’ dispute and its end, its fault, its first event, and then the nearest', () => {
  const impact = { fromUs: 2.9e6, untilUs: 6e6 }
  expect(ranking({ 1: { disks: tableOf(1, true) }, 8: { reconciled: tableOf(8) } }, { impact })).toEqual([
    6, 1, 8, 3, 4, 5, 2,
  ])
})

test('an undisturbed run shows the nodes’ first two events since the first fault, and then their last', () => {
  expect(ranking({ 2: { nodes: [] } })).toEqual([3, 4, 8, 7, 6, 5, 2])
})

test('the blank start is left out, and so is a repeated drawing unless it is of the counterexample', () => {
  const disks = tableOf(3)
  expect(
    picturesWith({ 4: { disks }, 5: { disks, tag: 'cause' } }).map(({ eventUs }) => eventUs / 1e6),
  ).toEqual([1, 2, 3, 5, 6, 7, 8])
})

test('the frame is on a dispute, then on its result, or else on a missing entry unless an answer is wrong', () => {
  const reconciled = tableOf('agreed')
  const pictures = picturesWith({
    1: { disks: tableOf(1, true) },
    2: { reconciled },
    3: { reconciled, tag: 'cause' },
    4: { tag: 'seen' },
  })
  expect(
    pictures
      .slice(0, 4)
      .map(({ disks, anomaly }) => [disks!.framed, disks!.files[0]!.cells[0]![0]!.text, anomaly]),
  ).toEqual([
    [1, 1, null],
    [1, 'agreed', null],
    [2, 3, null],
    [undefined, 4, 'stale'],
  ])
})

test('a picture has the clients that wait at its event, once one has waited for 0.1 s', () => {
  expect(picturesWith({})[0]).toMatchObject({
    atUs: 1_000_005,
    eventUs: 1e6,
    waiting: { clients: ['c2', 'c10'], forUs: 100_000 },
    disks: { isLive: experiment.driver === 'live' },
  })
  expect([999_999, 2e6].map((atUs) => waitingAt(measures as never, atUs))).toEqual([null, null])
})
