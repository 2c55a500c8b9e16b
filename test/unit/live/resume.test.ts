import { expect, test } from 'vitest'
import { pass, startCluster } from './one-thread-cluster.ts'

test.each([
  { due: 'just after', pauseAtMs: 95 },
  { due: 'long after', pauseAtMs: 40 },
])('a fault that is due $due a resume begins on time', async ({ pauseAtMs }) => {
  const { cluster, events } = await startCluster({
    faults: [{ kind: 'pause', target: 'n1', atMs: 100, untilMs: null }],
  })
  await pass(pauseAtMs)
  await cluster.pause()
  await pass(7)
  await cluster.resume()
  await pass(200 - pauseAtMs)
  expect(events('paused').map(({ timeUs }) => timeUs / 1_000)).toEqual([expect.closeTo(100, -0.5)])
})
