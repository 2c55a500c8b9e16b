import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import type { MessageMark } from '../../../src/contract/session.ts'
import { t } from '../../../src/renderer/kit/text/text.ts'
import { useContinue } from '../../../src/renderer/stores/actions/use-continue.ts'
import { useFaults } from '../../../src/renderer/stores/actions/use-faults.ts'
import { useMessageInterventions } from '../../../src/renderer/stores/actions/use-message-interventions.ts'
import { useRunControl } from '../../../src/renderer/stores/actions/use-run-control.ts'
import { useReplay } from '../../../src/renderer/stores/run/replay.ts'
import { useSelection } from '../../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { useTimeView } from '../../../src/renderer/stores/run/time-view.ts'
import { useWorkbench } from '../../../src/renderer/stores/run/workbench.ts'
import { useNavigation } from '../../../src/renderer/stores/ui/navigation.ts'
import { useNotices } from '../../../src/renderer/stores/ui/notices.ts'
import { fakeApp } from '../fake-app.ts'
import { inSetup, installApp } from '../mounted.ts'
import { frame, nodeFrame, runDetail, state, summary } from '../samples.ts'

const accept: MessageMark = {
  id: 7,
  seq: 2,
  type: 'Accept',
  from: 'n1',
  to: 'n2',
  fields: {},
  sentUs: 990_000,
  endUs: 1_010_000,
  fate: 'delivered',
}
const parent = { id: 'run-1', fingerprint: 'f', liveUs: 0, atUs: 1_000_000, change: {} }
const session = state({ runId: 'run-2', phase: 'paused', nowUs: parent.atUs, parent })

/** Opens a saved run, and returns the commands that the page has sent since. */
async function openAt(atUs: number | undefined, ready: Promise<unknown> = Promise.resolve()) {
  const app = installApp(
    fakeApp({
      'runs.open': async () => runDetail(),
      'runs.window': async () => ({ before: { nodes: [], faults: [] }, events: [], of: 0 }),
      'runs.branch': () => ready.then(() => ({ ...summary(), session })),
      'runs.messages': async () => ({ sample: [{ ...accept, endUs: null, fate: null }], of: 1 }),
      'session.inject': async () => 'f1',
      'session.act': async () => undefined,
      'session.resume': async () => undefined,
    }),
  )
  await useReplay().open('run-1', atUs)
  return () =>
    app.calls.flatMap(({ channel, parameters }) =>
      /branch|inject|act|resume/.test(channel) ? [[channel, ...parameters]] : [],
    )
}

test.for([false, true])(
  'a fault in the past continues the run there, and resumes it if it was playing (%s)',
  async (isPlaying) => {
    const commands = await openAt(1_000_000)
    useTimeView().show({ from: 900_000, to: 1_100_000 })
    useReplay().isPlaying = isPlaying
    await inSetup(useFaults).toggle('pause', 'n3')
    expect(commands()).toEqual([
      ['runs.branch', 'run-1', 1_000_000, {}, {}],
      ['session.inject', { kind: 'pause', target: 'n3', atMs: 0, untilMs: null }],
      ...(isPlaying ? [['session.resume']] : []),
    ])
    expect([useWorkbench().runId, useWorkbench().isAtNow]).toEqual(['run-2', true])
    expect(useTimeView().span).toEqual({ fromUs: 900_000, untilUs: 1_100_000 })
  },
)

test.for([
  ['the playhead, if it is in flight there', 990_000, 990_000],
  ['the middle of its flight otherwise', undefined, 1_000_000],
] as const)('a message is dropped at %s', async ([, playheadUs, atUs]) => {
  const commands = await openAt(playheadUs)
  useSelection().selectMessage(accept)
  await inSetup(useMessageInterventions).apply({ kind: 'drop' })
  expect(commands()).toEqual([
    ['runs.branch', 'run-1', atUs, {}, {}],
    ['session.act', { kind: 'handle', message: 7, how: { kind: 'drop' } }],
  ])
})

test.for(['cut', 'down', 'delivered'] as const)(
  'Deliver goes back for a message that ended as %s only if it can arrive',
  async (fate) => {
    const commands = await openAt(undefined)
    useSelection().selectMessage({ ...accept, fate })
    await inSetup(useMessageInterventions).apply({ kind: 'deliver' })
    const isRefused = useNotices().notices.some(
      ({ text }) => text === t('message.whyUnreachable', { from: 'n1', to: 'n2' }),
    )
    expect([commands().length, isRefused]).toEqual(fate === 'delivered' ? [2, false] : [0, true])
  },
)

test.for([true, false])('a message in flight is delivered only to a node that is up (%s)', async (up) => {
  const app = installApp(fakeApp({ 'session.act': async () => undefined }))
  useSession().handleFrames(frame({ nodes: [nodeFrame('n2', { up })] }))
  useSelection().selectMessage({ ...accept, endUs: null, fate: null })
  await inSetup(useMessageInterventions).apply({ kind: 'deliver' })
  expect(app.calls.some(({ channel }) => channel === 'session.act')).toBe(up)
})

test('a message that was dropped as it left takes another move once the drop is undone', async () => {
  const commands = await openAt(accept.sentUs)
  useSelection().selectMessage({ ...accept, endUs: accept.sentUs, fate: 'hand' })
  const { canAct, apply } = inSetup(useMessageInterventions)
  expect(canAct.value).toBe(false)
  useWorkbench().seek(accept.sentUs, accept.seq)
  await flushPromises()
  await apply({ kind: 'hold' })
  expect(commands()[0]).toEqual(['runs.branch', 'run-1', accept.sentUs, {}, { seq: accept.seq }])
})

test('the run stays on the screen while its cluster is restored, takes no second move, and remains after a failure', async () => {
  const { promise, reject } = Promise.withResolvers()
  const commands = await openAt(1_000_000, promise)
  const faults = inSetup(useFaults)
  const first = faults.toggle('pause', 'n3')
  await faults.toggle('pause', 'n2')
  await flushPromises()
  useSession().handleFrames(frame({ state: { ...session, phase: 'failed' } }))
  reject(new Error('The disk is full.'))
  await first
  expect(commands()).toHaveLength(1)
  expect([useWorkbench().runId, useWorkbench().nowUs, faults.canInject.value]).toEqual([
    'run-1',
    1_000_000,
    true,
  ])
})

test.for(['resolve', 'reject'] as const)(
  'moves and Play wait for the move that continued the run to %s',
  async (end) => {
    const commands = await openAt(1_000_000)
    const step = Promise.withResolvers<void>()
    const control = inSetup(useRunControl)
    const first = inSetup(useContinue).move(() => step.promise)
    const later = [control.runOrPause()]
    await flushPromises()
    later.push(inSetup(useFaults).toggle('pause', 'n2'))
    await flushPromises()
    later.push(control.runOrPause())
    await flushPromises()
    expect(commands()).toHaveLength(1)
    step[end]()
    await Promise.allSettled([first, ...later])
    expect(commands().map(([channel]) => channel)).toEqual([
      'runs.branch',
      'session.resume',
      'session.inject',
      'session.resume',
    ])
  },
)

test('several nodes crash in one continuation, after which no move waits for another', async () => {
  const commands = await openAt(1_000_000)
  const faults = inSetup(useFaults)
  await faults.crashEach(['n1', 'n2'])
  void inSetup(useContinue).move(() => Promise.withResolvers().promise)
  await faults.toggle('pause', 'n3')
  expect(commands().map(([, first]) => first)).toMatchObject([
    'run-1',
    { target: 'n1' },
    { target: 'n2' },
    { target: 'n3' },
  ])
})

test('no move is made after the workload, or in the past of a lab', async () => {
  await openAt(undefined)
  const { canInject } = inSetup(useFaults)
  expect(canInject.value).toBe(false)
  useWorkbench().seek(1_000_000)
  expect(canInject.value).toBe(true)
  useNavigation().go({ view: 'lab', id: 'leader-dies' })
  expect(canInject.value).toBe(false)
})
