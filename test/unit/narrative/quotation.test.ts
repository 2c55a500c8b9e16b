import { expect, test } from 'vitest'
import type { NodeActivity, RankedReason } from '../../../src/core/model/display/node-activity.ts'
import type { NodeView } from '../../../src/core/model/display/node-view.ts'
import type { Effect } from '../../../src/core/model/effect.ts'
import type { Input } from '../../../src/core/model/input.ts'
import { quotationOn, type Topic } from '../../../src/core/narrative/quotation.ts'
import { HandledRequests } from '../../../src/core/protocol/_parts/handled-requests.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'

const said = (key: string, more: Partial<RankedReason> = {}): RankedReason => ({
  rank: 'ordinary',
  atUs: 50_000,
  text: { key, values: {} },
  ...more,
})

/** The quotation for a cluster in which only n2 has spoken. */
function quoted(topic: Topic, activity: Partial<NodeActivity>): string | undefined {
  const node = {
    node: 'n2',
    up: true,
    paused: false,
    view: null,
    activity: { timer: null, reasons: [], ...activity },
  }
  return quotationOn(topic, { nodes: [node], nowUs: 60_000 })?.text.key
}

function handler() {
  const handled = new HandledRequests()
  const step = (input: object, key: string, subject: string | null, effects: Effect[] = []) =>
    handled.observe({ input: input as Input, effects, subject, reason: said(key) })
  return {
    request: (client: string, subject: string | null) =>
      step({ kind: 'requested', client, seq: 1 }, `takes ${client}`, subject),
    receive: step.bind(null, { kind: 'received' }),
    quote: (hasEnded = false) =>
      quoted(
        { kind: 'requests', requests: [{ client: 'c1', seq: 1 }], hasEnded },
        { requests: handled.latest },
      ),
  }
}

test('a request is explained by steps on its own transaction, and once it has ended only by its answer', () => {
  const { request, receive, quote } = handler()
  request('c1', 'T1')
  request('c2', 'T2')
  receive('waits for T1', 'T1')
  receive('waits for T2', 'T2')
  expect([quote(), quote(true)]).toEqual(['waits for T1', undefined])
  receive('commits', 'T1', [{ kind: 'reply', client: 'c1', seq: 1, reply: { kind: 'done', value: null } }])
  receive('forgets', 'T1')
  expect(quote(true)).toBe('commits')
})

test('a step without a subject explains a request only while no other is open', () => {
  const { request, receive, quote } = handler()
  request('c1', null)
  receive('alone', null)
  request('c2', null)
  receive('either', null)
  expect(quote()).toBe('alone')
})

test('an event is explained by its own step, a crash by a later timeout, and neither by other work', () => {
  const on = (event: object, reason: Partial<RankedReason>): boolean =>
    quoted(
      { kind: 'event', event: event as TraceEvent },
      { reasons: [said('why', { rank: 'key', ...reason })] },
    ) !== undefined
  const start = { kind: 'started', node: 'n2', timeUs: 50_000 }
  expect([on(start, {}), on(start, { atUs: 55_000 }), on({ ...start, node: 'n1' }, {})]).toEqual([
    true,
    false,
    false,
  ])
  const crash = { kind: 'crashed', node: 'n1', timeUs: 10_000 }
  expect([on(crash, { isTimeout: true }), on(crash, {}), on(crash, { isTimeout: true, atUs: 0 })]).toEqual([
    true,
    false,
    false,
  ])
})

test.each([
  [1, 'has one vote'],
  [2, undefined],
])('below a symptom, a candidate with %i votes is quoted on its timeout as %s', (count, expected) => {
  const view = { face: { tally: { count, needed: 3 } } } as NodeView
  const activity = { timer: null, reasons: [said('has one vote', { rank: 'key', isTimeout: true })] }
  const nodes = [{ node: 'n2', up: true, paused: false, view, activity }]
  expect(quotationOn({ kind: 'symptom', sinceUs: 0 }, { nodes, nowUs: 60_000 })?.text.key).toBe(expected)
})
