import { expect, test } from 'vitest'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { measure } from '../../../src/core/measure/measures.ts'
import { liveLine } from '../../../src/core/report/live-line.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'

const started = (incarnation: number, tookUs?: number) => ({
  kind: 'started',
  node: 'n1',
  incarnation,
  tookUs,
})
const synced = (tookUs?: number) => ({ kind: 'synced', node: 'n1', upTo: 1, tookUs })
const measuresOf = (...bodies: object[]) =>
  measure(bodies.map((body, i) => ({ ...body, seq: i + 1, timeUs: i }) as TraceEvent))

test('the live figures are the counts and medians of the syncs and restarts, without first starts', () => {
  const measures = measuresOf(
    started(1, 900_000),
    synced(100),
    synced(9_000),
    synced(300),
    started(2, 80_000),
  )
  expect(measures.live).toEqual({ syncs: 3, syncMs: 0.3, restarts: 1, restartMs: 80 })
  expect(formatText(liveLine(textbookCluster('raft'), measures), 'en')).toBe(
    'Live, on the wall clock: 3 syncs to disk, median 0.30 ms; the restarted node had read its file after 80 ms.',
  )
  expect(liveLine({ ...textbookCluster('raft'), driver: 'simulated' }, measures)).toBeNull()
})

test('a restart for the final reads is not counted', () => {
  const events = [started(1, 1), started(2, 80_000)].map(
    (body, i) => ({ ...body, seq: i + 1, timeUs: i }) as TraceEvent,
  )
  expect(measure(events, { workUntilUs: 1 }).live).toMatchObject({ restarts: 0, restartMs: null })
})

test('a light recording does not claim that nothing was synced', () => {
  const line = liveLine({ ...textbookCluster('raft'), recording: 'light' }, measuresOf(started(1, 1)))
  expect(formatText(line, 'en')).toBe(
    'Live, on the wall clock: this recording omits syncs; no completed restart during the workload.',
  )
})

test('a trace without durations has no live figures', () => {
  expect(measuresOf(started(1), synced(), started(2))).not.toHaveProperty('live')
})
