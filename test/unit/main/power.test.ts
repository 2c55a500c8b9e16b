import { EventEmitter } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import type { SessionState } from '../../../src/contract/session.ts'

const app = { quit: vi.fn<() => void>() }
const powerMonitor = new EventEmitter()
const powerSaveBlocker = { start: vi.fn(() => 0), stop: vi.fn<(id: number) => void>() }
vi.doMock('electron', () => ({ app, powerMonitor, powerSaveBlocker }))
const { followSleep, quitAtSessionEnd } = await import('../../../src/main/power.ts')
afterAll(() => vi.doUnmock('electron'))
beforeEach(() => {
  vi.clearAllMocks()
  powerMonitor.removeAllListeners()
})

const run = (phase: SessionState['phase']) => ({ runId: 'a', phase }) as SessionState

test.each([
  ['pauses a running cluster, and says so', run('running'), true, [['a']]],
  ['says nothing if the run refuses the pause', run('running'), false, []],
  ['lets a run finish', run('finishing'), true, []],
  ['does nothing while no clock runs', null, true, []],
])('sleep %s', async (_, state, canPause, expectedCalls) => {
  const onPaused = vi.fn<(runId: string) => void>()
  const pauseRun = () => (canPause ? Promise.resolve() : Promise.reject(new Error('Refused.')))
  followSleep({ pauseRun, onPaused })(state)
  for (const event of ['resume', 'suspend', 'resume']) powerMonitor.emit(event)
  await nextTurn()
  expect(onPaused.mock.calls).toEqual(expectedCalls)
})

test('App Nap is held off once while a clock runs, and no longer', () => {
  const report = followSleep({ pauseRun: vi.fn(), onPaused: vi.fn() })
  for (const state of [null, run('starting'), run('running')]) report(state)
  expect(powerSaveBlocker.start.mock.calls).toEqual([['prevent-app-suspension']])
  expect(powerSaveBlocker.stop).not.toHaveBeenCalled()
  for (const state of [null, null]) report(state)
  expect(powerSaveBlocker.stop.mock.calls).toEqual([[0]])
})

test('at the end of a Windows session, the page unloads and the host closes before the window goes', async () => {
  const window = Object.assign(new EventEmitter(), { loadURL: vi.fn(async () => undefined) })
  const preventDefault = vi.fn<() => void>()
  let finishClosing = (): void => undefined
  const close = vi.fn(() => new Promise<void>((resolve) => (finishClosing = resolve)))
  quitAtSessionEnd(window as never, close)
  for (let count = 0; count < 2; count++) window.emit('query-session-end', { preventDefault })
  expect(preventDefault).toHaveBeenCalledTimes(2)
  expect(window.loadURL).toHaveBeenCalledOnce()
  expect(close).not.toHaveBeenCalled()
  await nextTurn()
  expect(close).toHaveBeenCalledOnce()
  expect(app.quit).not.toHaveBeenCalled()
  finishClosing()
  await nextTurn()
  expect(app.quit).toHaveBeenCalledOnce()
})
