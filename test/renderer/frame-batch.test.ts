import { afterEach, expect, test, vi } from 'vitest'
import type { MessageMark } from '../../src/contract/session.ts'
import { useSession } from '../../src/renderer/stores/run/session/session.ts'
import { useInTurn } from '../../src/renderer/stores/run/use-in-turn.ts'
import { fakeApp } from './fake-app.ts'
import { installApp } from './mounted.ts'
import { frame, state } from './samples.ts'

afterEach(() => vi.useRealTimers())

const inFlight = (id: number): MessageMark => ({
  id,
  seq: id,
  from: 'n1',
  to: 'n2',
  type: 'Heartbeat',
  fields: {},
  sentUs: id,
  endUs: null,
  fate: null,
})
const delivered = (id: number): MessageMark => ({ ...inFlight(id), endUs: 100, fate: 'delivered' })

test('Frames that arrive in one task lose no message and no delivery', () => {
  vi.useFakeTimers()
  const app = installApp()
  const session = useSession()
  session.listen()
  app.emit('session', frame({ messages: { sample: [inFlight(1), inFlight(2)], of: 2 } }))
  vi.runOnlyPendingTimers()

  app.emit('session', frame({ messages: { sample: [inFlight(3)], of: 10 }, updatedMessages: [delivered(1)] }))
  app.emit('session', frame({ messages: { sample: [inFlight(4)], of: 5 }, updatedMessages: [delivered(2)] }))
  app.emit('session', frame({ updatedMessages: [delivered(3)] }))
  vi.runOnlyPendingTimers()

  expect(session.updatedMessages).toEqual([delivered(1), delivered(2)])
  expect(session.messages).toEqual({ sample: [delivered(3), inFlight(4)], of: 15 })
})

test('the page acknowledges the newest frame of each batch', () => {
  const app = installApp(fakeApp({ 'session.acknowledge': () => Promise.resolve() }))
  const session = useSession()
  const of = (runId: string, number: number) => frame({ state: state({ runId }), number })
  for (const numbers of [[1], [2], [3, 4], [5], [6, 7, 8, 9, 10, 11]])
    session.handleFrames(...numbers.map((number) => of('a', number)))
  session.handleFrames(of('b', 1))
  expect(app.calls.map(({ parameters }) => parameters.join(' '))).toEqual([
    'a 1',
    'a 2',
    'a 4',
    'a 5',
    'a 11',
    'b 1',
  ])
})

test('a page that is behind acknowledges after its redraw, so that its next frame is the newest', () => {
  vi.useFakeTimers()
  const app = installApp(fakeApp({ 'session.acknowledge': () => Promise.resolve() }))
  useSession().handleFrames(frame({ number: 7, isMerged: true }))
  expect(app.calls).toEqual([])
  vi.runOnlyPendingTimers()
  expect(app.calls.map(({ parameters }) => parameters)).toEqual([['run-1', 7]])
})

test('a page that is behind updates one costly part per redraw, and all of them once it catches up or pauses', () => {
  vi.useFakeTimers()
  installApp()
  const session = useSession()
  const parts = (['cards', 'clients', 'chart'] as const).map((part) =>
    useInTurn(part, () => session.state?.nowUs),
  )
  const shownAt = (nowUs: number, isLate: boolean, phase: 'running' | 'paused' = 'running') => {
    session.handleFrames(frame({ state: state({ nowUs, phase }), ...(isLate && { isMerged: true }) }))
    return parts.map(({ value }) => value).join(' ')
  }
  expect(shownAt(1, false)).toBe('1 1 1')
  expect([2, 3, 4, 5].map((nowUs) => shownAt(nowUs, true))).toEqual(['2 1 1', '2 3 1', '2 3 4', '5 3 4'])
  expect(shownAt(6, false)).toBe('6 6 6')
  expect(shownAt(7, true, 'paused')).toBe('7 7 7')
})
