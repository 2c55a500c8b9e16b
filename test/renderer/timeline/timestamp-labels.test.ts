import { expect, test } from 'vitest'
import type { MessageMark } from '../../../src/contract/session.ts'
import { layoutLanes } from '../../../src/renderer/panels/timeline/lanes.ts'
import { timestampLabels } from '../../../src/renderer/panels/timeline/timestamp-labels.ts'

const lanes = layoutLanes({
  width: 800,
  height: 260,
  gutterPx: 100,
  ids: ['n1', 'n2'],
  separateClients: 1,
  hasTimestamps: true,
  span: { fromUs: 0, untilUs: 1000 },
})

/** The `count`th message of n1, which n2 receives unless it is lost. */
function mark(count: number, sentUs: number, endUs: number, outcome: 'delivered' | 'loss'): MessageMark {
  const sent = { lamport: count, vector: [count, 0] }
  const received = outcome === 'loss' ? null : { lamport: count + 1, vector: [count, count] }
  const message = { id: count, seq: count, from: 'n1', to: 'n2', type: 'Ping', fields: {} }
  return { ...message, sentUs, endUs, fate: outcome, timestamps: { sent, received } }
}

test('labels both ends of a delivered message, and the sending of a lost one', () => {
  const marks = [mark(1, 100, 300, 'delivered'), mark(2, 500, 500, 'loss')]
  const texts = (kind: 'none' | 'lamport' | 'vector'): string[] =>
    timestampLabels(marks, lanes, kind).labels.map(({ text }) => text)
  expect(texts('lamport')).toEqual(['1 →n2', '2 ←n1', '2 →n2'])
  expect(texts('vector')).toEqual(['[1,0] →n2', '[1,1] ←n1', '[2,0] →n2'])
  expect(texts('none')).toEqual([])
})

test('stacks simultaneous events in their order, and counts those that have no room', () => {
  const marks = Array.from({ length: 20 }, (_, index) => mark(20 - index, 100, 2000, 'delivered'))
  const { labels, omitted } = timestampLabels(marks, lanes, 'lamport')
  expect(labels.slice(0, 2).map(({ text }) => text)).toEqual(['1 →n2', '2 →n2'])
  expect(new Set(labels.map(({ y }) => y)).size).toBe(labels.length)
  expect(omitted).toBeGreaterThan(0)
  expect(labels.length + omitted).toBe(20)
})
