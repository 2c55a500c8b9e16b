import { expect, test } from 'vitest'
import { protocolOf } from '../../../../src/core/protocol/protocol-of.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import type { NodesStopped } from '../../../../src/drivers/driver.ts'
import * as pipeline from '../../../../src/host/run/run-experiment.ts'
import { passUntil, replaceThreads } from '../../live/one-thread-cluster.ts'
import { runExperiment } from '../traced-run.ts'

const experiment = validExperiment({
  name: 'A full disk',
  protocol: 'raft',
  nodes: 3,
  driver: 'live',
  durationSeconds: 600,
  workload: { kind: 'kv', clients: 8, ratePerSecond: null },
})

test('nodes stopped by a full disk are reported, along with the loss of service', async () => {
  let stopped: NodesStopped | null = null
  let crashCount = 0
  replaceThreads(protocolOf(experiment))
  const ending = pipeline.runExperiment(experiment, {
    diskPagesMax: 7,
    onEvent({ kind }) {
      if (kind === 'crashed') crashCount++
    },
    shouldFinish: () => crashCount >= 2,
    onNodesStopped: (nodes) => (stopped = nodes),
  })
  await passUntil(ending)
  expect(stopped).toMatchObject({ keptServing: false })
  expect(stopped!.sentences.length).toBeGreaterThanOrEqual(2)
  for (const message of stopped!.sentences) expect(message).toMatch(/^The disk of n[123] is full: /)
})

test('a simulated run with long idle periods runs to its end', async () => {
  const quiet = validExperiment({
    name: 'One client, now and then',
    protocol: 'lease-lock',
    nodes: 3,
    driver: 'simulated',
    durationSeconds: 8,
    workload: { kind: 'counter', clients: 1, ratePerSecond: 1 },
  })
  const { events } = await runExperiment(quiet)
  const gaps = events.slice(1).map(({ timeUs }, i) => timeUs - events[i]!.timeUs)
  expect(Math.max(...gaps)).toBeGreaterThan(250_000)
  expect(events.at(-1)!.timeUs).toBeGreaterThan(7_000_000)
})
