import { describe, expect, test } from 'vitest'
import type { Json } from '../../../../src/core/base/json.ts'
import { isAllowed } from '../../../../src/core/lab/incident/actions.ts'
import { DataAudit } from '../../../../src/core/lab/incident/data-audit.ts'
import { OrderedMoves } from '../../../../src/core/lab/incident/ordered-moves.ts'
import { RecentService } from '../../../../src/core/lab/incident/recent-service.ts'
import { attemptOf, resultOfAttempt } from '../../../../src/core/lab/incident/recorded-attempt.ts'
import { simulateWay } from '../../../../src/core/lab/incident/simulate-way.ts'
import { wayOf } from '../../../../src/core/lab/incident/ways.ts'
import { rulesOf } from '../../../../src/core/lab/run/run-rules.ts'
import type { Operation, Outcome } from '../../../../src/core/model/operation.ts'
import type { EventOf } from '../../../../src/core/trace/event.ts'
import { incidentOf } from './incidents.ts'

const add = (element: number, key = 's1'): Operation => ({ f: 'add', key, element })
const read = (key = 's1'): Operation => ({ f: 'read-set', key })

describe('The data of an incident', () => {
  const guarantee = { kind: 'guarantee', check: 'set', label: { en: 'Whole', 'zh-CN': '完整' } }

  /** Element 1 is confirmed. `begin` invokes a request, and returns the function that completes it. */
  function audited(keys = 1) {
    const audit = new DataAudit(
      incidentOf('full-disk', {
        'steps.0.experiment.workload.keys': keys,
        'steps.0.incident.goals.2': guarantee,
      }),
    )
    let seq = 0
    const stamp = () => ({ seq: ++seq, timeUs: seq })
    const begin = (operation: Operation, { isOwn = false } = {}) => {
      const request = { client: `c${seq + 1}`, process: seq, op: 1 }
      const invoked = { kind: 'invoked', ...request, ...stamp(), operation } as const
      audit.observe(invoked, invoked, isOwn)
      return (value: Json = null, outcome: Outcome = 'ok') =>
        audit.observe(
          { kind: 'completed', ...request, ...stamp(), outcome, value, reason: null },
          invoked,
          isOwn,
        )
    }
    begin(add(1))()
    const statuses = () => `${audit.kept.status} ${audit.guarantee('set').status}`
    return { audit, begin, statuses, change: () => audit.onChange(++seq) }
  }

  test('counts as kept only by a successful read that began after the last change, and not by the student’s', () => {
    const { begin, change, statuses } = audited()
    const early = begin(read())
    change()
    early([1])
    begin(read())(null, 'fail')
    begin(read(), { isOwn: true })([1])
    expect(statuses()).toBe('open open')
    begin(read())([1])
    expect(statuses()).toBe('met met')
    change()
    expect(statuses()).toBe('open open')
  })

  test('must be read in every key', () => {
    const { audit, begin, statuses } = audited(2)
    begin(read('s2'))([])
    expect([statuses(), audit.nextRead, audit.lostCount]).toEqual(['open open', read(), null])
    begin(read())([1])
    expect([statuses(), audit.nextRead, audit.lostCount]).toEqual(['met met', null, 0])
  })

  test('has lost the writes that were confirmed before a read that lacks them, even if they come back', () => {
    const { audit, begin, change, statuses } = audited()
    for (const element of [2, 3]) begin(add(element))()
    begin(add(4))(null, 'info')
    const [concurrent, reading] = [begin(add(5)), begin(read())]
    concurrent()
    reading([2])
    change()
    begin(read())([1, 2, 3, 5])
    expect([statuses(), audit.lostCount]).toEqual(['unmet unmet', 2])
  })
})

describe('The service of an incident, with a deadline of 100 ms,', () => {
  /** A request every `everyMs` from 0 to `untilMs`. A latency of null is a prompt failure. */
  function served(
    untilMs: number,
    latenciesMs: (number | null)[],
    { everyMs = 200, changedMs = 0, version = '' } = {},
  ) {
    const service = new RecentService(100, rulesOf(version))
    service.onChange(1000 * changedMs)
    for (let i = 0; i * everyMs < untilMs; i++) {
      const latencyMs = latenciesMs[i % latenciesMs.length]
      const [client, timeUs, outcome] = ['c1', 1000 * i * everyMs, latencyMs === null ? 'fail' : 'ok']
      service.observe({ kind: 'invoked', client, timeUs } as EventOf<'invoked'>)
      service.observe({
        kind: 'completed',
        client,
        outcome,
        reason: null,
        timeUs: timeUs + 1000 * (latencyMs ?? 1),
      } as EventOf<'completed'>)
    }
    service.advance(1000 * untilMs)
    return service
  }

  const old = { version: '0.10.0' }
  test.each([
    ['met after 4 s on time', served(4_200, [100]), 'met', 100, 100],
    ['open before that', served(4_000, [100]), 'open', 100, 100],
    [
      'open until 4 s after the first request that follows a change',
      served(4_200, [50], { changedMs: 10 }),
      'open',
      100,
      50,
    ],
    ['open with four answers', served(8_000, [50], { everyMs: 1_000 }), 'open', 100, 50],
    ['met with five', served(8_000, [50], { everyMs: 800 }), 'met', 100, 50],
    // A slow answer costs its 101 ms, and a failure the 200 ms until the next request.
    ['met with a slow answer each second', served(5_000, [10, 40, 101, 20, 30]), 'met', 89, 30],
    ['met with exactly the share that is needed', served(5_000, [10, 10, null, 10, 10]), 'met', 80, 10],
    ['unmet with more failures', served(5_000, [10, 10, 10, null]), 'unmet', 75, 10],
    [
      'lower after a failure before the window',
      served(4_900, [10, 10, 10, 10, null, ...Array<number>(20).fill(10)]),
      'met',
      97,
      10,
    ],
    [
      'met by the share of the requests in a run of 0.10.0',
      served(5_000, [10, 40, 101, 20, 30], old),
      'met',
      80,
      30,
    ],
    ['unmet with more slow answers in such a run', served(5_000, [10, 10, 10, 101], old), 'unmet', 75, 10],
    ['unmet with prompt failures', served(5_000, [10, null]), 'unmet', 50, 10],
    [
      'met whatever happened over 4 s ago',
      served(5_000, [10, null, null, null, null, ...Array<number>(20).fill(10)]),
      'met',
      100,
      10,
    ],
    ['open without requests', served(0, []), 'open', null, null],
  ])('is %s', (_, service, status, percent, medianMs) => {
    expect([service.goal(80).status, service.facts]).toEqual([status, { percent, medianMs }])
  })

  test('counts a waiting request once it is overdue, and begins anew with a change', () => {
    const service = served(5_000, [10])
    service.observe({ kind: 'invoked', client: 'c2', timeUs: 4_900_000 } as EventOf<'invoked'>)
    expect(service.facts.percent).toBe(100)
    service.advance(5_000_001)
    // One of two clients has lost 100 ms of the 4 s.
    expect(service.facts.percent).toBe(98)
    service.onChange(5_000_001)
    expect(service.goal(80).status).toBe('open')
  })

  test('has the symptom that a client would report', () => {
    const services = [served(3_000, [10]), served(3_000, [150]), served(3_000, [10], { everyMs: 3_000 })]
    expect(services.map(({ symptom }) => symptom.values)).toEqual([
      { percent: 100 },
      { ms: 150, deadline: 100 },
      { seconds: 2 },
    ])
  })
})

test.each([
  ['full-disk', 'harmed'],
  ['frozen-account', 'repaired'],
  ['frozen-account', 'harmed'],
  ['frozen-account', 'unrepaired'],
  ['which-backup', 'repaired'],
  ['dead-member', 'repaired'],
  ['election-storm', 'fragile'],
])('in %s, the author’s way to the outcome "%s" has it, and only a repair passes', (id, outcome) => {
  const step = incidentOf(id)
  const way = step.incident.ways.find((one) => one.outcome === outcome)!
  const state = attemptOf(step, simulateWay(step, way.actions, { actAtMs: step.incident.calledAtMs + 500 }))
  const { passed, items } = resultOfAttempt(state)
  expect([state.outcome.kind, wayOf(step.incident, state)]).toEqual([outcome, way])
  expect([passed, items.every((item) => item.passed)]).toEqual([
    outcome === 'repaired',
    outcome === 'repaired',
  ])
  if (passed && state.drill !== null)
    expect(state.actions.at(-1)).toMatchObject({ action: { kind: 'drill' }, status: 'done' })
})

test('an incident that ends by itself is void, even after a refused action', () => {
  const step = incidentOf('full-disk', { 'steps.0.experiment.faults.3.untilMs': 7_000 })
  expect(
    simulateWay(step, [{ kind: 'restart', node: 'n9' }], { actAtMs: 8_500 }).state.outcome,
  ).toMatchObject({
    kind: 'void',
    sentence: { key: 'incident.void.unaided' },
  })
})

test('an incident offers only its own values of its own settings, and a drill only if that is a goal', () => {
  const { incident } = incidentOf('election-storm')
  const offers = (setting: string, value: number): boolean =>
    isAllowed(incident, { kind: 'set', setting, value })
  expect([offers('suspectMs', 1000), offers('suspectMs', 999), offers('heartbeatMs', 1000)]).toEqual([
    true,
    false,
    false,
  ])
  expect(isAllowed(incidentOf('full-disk').incident, { kind: 'drill' })).toBe(false)
})

test('a move that an action has ordered excuses exactly that event, once', () => {
  const moves = new OrderedMoves()
  moves.order({ kind: 'heal', fault: 'f5', atMs: 0 })
  moves.order({ kind: 'crash', target: 'n2', atMs: 0, untilMs: null })
  const heals = (fault: string) => moves.take({ kind: 'healed', fault } as EventOf<'healed'>)
  const injects = (faultKind: string, ...targets: readonly string[]) =>
    moves.take({ kind: 'injected', faultKind, targets } as EventOf<'injected'>)
  expect([heals('f4'), heals('f5'), heals('f5')]).toEqual([false, true, false])
  expect([injects('wipe', 'n2'), injects('crash', 'n3'), injects('crash', 'n2')]).toEqual([
    false,
    false,
    true,
  ])
})
