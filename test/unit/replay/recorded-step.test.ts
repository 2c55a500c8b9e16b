import { expect, test } from 'vitest'
import { stepEndUs } from '../../../src/core/replay/recorded-step.ts'
import type { TraceEvent, TraceEventBody } from '../../../src/core/trace/event.ts'

const prepare = { id: 1, from: 'n1', to: 'n2' } as const
const vote = { id: 2, from: 'n2', to: 'n1' } as const
const exchange: [number, TraceEventBody][] = [
  [10, { kind: 'sent', ...prepare, message: { type: 'Prepare' } }],
  [30, { kind: 'delivered', ...prepare }],
  [32, { kind: 'synced', node: 'n2', upTo: 1 }],
  [33, { kind: 'sent', ...vote, message: { type: 'Vote' } }],
  [53, { kind: 'dropped', ...vote, reason: 'cut' }],
  [90, { kind: 'fired', node: 'n1', timer: 'votes' }],
]
const events = exchange.map(([timeUs, body], i): TraceEvent => ({ ...body, timeUs, seq: i + 1 }))

test.each([
  ['simulated', [10, 30, 33, 53, 90]],
  ['live', [10, 33, 53, 90]],
])('the steps through a %s recording show every message in flight', (driver, endsUs) => {
  const stepFrom = (atUs: number) =>
    stepEndUs(
      events.filter(({ timeUs }) => timeUs > atUs),
      () => driver === 'live',
    )
  expect([0, ...endsUs].map(stepFrom)).toEqual([...endsUs, null])
})
