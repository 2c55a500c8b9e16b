import { flushPromises } from '@vue/test-utils'
import { beforeEach, describe, expect, test } from 'vitest'
import { ref } from 'vue'
import { axisEdgesPx } from '../../../src/renderer/kit/drawing/time-axis.ts'
import { useNavigation } from '../../../src/renderer/stores/ui/navigation.ts'
import { useShortcuts } from '../../../src/renderer/app/navigation/use-shortcuts.ts'
import { pendingCounts } from '../../../src/core/report/result/client-row.ts'
import { useWorkbench } from '../../../src/renderer/stores/run/workbench.ts'
import TimeTracks from '../../../src/renderer/panels/chart/TimeTracks.vue'
import { requestsOf } from '../../../src/renderer/panels/chart/requests.ts'
import { fakeApp } from '../fake-app.ts'
import { useSettings } from '../../../src/renderer/stores/ui/settings.ts'
import { useSelection } from '../../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { useFaults } from '../../../src/renderer/stores/actions/use-faults.ts'
import { usePlayhead } from '../../../src/renderer/stores/actions/use-playhead.ts'
import { useAxisGestures } from '../../../src/renderer/panels/chart/use-axis-gestures.ts'
import { useTimeView } from '../../../src/renderer/stores/run/time-view.ts'
import { inSetup, mounted, installApp } from '../mounted.ts'
import { frame, state, trace, verdict } from '../samples.ts'
import { noEffect } from '../../../src/core/trace/fault-effect.ts'
import { injected } from '../../injected.ts'

const second = 1_000_000

describe('The time axis', () => {
  beforeEach(() => {
    installApp()
    useSession().handleFrames(frame({ state: state({ nowUs: 10 * second }) }))
  })

  test('zooms around a fixed time, and never shows more than the run', () => {
    const view = useTimeView()
    const { untilUs } = view.span
    expect(view.isWhole).toBe(true)
    const before = view.fractionOf(3 * second)
    view.zoom(0.1, 3 * second)
    expect(view.fractionOf(3 * second)).toBeCloseTo(before)
    expect(view.lengthUs).toBe(untilUs / 10)
    view.move(-100)
    expect(view.span.fromUs).toBe(0)
    view.move(100)
    expect(view.span.untilUs).toBe(untilUs)
    view.zoom(1_000, 3 * second)
    expect(view.isWhole).toBe(true)
  })

  test('follows a running run, unless the user has moved it to an earlier span', () => {
    const view = useTimeView()
    const advanceTo = async (nowUs: number): Promise<void> => {
      useSession().handleFrames(frame({ state: state({ nowUs }) }))
      await flushPromises()
    }
    return advanceTo(10 * second).then(async () => {
      view.show({ from: 8 * second, to: 11 * second })
      await advanceTo(11.5 * second)
      expect(view.fractionOf(11.5 * second)).toBeGreaterThan(0)
      expect(view.fractionOf(11.5 * second)).toBeLessThanOrEqual(1)
      view.show({ from: 0, to: second })
      await advanceTo(12 * second)
      expect(view.span).toEqual({ fromUs: 0, untilUs: second })
    })
  })
})

test('A request spans from invocation to completion, and is open-ended without one', () => {
  const operation = { f: 'read', key: 'x' } as const
  const events = trace(
    { kind: 'invoked', client: 'c1', process: 0, op: 1, operation },
    { kind: 'invoked', client: 'c2', process: 1, op: 1, operation },
    { kind: 'completed', client: 'c1', process: 0, op: 1, outcome: 'ok', value: null, reason: null },
  )
  const requests = requestsOf(events)
  expect(requests.map(({ client, untilUs }) => [client, untilUs])).toEqual([
    ['c1', events[2]!.timeUs],
    ['c2', null],
  ])
  expect(pendingCounts(requests).map(({ count }) => count)).toEqual([1, 2, 1])
})

test('A violation is marked at its time on the chart, and a click selects its check', async () => {
  installApp(fakeApp({ 'settings.set': () => Promise.resolve(useSettings().settings) }))
  const violation = { ...verdict('R1', 'illegal'), atUs: 4 * second }
  useSession().handleFrames(
    frame({ state: state({ nowUs: 8 * second }), verdicts: [verdict('linearizable', 'ok'), violation] }),
  )
  const mark = mounted(TimeTracks).find('.mark')
  expect(mark.attributes('aria-label')).toMatch(/^4\.000 s · .*violated$/)
  await mark.trigger('click')
  expect(useSelection().check).toBe('R1')
  expect(useSelection().pinnedUs).toBe(4 * second)
})

test('A two-finger pinch zooms the time axis without moving the playhead', () => {
  installApp()
  useSession().handleFrames(frame({ state: state({ nowUs: 20 * second }) }))
  const area = document.createElement('div')
  // A second is 50 pixels wide.
  area.getBoundingClientRect = () =>
    ({ left: 0, right: 1_000 + axisEdgesPx.left + axisEdgesPx.right }) as DOMRect
  const gestures = useAxisGestures(ref(area))
  const view = useTimeView()
  const finger = (pointerId: number, seconds: number): PointerEvent =>
    new PointerEvent('pointer', {
      pointerId,
      isPrimary: pointerId === 1,
      clientX: axisEdgesPx.left + seconds * 50,
    })
  gestures.onPointerDown(finger(1, 8))
  gestures.onPointerDown(finger(2, 12))
  gestures.onPointerMove(finger(2, 16))
  expect(view.lengthUs).toBe(10 * second)
  expect(view.span.fromUs).toBeGreaterThan(0)
  gestures.onPointerUp(finger(2, 16))
  gestures.onPointerUp(finger(1, 8))
  expect(useSelection().pinnedUs, 'a pinch does not pin the playhead').toBeNull()

  // A repeated pointerdown without a pointerup does not count as a second finger.
  gestures.onPointerDown(finger(1, 8))
  gestures.onPointerDown(finger(1, 8))
  gestures.onPointerMove(finger(1, 9))
  expect(view.lengthUs).toBe(10 * second)
})

test('Seeking back during a run shows that time, allows branching except in a lab, and can return to the present', async () => {
  installApp()
  const session = useSession()
  const events = trace(
    { kind: 'started', node: 'n1', incarnation: 1, atMs: 1 },
    { kind: 'crashed', node: 'n1', incarnation: 1, lost: [], atMs: 4_000 },
  )
  const advanceTo = (nowUs: number): void =>
    session.handleFrames(frame({ state: state({ nowUs }), events: [] }))
  session.handleFrames(frame({ state: state({ nowUs: 6 * second }), events }))
  const workbench = useWorkbench()
  const isUp = (): boolean => workbench.nodes.find(({ node }) => node === 'n1')!.up
  const goTo = usePlayhead()
  await goTo(5 * second)
  advanceTo(7 * second)
  expect([workbench.nowUs, workbench.elapsedUs, isUp()]).toEqual([5 * second, 7 * second, false])
  await goTo(3 * second)
  expect(isUp()).toBe(true)
  const { canInject } = inSetup(useFaults)
  expect(canInject.value).toBe(true)
  useNavigation().go({ view: 'lab', id: 'leader-dies' })
  expect(canInject.value).toBe(false)
  await goTo(workbench.endUs)
  expect([workbench.nowUs, canInject.value]).toEqual([7 * second, true])
})

test('A key event that another control has handled does not move the playhead', async () => {
  installApp()
  const session = useSession()
  const crash = { kind: 'crashed', node: 'n1', incarnation: 1, lost: [], atMs: 2_000 } as const
  session.handleFrames(frame({ state: state({ nowUs: 6 * second }), events: trace(crash) }))
  useNavigation().go({ view: 'workbench' })
  mounted({ setup: () => (useShortcuts(), () => null) })
  const press = async (isHandled: boolean): Promise<number> => {
    const event = new KeyboardEvent('keydown', { key: 'ArrowLeft', cancelable: true, bubbles: true })
    if (isHandled) event.preventDefault()
    document.body.dispatchEvent(event)
    await flushPromises()
    return useWorkbench().nowUs
  }
  expect(await press(true)).toBe(6 * second)
  expect(await press(false)).toBe(2 * second)
})

test('Space pauses the run from a clicked button, and operates one that Tab has reached', () => {
  const app = installApp(fakeApp({ 'session.pause': async () => undefined }))
  useSession().handleFrames(frame({ state: state({ phase: 'running' }) }))
  useNavigation().go({ view: 'workbench' }, 'cluster')
  inSetup(useShortcuts)
  const button = document.body.appendChild(document.createElement('button'))
  const reachesButton = (key: string) =>
    button.dispatchEvent(new KeyboardEvent('keydown', { key, cancelable: true, bubbles: true }))
  button.dispatchEvent(new Event('pointerdown', { bubbles: true }))
  expect([' ', 'Tab', ' '].map(reachesButton)).toEqual([false, true, true])
  expect(app.calls.filter(({ channel }) => channel === 'session.pause')).toHaveLength(1)
})

test('Shift with an arrow key stops only at faults, interventions and violations', async () => {
  installApp()
  const operation = { f: 'read', key: 'x' } as const
  const events = trace(
    { kind: 'started', node: 'n1', incarnation: 1, atMs: 500 },
    { ...injected({ kind: 'crash', target: 'n1' }, ['n1']), fault: 'f1', atMs: 1_000 },
    { kind: 'crashed', node: 'n1', incarnation: 1, lost: [], atMs: 1_100 },
    { kind: 'intervened', deed: { kind: 'fire', node: 'n2', timer: 'election' }, atMs: 2_000 },
    { kind: 'intervened', deed: { kind: 'ask', client: 'c1', operation, byUser: true }, atMs: 2_500 },
    { kind: 'healed', fault: 'f1', faultKind: 'crash', effect: noEffect, atMs: 4_000 },
    { kind: 'started', node: 'n1', incarnation: 2, atMs: 5_000 },
  )
  const verdicts = [{ ...verdict('R1', 'illegal'), atUs: 3 * second }]
  useSession().handleFrames(frame({ state: state({ nowUs: 6 * second }), events, verdicts }))
  useNavigation().go({ view: 'workbench' })
  mounted({ setup: () => (useShortcuts(), () => null) })
  const stopsOf = async (key: string) => {
    const stops = []
    for (let i = 0; i < 5; i++) {
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey: true, bubbles: true }))
      await flushPromises()
      stops.push(useWorkbench().nowUs / second)
    }
    return stops
  }
  expect(await stopsOf('ArrowLeft')).toEqual([4, 3, 2, 1, 1])
  expect(await stopsOf('ArrowRight')).toEqual([2, 3, 4, 4, 4])
})
