import { afterEach, expect, test } from 'vitest'
import type { EventKind, EventOf, TraceEvent } from '../../src/core/trace/event.ts'
import { carriedUsMax } from '../../src/drivers/live/cross-thread/shared-state.ts'
import { LiveTrial } from './live-trial.ts'

let trial: LiveTrial
afterEach(() => trial.dispose())

async function next<K extends EventKind>(kind: K, sinceUs = 0): Promise<EventOf<K>> {
  const event = await trial.next(
    (candidate) =>
      candidate.kind === kind &&
      'node' in candidate &&
      candidate.node === 'n2' &&
      candidate.timeUs >= sinceUs,
  )
  return event as EventOf<K>
}

test("a slow disk delays a live node's sync by the given time", async () => {
  trial = await LiveTrial.start()
  await trial.acknowledged(5)
  const { id, sinceUs } = await trial.inject({ kind: 'slow-disk', target: 'n2', delayMs: 60 })
  const wrote = await next('wrote', sinceUs)
  const isSyncOfWrite = (candidate: TraceEvent): boolean =>
    candidate.kind === 'synced' && candidate.node === 'n2' && candidate.upTo >= wrote.version
  const synced = trial.trace.find(isSyncOfWrite) ?? (await trial.next(isSyncOfWrite))
  expect(synced.timeUs - wrote.timeUs).toBeGreaterThanOrEqual(60_000 - carriedUsMax)
  await trial.cluster.heal(id)
})

test('a node whose disk is full stops with an error, and restarts when the fault is healed', async () => {
  trial = await LiveTrial.start()
  await trial.acknowledged(5)
  const crashed = next('crashed')
  const { id } = await trial.inject({ kind: 'full-disk', target: 'n2' })
  await crashed
  expect(trial.problems.join()).toContain('The disk of n2 is full')
  const started = next('started')
  await trial.cluster.heal(id)
  expect((await started).incarnation).toBe(2)
})

test('a slow node takes at least the given time per message', async () => {
  trial = await LiveTrial.start()
  await trial.acknowledged(5)
  const { id, sinceUs } = await trial.inject({ kind: 'slow-node', target: 'n2', stepMs: 4 })
  const reads: number[] = []
  await trial.next((candidate) => {
    if (candidate.kind === 'delivered' && candidate.to === 'n2' && candidate.timeUs >= sinceUs)
      reads.push(candidate.timeUs)
    return reads.length > 20
  })
  expect(reads[20]! - reads[0]!).toBeGreaterThanOrEqual(20 * 4_000 - carriedUsMax)
  await trial.cluster.heal(id)
  await trial.acknowledged(5)
})
