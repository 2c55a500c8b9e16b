import { expect, test } from 'vitest'
import { compareRows } from '../../../src/core/comparison/comparison.ts'
import { clientTallies, failedShareOf } from '../../../src/core/comparison/failed-share.ts'
import { waitsForRepair, type RunOutcome } from '../../../src/core/comparison/outcome.ts'
import type { Request } from '../../../src/core/measure/account/request.ts'
import { gridCell, gridCellMarkup, rowLines } from '../../../src/core/report/comparison/fault-grid.ts'
import { markupText } from '../../../src/core/report/result/markup.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { rowOf } from './compared-rows.ts'

const spans = { fault: { fromUs: 0, untilUs: 800 }, part: { fromUs: 400, untilUs: 800 } }
/** One request after another throughout the fault. */
const sending = (client: Request['client'], everyUs: number, outcome: Request['outcome']): Request[] =>
  Array.from({ length: 800 / everyUs }, (_, i) => ({
    client,
    operation: { f: 'read', key: 'x' },
    fromUs: i * everyUs,
    untilUs: (i + 1) * everyUs,
    outcome,
  }))
const talliesOf = (...requests: Request[][]) =>
  clientTallies(requests.flat(), spans, 20, { countsAborts: true })

test.each([
  ['fails fast', 1, 'failure', 1 / 2],
  ['fails slowly', 200, 'failure', 1 / 2],
  ['only waits', 800, 'open', 1 / 2],
  ['is served', 20, 'success', 0],
] as const)('One of two clients has half the weight if it %s', (_, everyUs, outcome, share) => {
  expect(failedShareOf(talliesOf(sending('c1', 10, 'success'), sending('c2', everyUs, outcome)))).toBe(share)
})

test('The stranded client need not be the same in every run', () => {
  const run = (served: Request['client'], stranded: Request['client']) =>
    talliesOf(sending(served, 10, 'success'), sending(stranded, 800, 'open'))
  expect(failedShareOf([...run('c1', 'c2'), ...run('c2', 'c1')])).toBe(1 / 2)
})

const rowWith = (change: Parameters<typeof rowOf>[1]) => compareRows([rowOf([], change, 10)]).rows[0]!
const losing = (lostMs: number, lasting: RunOutcome['lasting'] = null) => ({
  lostMs,
  outcome: { hasFault: true, deadlineMs: 200, lasting, reason: null },
})
const waiting = (served: number, shortMs: number | null = null) =>
  losing(8000, { clients: [{ client: 'c1', failed: 19, served, isStranded: false }], lostShare: 1, shortMs })

test.each<[Parameters<typeof rowOf>[1], string]>([
  [() => waiting(0), 'Down until repair'],
  [() => waiting(1), 'Almost down until repair'],
  [
    () => losing(4000, { clients: [], lostShare: 0.5, shortMs: null }),
    'Partly down until repair | 50 % of the clients’ time',
  ],
  [(seed) => losing(seed === 1 ? 300 : 0), 'No effect | Some time lost in 1 of 10 runs.'],
  [(seed) => losing(seed <= 3 ? 1000 : 0), '0.3 s lost | Some time lost in 3 of 10 runs.'],
  [(seed) => (seed === 1 ? losing(300) : waiting(0)), 'Down until repair | Recovers in 1 of 10 runs.'],
  // The mean of all runs, as in the table of metrics: (8 + 9 × 0.2) / 10.
  [(seed) => (seed === 1 ? waiting(0) : losing(200)), '1.0 s lost | 0.2–8.0 | Stays down in 1 of 10 runs.'],
  [
    (seed) => ({ ...losing(0), ...(seed <= 2 && { data: 'checks', violated: [`X${seed}`] }) }),
    'X1 or X2 violated in 2 of 10 runs | No effect',
  ],
])('A cell is worded (case %#)', (change, expected) => {
  const { lead, figure, reason } = gridCell(rowWith(change), 'en')
  expect([lead, figure, reason].filter(Boolean).join(' | ').replaceAll(/\s/g, ' ')).toBe(expected)
})

test('Only a cell that is down until the repair loses as much time as its fault lasts', () => {
  const runs = [waiting(0), waiting(19), waiting(0, 3000), losing(600)]
  expect(runs.map((run) => waitsForRepair(rowWith(() => run).outcome))).toEqual([true, true, false, false])
})

test('A note about the row is drawn under its name, and one about the fault in the cell', () => {
  const notes = [textFor('repeat.heartbeat', { ms: 75 }), textFor('repeat.noRest', { nodes: 1 })]
  const cluster = { nodes: 3, clients: 3, workload: 'kv', protocol: 'raft', job: 'copies' }
  const setup = { ...cluster, timeout: null, hits: [], exclusion: null }
  const cells = [notes, notes.slice(0, 1)].map((own) => ({
    ...rowOf([], () => losing(600)),
    setup: { ...setup, notes: own },
  }))
  const columns = cells.map((_, i) => ({ cells: [i] })) as never
  const table = { ...compareRows(cells), columns }
  const cell = markupText(gridCellMarkup(table, 0, { width: 200, height: 50 }, 'en'))
  expect(cell).toContain('none is left')
  expect(cell).not.toContain('Heartbeats')
  expect(rowLines(table, 0, 'en').slice(2)).toEqual([expect.stringMatching(/^Heartbeats/)])
})
