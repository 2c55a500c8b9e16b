import { describe, expect, it } from 'vitest'
import { bounded, lowestStep, meanStep, stepsMax } from '../../../src/core/measure/curves/steps.ts'
import { measure } from '../../../src/core/measure/measures.ts'
import { createMeter } from '../../../src/core/measure/meter.ts'
import { TraceScript } from './trace-script.ts'

/** Measures a script whose workload ends at `endMs`, against the default deadline of 100 ms. */
const measureScript = (script: TraceScript, endMs: number, options = {}) =>
  measure(script.at(endMs, { kind: 'resumed', node: 'n1' }).trace(), {
    workUntilUs: endMs * 1000,
    ...options,
  })

describe('availability of a scripted history', () => {
  it('weighs one blocked request by its duration', () => {
    const script = new TraceScript()
      .steady('c1', 0, 300, 1)
      .operation('c1', 300, 550)
      .steady('c1', 550, 1_000, 1)
    const measures = measureScript(script, 1_000)
    expect(measures).toMatchObject({ availability: 0.75, served: 1, longestOutageMs: 250 })
    expect(measures.series.availability).toEqual([1, 1, 1, 0, 0, 0.5, 1, 1, 1, 1])
  })

  it('charges a client only from its first request on', () => {
    const script = new TraceScript().steady('c1', 0, 1_000, 10).operation('c2', 400, 700)
    expect(measureScript(script, 1_000)).toMatchObject({
      availability: 0.85,
      lostMs: 150,
      readAvailability: 0.85,
    })
  })

  it('counts aborts only while every client has them for longer than the deadline, and nothing succeeds', () => {
    const lostMsWith = (abortedClients: readonly string[], untilMs: number) => {
      const script = new TraceScript()
      for (const client of ['c1', 'c2']) {
        script.steady(client, 0, 500, 10).steady(client, 900, 1_000, 10)
        if (!abortedClients.includes(client)) continue
        for (let at = 500; at < untilMs; at += 20) script.operation(client, at, at + 5, 'fail', 'locked')
      }
      return measureScript(script, 1_000).lostMs
    }
    expect(lostMsWith(['c1', 'c2'], 700)).toBe(400)
    expect(lostMsWith(['c1', 'c2'], 600)).toBe(0)
    expect(lostMsWith(['c1'], 700)).toBe(0)
  })

  it('counts fast failures as downtime, and application errors as service', () => {
    const failingWith = (reason: string) => {
      const script = new TraceScript().steady('c1', 0, 500, 10)
      for (let at = 500; at < 1_000; at += 10) script.operation('c1', at, at + 1, 'fail', reason)
      return measureScript(script, 1_000)
    }
    expect(failingWith('circuit breaker is open')).toMatchObject({ availability: 0.5, served: 0.5 })
    expect(failingWith('insufficient funds')).toMatchObject({ availability: 1, served: 1 })
  })

  it('counts the time after two late successes in a row as unserved, but not as an outage', () => {
    const script = new TraceScript().steady('c1', 0, 1_000, 10)
    for (let at = 1_000; at < 4_000; at += 1_000) script.operation('c1', at, at + 200)
    expect(measureScript(script, 4_000)).toMatchObject({ lostMs: 200 + 2_000, outages: [] })
  })

  it('counts two long waits in a row as outages, and not as slow answers', () => {
    const script = new TraceScript().steady('c1', 0, 1_000, 10).operation('c1', 1_000, 2_500)
    script.operation('c1', 2_500, 4_000).steady('c1', 4_000, 5_000, 10)
    expect(measureScript(script, 5_000).outages.map(({ fromUs }) => fromUs)).toEqual([1_000_000, 2_500_000])
  })

  it('counts a stall as an outage if it is much longer than the slow answers around it', () => {
    const script = new TraceScript().steady('c1', 0, 1_000, 10).steady('c1', 1_000, 2_000, 200)
    script.operation('c1', 2_000, 2_600).steady('c1', 2_600, 3_600, 200)
    expect(measureScript(script, 3_600).outages).toEqual([
      { fromUs: 2_000_000, untilUs: 2_600_000, isOpen: false },
    ])
  })

  it('excludes start-up, even when a harmless fault precedes it', () => {
    const starting = () => new TraceScript().operation('c1', 0, 400).steady('c1', 400, 1_000, 10)
    const expected = { availability: 1, startupMs: 400, outages: [] }
    expect(measureScript(starting(), 1_000)).toMatchObject(expected)
    expect(measureScript(starting().fault('f1', 0, null), 1_000, { startupMsMax: 500 })).toMatchObject(
      expected,
    )
  })

  it('counts the time for which a fault delays start-up', () => {
    const script = new TraceScript()
      .fault('f1', 0, 900)
      .operation('c1', 0, 1_000)
      .steady('c1', 1_000, 4_000, 10)
    expect(measureScript(script, 4_000, { startupMsMax: 500 })).toMatchObject({
      availability: 0.75,
      longestOutageMs: 1_000,
    })
  })

  it.each([
    ['fails', 1_010, 'fail'],
    ['is answered late', 1_070, 'ok'],
    ['is answered on time', 1_050, 'ok'],
  ] as const)(
    'counts a request that %s after the workload only if it was overdue at its end',
    (_, endMs, outcome) => {
      const sentAt = (ms: number) =>
        measureScript(
          new TraceScript()
            .steady('c1', 0, 1_000, 10)
            .steady('c2', 0, ms, 10)
            .operation('c2', ms, endMs, outcome),
          1_000,
        )
      expect(sentAt(960)).toMatchObject({ availability: 1, worst: null, outages: [] })
      expect(sentAt(800)).toMatchObject({
        availability: 1 - 200 / 2_000,
        requests: { outcomes: { waiting: 1 } },
      })
    },
  )

  it('is not measurable if the workload ends during start-up, however long the first request takes', () => {
    const measures = measureScript(new TraceScript().operation('c1', 0, 400), 1, { startupMsMax: 500 })
    expect(measures).toMatchObject({ availability: null, notMeasurable: 'too-short' })
  })

  it('is 0 when no request succeeds', () => {
    const script = new TraceScript().operation('c1', 0, 5, 'info').operation('c2', 300, null)
    expect(measureScript(script, 1_000)).toMatchObject({ availability: 0, served: 0, longestOutageMs: 1_000 })
  })

  it('covers an interrupted run up to its last event', () => {
    const planned = { workUntilUs: 20_000_000, startupMsMax: 500 }
    const blocked = new TraceScript().steady('c1', 0, 1_000, 10).operation('c1', 1_000, null)
    expect(measureScript(blocked, 2_000, planned).availability).toBe(0.5)
    expect(measureScript(new TraceScript().operation('c1', 0, null), 300, planned).notMeasurable).toBe(
      'too-short',
    )
  })
})

describe('the curve of served clients', () => {
  const curveOf = (script: TraceScript, endMs: number) =>
    measureScript(script, endMs).curves!.served.map(({ fromUs, value }) => [fromUs / 1000, value])

  it('leaves out a client until it asks, even if it is never served', () => {
    const script = new TraceScript().steady('c1', 0, 1_000, 10).operation('c2', 600, null)
    expect(curveOf(script, 1_000)).toEqual([
      [0, 1],
      [600, 0.5],
    ])
  })

  it('counts an idle client as served after a fault and beside a waiting one, but not in an outage', () => {
    const script = () =>
      new TraceScript().steady('c1', 0, 500, 10).steady('c2', 0, 500, 10).fault('f1', 520, null)
    expect(curveOf(script(), 1_000)).toEqual([[0, 1]])
    const waiting = script().operation('c1', 600, null).operation('c2', 900, 910)
    expect(measureScript(waiting, 1_000).curves!.served.slice(1)).toMatchObject([
      { fromUs: 600_000, value: 0.5, clients: ['c1'] },
    ])
    expect(curveOf(script().operation('c1', 600, 850).operation('c2', 700, 850), 1_000)).toEqual([
      [0, 1],
      [600, 0],
      [850, 1],
    ])
  })

  it('shows an answer on time between two failures', () => {
    const script = new TraceScript()
      .steady('c1', 0, 500, 10)
      .operation('c1', 500, 700, 'info')
      .operation('c1', 700, 710)
      .operation('c1', 710, null)
    expect(curveOf(script, 1_000)).toContainEqual([700, 1])
  })

  it('with the traffic off shows only the requests', () => {
    const script = () =>
      new TraceScript()
        .steady('c1', 0, 200, 10)
        .at(200, { kind: 'intervened', deed: { kind: 'traffic', ratePerSecond: 0 } })
        .operation('c2', 600, null)
    const beforeRequest = [
      [0, 1],
      [200, null],
    ]
    expect(curveOf(script(), 650)).toEqual([...beforeRequest, [600, 1]])
    expect(curveOf(script(), 750)).toEqual([...beforeRequest, [600, 0]])
  })

  const settledMs = (script: TraceScript, nowMs: number) =>
    (measureScript(script, nowMs, { workUntilUs: Infinity }).curves!.settledUs ?? 1000 * nowMs) / 1000
  const healthy = () => new TraceScript().steady('c1', 0, 500, 10).steady('c2', 0, 500, 10)

  it('is settled up to a request that may still be late, and through an outage that is certain', () => {
    const waiting = () => healthy().operation('c1', 500, null).operation('c2', 700, null)
    expect(
      [550, 650, 750, 850].map((nowMs) =>
        settledMs(nowMs < 700 ? healthy().operation('c1', 500, null) : waiting(), nowMs),
      ),
    ).toEqual([500, 500, 500, 850])
    expect(measureScript(waiting(), 750).curves).not.toHaveProperty('settledUs')
  })

  it('never changes where it was settled', () => {
    let state = 1
    const below = (limit: number) => (state = (state * 48_271) % 2_147_483_647) % limit
    for (let run = 0; run < 8; run++) {
      const script = new TraceScript()
      for (const client of ['c1', 'c2', 'c3', 'c4'].slice(0, 1 + (run % 4))) {
        script.steady(client, 0, 20, 10)
        for (let at = 20 + below(300); at < 3_000; at += 1 + below(300)) {
          const end = at + 1 + below(below(3) === 0 ? 600 : 90)
          script.operation(client, at, end, below(4) === 0 ? 'info' : 'ok')
          at = end
        }
      }
      const meter = createMeter()
      const seen = script.trace().map((event) => {
        meter.observe(event)
        const { served, settledUs = event.timeUs } = meter.snapshot().curves!
        return { served, settledUs }
      })
      for (const { served, settledUs } of seen.slice(16)) {
        const isSettled = ({ fromUs }: { fromUs: number }) => fromUs < settledUs
        expect(served.filter(isSettled)).toEqual(seen.at(-1)!.served.filter(isSettled))
      }
    }
  })

  it('keeps its size, its mean and its newest steps in a long run, and a curve of replicas keeps a brief zero', () => {
    const steps = Array.from({ length: 5_000 }, (_, i) => ({ fromUs: i * 70_000, value: i % 2, behind: [] }))
    const kept = bounded(steps, meanStep)
    expect(kept.length).toBeLessThanOrEqual(stepsMax)
    expect(kept.slice(-400)).toEqual(steps.slice(-400))
    expect(meanStep(kept, 5_000 * 70_000).value).toBeCloseTo(0.5, 9)
    const replicas = steps.map((step, i) => ({ ...step, value: i === 777 ? 0 : step.value + 2 }))
    expect(bounded(replicas, lowestStep).filter(({ value }) => value === 0)).toHaveLength(1)
  })
})
