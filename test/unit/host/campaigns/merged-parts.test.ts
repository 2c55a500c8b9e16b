import { expect, test } from 'vitest'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { partsTable, TraceStore } from '../../../../src/host/recording/trace-store.ts'
import { TraceWriter } from '../../../../src/host/recording/trace-writer.ts'
import { memoryDatabase } from '../../../../src/platform/node/database.ts'

const nodes = ['n1']
const events = Array.from({ length: 4_000 }, (_, i): TraceEvent => {
  const stamp = { seq: i + 1, timeUs: 10 * i, node: 'n1' }
  return i % 700 === 0 ? { kind: 'paused', ...stamp } : { kind: 'synced', upTo: i, ...stamp }
})

/** `beforeRun` sees each statement of the writer. `write` flushes after every 100 events. */
function slowedRun(beforeRun: (sql: string) => void = () => undefined) {
  const database = memoryDatabase()
  database.run(partsTable)
  const run: typeof database.run = (sql, ...values) => {
    beforeRun(sql)
    database.run(sql, ...values)
  }
  const writer = new TraceWriter({ ...database, run }, nodes, () => false)
  const write = (from: number, until: number): void => {
    for (let seq = from; seq < until; seq += 100) {
      writer.append(events.slice(seq, seq + 100))
      writer.flush()
    }
  }
  return { database, writer, write }
}

test('small parts are merged into a valid one, even while they are being read', () => {
  const { database, writer, write } = slowedRun()
  write(0, 1_000)
  const reading = new TraceStore(database, nodes, writer.parts).after(250)
  const first = reading.next().value
  write(1_000, 4_000)
  expect([first, ...reading]).toEqual(events.slice(250, 1_000))
  const stored = new TraceStore(database, nodes)
  expect([...stored.verify()], 'the ends of the parts').toEqual([3_600, 3_700, 3_800, 3_900, 4_000])
  expect([...stored.trace]).toEqual(events)
})

test('a merge that fails loses no event', () => {
  let isMerging = false
  const { database, write } = slowedRun((sql) => {
    isMerging ||= sql.startsWith('DELETE')
    if (isMerging && sql.startsWith('INSERT')) throw new Error('The disk is full.')
  })
  expect(() => write(0, 4_000)).toThrow('The disk is full.')
  expect([...new TraceStore(database, nodes).trace]).toEqual(events.slice(0, 3_600))
})
