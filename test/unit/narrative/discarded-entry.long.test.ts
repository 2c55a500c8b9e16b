/** An entry that its node gives up is announced, and one that is committed is not said to have had an effect. */
import { expect, test } from 'vitest'
import { currentKeyEvents, headingEvent } from '../../../src/core/narrative/heading-events.ts'
import { summaryEvents } from '../../../src/core/narrative/summary-events.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { periodTable } from '../../../src/core/report/periods/period-table.ts'
import { periodsOf } from '../../../src/core/report/periods/run-periods.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { sampleRun } from '../host/sample-run.ts'

const write = { f: 'write', key: 'x', value: 43 }

/** n1 leads, and gets one request at 1.5 s. A message takes 10 ms. */
async function played(operation: object, faults: object[]) {
  const record = await sampleRun({
    name: 'One request',
    protocol: 'raft',
    driver: 'simulated',
    nodes: 3,
    durationSeconds: 4,
    workload: { kind: 'register', clients: 1, ratePerSecond: 0.1 },
    faults: [{ kind: 'delay', links: 'all', meanMs: 10, atMs: 0 }, ...faults],
    deeds: [
      { kind: 'fire', node: 'n1', timer: 'election', atMs: 10 },
      { kind: 'ask', client: 'u1', node: 'n1', operation, atMs: 1_500, once: true },
    ],
  })
  const info = protocolInfoOf(record.experiment)
  const events = summaryEvents(info, record.events)
  const periods = periodsOf({ ...record, events, history: historyOf(record.events) })
  const shown = events.filter(({ timeUs }) => timeUs < 3_900_000)
  return {
    table: periodTable(periods, info, 'en')
      .rows.flatMap(({ cells }) => cells)
      .join('|'),
    heading: headingEvent(currentKeyEvents(info, shown), shown),
  }
}

const crash = { kind: 'crash', target: 'n1', atMs: 1_515, untilMs: 3_000 }
const isolation = {
  kind: 'partition',
  shape: 'isolate',
  target: 'n1',
  clients: 'everywhere',
  atMs: 1_480,
  untilMs: 2_500,
}

test('an entry that only the old leader had is discarded in the heading and the table', async () => {
  const { heading, table } = await played(write, [isolation, crash])
  expect(heading).toMatchObject({ node: 'n1', note: { kind: 'truncated' } })
  expect(table).toMatch(/n1 truncates its log from index \d+, and discards/)
})

test('an entry that the others had too is not', async () => {
  const { heading, table } = await played(write, [crash])
  expect(heading).not.toMatchObject({ note: { kind: 'truncated' } })
  expect(table).not.toMatch(/discard|comparison/)
})

test('a committed compare-and-set without an answer may have changed nothing', async () => {
  const { table } = await played({ f: 'cas', key: 'x', from: 777, to: 5 }, [crash])
  expect(table).toMatch(/committed at [\d.]+\ss, but whether its comparison matched is unknown/)
})
