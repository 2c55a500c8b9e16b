import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import type { MessageQuery } from '../../../src/contract/run.ts'
import { validateParameters } from '../../../src/contract/channels.ts'
import { MessagePrefetcher } from '../../../src/renderer/stores/run/cluster/message-prefetcher.ts'
import { useNotices } from '../../../src/renderer/stores/ui/notices.ts'
import { fakeApp } from '../fake-app.ts'
import { installApp } from '../mounted.ts'

const frameUs = 16_666.7

/** Simulates a run with one message per millisecond, and samples every second message. */
async function sampledMessages(_: string, query: MessageQuery) {
  validateParameters('runs.messages', ['run-1', query])
  const sample = []
  for (let ms = Math.ceil(query.fromUs / 1000); ms * 1000 <= query.untilUs; ms++)
    if (ms % 2 === 0)
      sample.push({
        id: ms,
        seq: ms,
        from: 'n1',
        to: 'n2',
        type: 'Vote',
        fields: {},
        sentUs: ms * 1000,
        endUs: null,
        fate: null,
      })
  // The host takes longer to respond than one frame.
  for (let turn = 0; turn < 3; turn++) await flushPromises()
  return { sample, of: sample.length * 2 }
}

test('playback shows each sampled message exactly once, from any starting time', async () => {
  const app = installApp(fakeApp({ 'runs.messages': sampledMessages }))
  const messages = new MessagePrefetcher('run-1')
  for (const beginUs of [0.4, 7_000_000.7, 2_000_000]) {
    let atUs = beginUs
    const seen: number[] = []
    let count = 0
    for (let frame = 0; frame < 300; frame++, atUs += frameUs) {
      const { sample, of } = messages.between(atUs, atUs + frameUs, 1_000_000)
      seen.push(...sample.map(({ id }) => id))
      count += of
      await flushPromises()
    }
    const [first = 0] = seen
    expect(first * 1000 - beginUs).toBeLessThan(6 * frameUs)
    expect(seen).toEqual(Array.from(seen, (_, i) => first + 2 * i))
    expect(atUs - seen.at(-1)! * 1000).toBeLessThan(3_000)
    expect(count).toBe(2 * seen.length)
  }
  // Each playback covers five seconds, fetched one second at a time.
  expect(app.calls.length).toBeLessThan(20)
})

test('a message that is already in flight when playback begins is shown once', async () => {
  const message = { id: 1, seq: 1, from: 'n1', to: 'n2', type: 'Vote', fields: {} }
  const held = { ...message, sentUs: 1_000_000, endUs: 9_000_000, fate: 'delivered' } as const
  installApp(fakeApp({ 'runs.messages': () => Promise.resolve({ sample: [held], of: 1 }) }))
  const messages = new MessagePrefetcher('run-1')
  const seen: number[] = []
  for (let atUs = 5_000_000; atUs < 8_000_000; atUs += frameUs) {
    seen.push(...messages.between(atUs, atUs + frameUs, 1_000_000).sample.map(({ id }) => id))
    await flushPromises()
  }
  expect(seen).toEqual([1])
})

test('a playback whose messages cannot be read says so once', async () => {
  const app = installApp(fakeApp({ 'runs.messages': () => Promise.reject(new Error('Refused.')) }))
  const messages = new MessagePrefetcher('run-1')
  for (const atUs of [0, 1_000_000]) {
    messages.between(atUs, atUs + frameUs, 1_000_000)
    await flushPromises()
  }
  expect([app.calls.length, useNotices().notices.map(({ text }) => text)]).toEqual([2, ['Refused.']])
})
