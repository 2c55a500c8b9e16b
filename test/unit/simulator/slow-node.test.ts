import { expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { experimentFile } from '../experiment/experiment-file.ts'
import { traceOf } from '../replay/replayed-run.ts'

const file = 'backlog-survives-a-crash'
const slow = { kind: 'slow-node', target: 'n1', atMs: 1000, untilMs: 2000, stepMs: 100 }

/** The requests to the only node, in the order in which it processed or lost them. */
function requestsUnder(...faults: object[]) {
  const trace = traceOf(experimentFile(file, { faults, durationSeconds: 3 }))
  return trace.flatMap((event) =>
    (event.kind === 'delivered' || event.kind === 'dropped') && event.to === 'n1' ? [event] : [],
  )
}

test('a crash discards the backlog of a slow node, so service returns with the restart', () => {
  const { outages } = checkExperiment(experimentFile(file)).measures
  // The restart is at 3.1 s. An election takes at most 600 ms, and a client's attempt 500 ms.
  expect(outages.at(-1)).toMatchObject({ isOpen: false })
  expect(outages.at(-1)!.untilUs).toBeLessThan(4_200_000)
})

test('the queued messages of a slow node are dropped at its crash', () => {
  const requests = requestsUnder(slow, { kind: 'crash', target: 'n1', atMs: 1900, untilMs: 1950 })
  const lost = requests.filter(({ kind, timeUs }) => kind === 'dropped' && timeUs === 1_900_000)
  expect(lost.length).toBeGreaterThan(3)
  const later = requests.filter(({ kind, timeUs }) => kind === 'delivered' && timeUs > 1_900_000)
  expect(Math.min(...later.map(({ id }) => id))).toBeGreaterThan(Math.max(...lost.map(({ id }) => id)))
})

test('after healing, the backlog is processed in order at the speed of the remaining fault', () => {
  const requests = requestsUnder(slow, { ...slow, atMs: 0, untilMs: null, stepMs: 5 })
  const draining = requests.filter(({ timeUs }) => timeUs >= 2_000_000).slice(0, 5)
  expect(draining.map(({ timeUs }) => timeUs - draining[0]!.timeUs)).toEqual([
    0, 5000, 10_000, 15_000, 20_000,
  ])
  const lastQueued = draining.at(-1)!
  expect(requests.slice(0, requests.indexOf(lastQueued)).every(({ id }) => id < lastQueued.id)).toBe(true)
})

test('a backlog that builds up during a pause still takes its time per message', () => {
  const pause = { kind: 'pause', target: 'n1', atMs: 1000, untilMs: 2000 }
  const requests = requestsUnder({ ...slow, atMs: 0, untilMs: null, stepMs: 10 }, pause)
  const timesUs = requests.map(({ timeUs }) => timeUs).filter((timeUs) => timeUs >= 1_000_000)
  expect(timesUs[0]).toBeGreaterThanOrEqual(2_000_000)
  expect(timesUs.slice(1, 10).map((timeUs, i) => timeUs - timesUs[i]!)).toEqual(Array(9).fill(10_000))
})
