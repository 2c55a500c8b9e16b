import { describe, expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

function experimentWith(fault: object) {
  const faults = [{ atMs: 500, untilMs: 1500, ...fault }]
  return validExperiment({
    name: 'links',
    protocol: 'raft',
    driver: 'simulated',
    nodes: 3,
    workload: { clients: 10 },
    durationSeconds: 2,
    faults,
  })
}

function run(fault: object) {
  const events: TraceEvent[] = []
  const result = checkExperiment(experimentWith(fault), { onEvent: (event) => void events.push(event) })
  return { ...result, events }
}

describe("a fault on the clients' links", () => {
  test('loses requests and replies, and no message between nodes', () => {
    const { events, verdicts } = run({ kind: 'loss', links: 'clients', probability: 0.2 })
    const dropped = events.flatMap((event) =>
      event.kind === 'dropped' ? `${event.from[0]}>${event.to[0]}` : [],
    )
    expect(new Set(dropped)).toEqual(new Set(['c>n', 'n>c']))
    expect(verdicts.filter(({ answer }) => answer === 'illegal')).toEqual([])
  })

  test.each([
    ['partition', { kind: 'loss', probability: 1 }],
    ['message-loss', { kind: 'loss', probability: 0.5 }],
    ['slow-network', { kind: 'delay', meanMs: 200 }],
  ])('is reported as the cause %s of a disruption', (cause, fault) => {
    const { measures } = run({ ...fault, links: 'clients' })
    expect(measures.disruptions?.[0]?.cause).toBe(cause)
  })

  test('cannot duplicate requests', () => {
    expect(() => experimentWith({ kind: 'duplicate', links: 'clients', probability: 1 })).toThrow(
      /faults\[0\]\.links: duplicate cannot .* loss, delay, reorder/,
    )
  })
})

test.each([
  [{}, 1],
  [{ lateMs: 400 }, 400],
])('with %j, duplicates are spread over %d ms', (settings, windowMs) => {
  const { events } = run({ kind: 'duplicate', links: 'all', probability: 1, ...settings })
  const firstUs = new Map<number, number>()
  const gapsMs: number[] = []
  for (const event of events) {
    if (event.kind !== 'delivered') continue
    if (firstUs.has(event.id)) gapsMs.push((event.timeUs - firstUs.get(event.id)!) / 1000)
    else firstUs.set(event.id, event.timeUs)
  }
  expect(Math.max(...gapsMs)).toBeGreaterThan(0.8 * windowMs)
  // The two hops differ by less than a millisecond.
  expect(Math.max(...gapsMs)).toBeLessThan(windowMs + 1)
})
