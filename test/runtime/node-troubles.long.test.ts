import { afterEach, expect, test } from 'vitest'
import type { FaultAction } from '../../src/core/model/fault.ts'
import type { EventKind, EventOf } from '../../src/core/trace/event.ts'
import { LiveTrial } from './live-trial.ts'

let trial: LiveTrial
afterEach(() => trial.dispose())

const inject = (action: FaultAction): Promise<string> =>
  trial.cluster.inject({ ...action, atMs: 0, untilMs: null })

async function next<K extends EventKind>(kind: K, node = 'n2'): Promise<EventOf<K>> {
  const event = await trial.next((one) => one.kind === kind && 'node' in one && one.node === node)
  return event as EventOf<K>
}

test('a slow disk really keeps its node waiting', async () => {
  trial = await LiveTrial.start()
  await trial.acknowledged(5)
  const id = await inject({ kind: 'slow-disk', target: 'n2', delayMs: 60 })
  const wrote = await next('wrote')
  const synced = await trial.next(
    (one) => one.kind === 'synced' && one.node === 'n2' && one.upTo >= wrote.version,
  )
  expect(synced.timeUs - wrote.timeUs).toBeGreaterThanOrEqual(60_000)
  await trial.cluster.heal(id)
})

test('a node whose disk is full stops, says so, and comes back when there is room', async () => {
  trial = await LiveTrial.start()
  await trial.acknowledged(5)
  const crashed = next('crashed')
  const id = await inject({ kind: 'full-disk', target: 'n2' })
  await crashed
  expect(trial.problems.join()).toContain('The disk of n2 is full')
  const started = next('started')
  await trial.cluster.heal(id)
  expect((await started).incarnation).toBe(2)
})

test('a slow processor really takes its time for each message', async () => {
  trial = await LiveTrial.start()
  await trial.acknowledged(5)
  const id = await inject({ kind: 'slow-node', target: 'n2', stepMs: 4 })
  const reads: number[] = []
  await trial.next((one) => {
    if (one.kind === 'delivered' && one.to === 'n2') reads.push(one.timeUs)
    return reads.length > 20
  })
  const gaps = reads.slice(6).map((atUs, i) => atUs - reads[i + 5]!)
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(4_000)
  await trial.cluster.heal(id)
  await trial.acknowledged(5)
})
