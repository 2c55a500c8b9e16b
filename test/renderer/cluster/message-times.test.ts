import { describe, expect, test } from 'vitest'
import type { MessageMark } from '../../../src/contract/session.ts'
import type { Handling } from '../../../src/core/model/intervention.ts'
import { isHeldAt } from '../../../src/renderer/stores/run/cluster/held-message.ts'
import { messageWindowUs } from '../../../src/renderer/panels/timeline/message-window.ts'
import { trace } from '../samples.ts'

const pattern = { type: 'Accept', from: 'n1', to: 'n2' }
const accept: MessageMark = {
  id: 7,
  seq: 2,
  ...pattern,
  fields: {},
  sentUs: 990_000,
  endUs: 1_010_000,
  fate: 'delivered',
}
const handling = (kind: 'hold' | 'deliver', atMs: number) =>
  ({
    kind: 'intervened',
    deed: { kind: 'handle', message: pattern, how: { kind } satisfies Handling },
    atMs,
  }) as const

describe('A message counts as held', () => {
  const at = (atMs: number) => ({ atUs: atMs * 1000, workloadEndUs: 20_000_000 })

  test('from the hold to its release', () => {
    const events = trace(handling('hold', 1_000), handling('deliver', 3_000))
    const released = { ...accept, endUs: 3_000_000 }
    const held = [995, 1_000, 2_999, 3_000].map((ms) => isHeldAt(released, events, at(ms)))
    expect(held).toEqual([false, true, true, false])
  })

  test('unless it only matches the same pattern and arrives on time', () => {
    expect(isHeldAt(accept, trace(handling('hold', 1_000)), at(1_005))).toBe(false)
  })
})

describe("Timeline's window", () => {
  const sentEvery = (gapUs: number, latencyUs: number): MessageMark[] =>
    Array.from({ length: 101 }, (_, i) => ({
      ...accept,
      id: i,
      sentUs: i * gapUs,
      endUs: i * gapUs + latencyUs,
    }))

  test('spans five round trips on a busy network', () => {
    expect(messageWindowUs(sentEvery(1_000, 20_000), 50_000, 'still')).toBe(5 * 2 * 20_000)
  })

  test('grows to show where a message on a slow link ends', () => {
    const slow = { ...accept, sentUs: 50_000, endUs: 350_000 }
    expect(messageWindowUs([...sentEvery(1_000, 1_000), slow], 50_000, 'still')).toBe(2 * 300_000)
  })

  test('covers the nearest eight messages, with a margin, on an idle network', () => {
    // Around the middle message, the nearest eight are that message, three on each side, and one that is four gaps
    // away.
    expect(messageWindowUs(sentEvery(50_000, 200), 2_500_000, 'still')).toBe(2.5 * (4 * 50_000 + 200))
  })
})
