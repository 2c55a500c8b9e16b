import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { shallowRef } from 'vue'
import type { MessageMark } from '../../../src/contract/session.ts'
import { useBubbles } from '../../../src/renderer/panels/topology/messages/use-bubbles.ts'
import { useMessagesInFlight } from '../../../src/renderer/panels/topology/messages/use-messages-in-flight.ts'
import { describeLastStep } from '../../../src/renderer/stores/run/cluster/last-step.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { inSetup, installApp } from '../mounted.ts'
import { frame, state } from '../samples.ts'

const sample = ['n2', 'n3'].map((to, id): MessageMark => ({
  id,
  seq: id,
  type: 'RequestVote',
  from: 'n1',
  to,
  fields: {},
  sentUs: 990_000,
  endUs: null,
  fate: null,
}))
const layout = {
  places: new Map([['n1', { x: 400, y: 300 }]]),
  size: { isRoomy: true },
  bounds: { left: 0, top: 0, width: 800, height: 600 },
  regions: [],
  clients: [],
}
/** One running sender, with nothing around it. */
const stage = {
  topology: { layout: shallowRef(layout), isMoving: shallowRef(false) },
  styles: { styleOf: () => ({ colour: 'text' }), isShown: () => true },
  looks: shallowRef({ size: 3, has: () => false, get: () => ({ appearance: 'follower' }) }),
  covered: shallowRef([]),
  focus: () => undefined,
} as unknown as Parameters<typeof useBubbles>[0]

test.for([
  [[null, null], ['to n2, n3']],
  [['hand', null], ['to n3']],
  [['delivered', 'down'], []],
] as const)('only in a pause, messages that end as %j have the bubbles %j', async ([fates, addresses]) => {
  installApp()
  const paused = state({ phase: 'paused' })
  useSession().handleFrames(frame({ state: paused }))
  const bubbles = inSetup(() => useBubbles({ ...stage, inFlight: useMessagesInFlight() }))
  useSession().handleFrames(frame({ state: paused, messages: { sample, of: 2 } }))
  await flushPromises()
  const updatedMessages = fates.map((fate, i) => ({ ...sample[i]!, fate }))
  useSession().handleFrames(frame({ state: paused, updatedMessages }))
  await flushPromises()
  expect(bubbles.value.map((one) => one.address || one.lines[0])).toEqual(addresses)
  useSession().handleFrames(frame({ state: state({ phase: 'running', speed: 0.1 }) }))
  expect(bubbles.value).toEqual([])
})

test.for([
  ['at an earlier crash', 995_000, undefined],
  ['in the step', 1_010_000, 'trace.dropped'],
] as const)('a step tells only of its own drop: a message marked as lost %s', ([, endUs, key]) => {
  const messages = [{ id: 0, from: 'n1', to: 'n2', message: { type: 'Hello' }, dueUs: 1_010_000 }]
  const text = describeLastStep(
    { atUs: 1_000_000, messages, timers: [] },
    { atUs: 1_010_000, messages: [], timers: [] },
    [{ ...sample[0]!, fate: 'down', endUs }],
  )
  expect(text?.key).toBe(key)
})
