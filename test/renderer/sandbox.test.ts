import { flushPromises } from '@vue/test-utils'
import { describe, expect, test } from 'vitest'
import { defineComponent } from 'vue'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { useDraft } from '../../src/renderer/stores/experiment/draft.ts'
import { useEditor } from '../../src/renderer/stores/run/editor.ts'
import { useWitness } from '../../src/renderer/stores/run/result/use-witness.ts'
import { useNotices } from '../../src/renderer/stores/ui/notices.ts'
import { useNodeActions } from '../../src/renderer/panels/faults/use-node-actions.ts'
import { useOperations } from '../../src/renderer/stores/run/operations.ts'
import { recentMessages, withRecentNotes } from '../../src/renderer/stores/run/session/retention.ts'
import { useSelection } from '../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../src/renderer/stores/run/session/session.ts'
import { useTimeView } from '../../src/renderer/stores/run/time-view.ts'
import { useRunNotices } from '../../src/renderer/app/use-run-notices.ts'
import EditorLock from '../../src/renderer/panels/experiment/EditorLock.vue'
import { useSandbox } from '../../src/renderer/stores/actions/use-sandbox.ts'
import { fakeApp } from './fake-app.ts'
import { inSetup, mounted, installApp } from './mounted.ts'
import { experiment, frame, nodeFrame, state, trace, verdict } from './samples.ts'

const second = 1_000_000
const sandbox = experiment({ durationSeconds: 3_600 })

async function runTo(seconds: number, running: Experiment = sandbox): Promise<void> {
  useSession().handleFrames(frame({ state: state({ experiment: running, nowUs: seconds * second }) }))
  await flushPromises()
}

test('starting another run waits until the sandbox has been saved', async () => {
  const app = installApp(
    fakeApp({
      'session.finish': () => Promise.resolve(),
      'session.start': (requested) => Promise.resolve(state({ runId: 'run-2', experiment: requested })),
    }),
  )
  const commands = () => app.calls.map(({ channel }) => channel).filter((name) => name.startsWith('session.'))
  await runTo(5)
  const started = useSession().start(experiment())
  await flushPromises()
  expect(commands()).toEqual(['session.finish'])
  useSession().handleFrames(frame({ state: state({ phase: 'done' }) }))
  await started
  expect(commands()).toEqual(['session.finish', 'session.start'])
})

test.each([
  ['checking', 'finished'],
  ['done', 'finished'],
  ['running', 'refused'],
])('a Finish that the host refuses while the run is %s counts as %s', async (phase, outcome) => {
  installApp(
    fakeApp({
      'session.finish': () => Promise.reject(new Error('refused')),
      'session.get': () => Promise.resolve(frame({ state: state({ phase }) })),
    }),
  )
  await runTo(5)
  const finished = useSession().finish()
  expect(await finished.then(() => 'finished').catch(({ message }) => message)).toBe(outcome)
})

describe('Starts that overlap', () => {
  /** A host that holds each start and discard until `answer` is called. A run's id is its experiment's name. */
  function slowHost() {
    const sent: string[] = []
    const held: (() => void)[] = []
    const hold = <T>(request: string, value: T): Promise<T> => {
      sent.push(request)
      return new Promise((resolve) => held.push(() => resolve(value)))
    }
    installApp(
      fakeApp({
        'session.finish': () => Promise.resolve(),
        'session.discard': () => hold('discard', undefined),
        'session.start': ({ name }) => hold(name, state({ runId: name, phase: 'starting' })),
      }),
    )
    const editor = inSetup(useEditor)
    async function start(name: string): Promise<void> {
      void editor.start({ ...sandbox, name }, false)
      await flushPromises()
    }
    async function answer(): Promise<void> {
      held.shift()!()
      await flushPromises()
    }
    return { sent, editor, start, answer, session: useSession() }
  }
  const startingFrame = (runId: string) => frame({ state: state({ runId, phase: 'starting' }) })

  test('start only the latest, if they wait for a run to be saved', async () => {
    const { sent, start, answer, session } = slowHost()
    await runTo(5)
    await start('a')
    await start('b')
    session.handleFrames(frame({ state: state({ phase: 'done' }) }))
    await flushPromises()
    expect([sent, session.isChanging]).toEqual([['b'], true])
    await answer()
    expect([session.state?.runId, session.isChanging]).toEqual(['b', false])
  })

  test('reach the host one at a time, and no run is shown while the host stops it', async () => {
    const { sent, start, answer, session } = slowHost()
    await start('a')
    await start('b')
    expect(sent).toEqual(['a'])
    await answer()
    expect([sent, session.state]).toEqual([['a', 'discard'], null])
    await start('c')
    expect(sent).toEqual(['a', 'discard'])
    await answer()
    await answer()
    expect([sent, session.state?.runId]).toEqual([['a', 'discard', 'c'], 'c'])
  })

  test('leave no run to a late answer or frame, once it is replaced or discarded', async () => {
    const { start, answer, session } = slowHost()
    session.handleFrames(frame({ state: state({ phase: 'done' }) }))
    await start('a')
    await answer()
    session.handleFrames(frame())
    expect(session.state?.runId).toBe('a')
    await start('b')
    await answer()
    session.handleFrames(startingFrame('b'))
    void session.discard()
    await answer()
    session.handleFrames(startingFrame('a'), startingFrame('b'))
    expect(session.state).toBeNull()
  })
})

test.each(['Finish and edit', 'Finish'])(
  'after %s, a sandbox of another protocol has that name, no end and none of the faults made by hand',
  async (button) => {
    installApp(
      fakeApp({
        'session.start': (requested) => Promise.resolve(state({ experiment: requested })),
        'session.finish': () => Promise.resolve(),
      }),
    )
    await inSetup(useSandbox).start('two-phase-commit')
    const started = useSession().state!.experiment
    const crash = { kind: 'crash', target: 'leader', atMs: 400, untilMs: null } as const
    const broken = { ...started, faults: [...started.faults, crash] }
    await runTo(1, broken)
    if (button !== 'Finish') await mounted(EditorLock).get('button').trigger('click')
    const ended = state({ phase: 'done', experiment: { ...broken, durationSeconds: 1 } })
    useSession().handleFrames(frame({ state: ended }))
    await flushPromises()
    const draft = useDraft()
    // The draft goes on for 3 s after its last fault, in whole seconds.
    const lengthened = { ...ended.experiment, durationSeconds: 4 }
    expect(draft.experiment).toEqual(button === 'Finish' ? lengthened : started)
    draft.setProtocol('raft')
    expect(draft.experiment).toMatchObject({
      name: 'Raft sandbox',
      durationSeconds: 3_600,
      faults: started.faults,
    })
  },
)

test('a run that reaches the time limit shows a notice, and a run that is stopped earlier does not', async () => {
  installApp()
  mounted(defineComponent({ setup: () => (useRunNotices(), () => null) }))
  await runTo(5)
  useSession().handleFrames(
    frame({ state: state({ phase: 'done', experiment: experiment({ durationSeconds: 5 }) }) }),
  )
  await flushPromises()
  expect(useNotices().notices).toEqual([])
  useSession().handleFrames(frame({ state: state({ runId: 'run-2', phase: 'done', experiment: sandbox }) }))
  await flushPromises()
  expect(useNotices().notices.map(({ text }) => text)).toEqual([
    'The run reached the limit of 60 minutes. It was stopped and saved in Results.',
  ])
})

describe('The time axis of a long run', () => {
  test('grows to 20 s, and then slides with the data', async () => {
    installApp()
    const view = useTimeView()
    for (const [seconds, shown] of [
      [3, 6],
      [6, 12],
      [11, 20],
    ] as const) {
      await runTo(seconds)
      expect(view.span).toEqual({ fromUs: 0, untilUs: shown * second })
    }
    for (let seconds = 12; seconds <= 100; seconds++) {
      await runTo(seconds)
      expect(view.lengthUs).toBe(20 * second)
      expect(view.isShown(seconds * second, seconds * second)).toBe(true)
    }
    expect(view.fractionOf(100 * second)).toBeCloseTo(0.9, 1)
  })

  test('stays where the user has moved it', async () => {
    installApp()
    await runTo(100)
    const view = useTimeView()
    view.move(-1)
    const { span } = view
    await runTo(101)
    expect(view.span).toEqual(span)
  })
})

describe('During a long sandbox run the renderer keeps', () => {
  /** One read per second for ten minutes; each returns its own index in the history. */
  function readForTenMinutes(): void {
    const events = trace(
      ...Array.from({ length: 600 }, (_, i) => {
        const request = { client: 'c1', process: 0, op: i + 1 }
        return [
          { kind: 'invoked', ...request, operation: { f: 'read', key: 'x' }, atMs: i * 1000 },
          { kind: 'completed', ...request, outcome: 'ok', value: i, atMs: i * 1000 + 10 },
        ] as const
      }).flat(),
    )
    for (let i = 0; i < events.length; i += 20) {
      const batch = events.slice(i, i + 20)
      useSession().handleFrames(
        frame({ state: state({ experiment: sandbox, nowUs: batch.at(-1)!.timeUs }), events: batch }),
      )
    }
  }

  test('the operations of the last minute, and reads older ones from the recording', async () => {
    const old = trace({
      kind: 'invoked',
      client: 'c1',
      process: 0,
      op: 1,
      operation: { f: 'read', key: 'x' },
    })
    installApp(
      fakeApp({
        'runs.window': () => Promise.resolve({ before: { nodes: [], faults: [] }, events: old, of: 1 }),
      }),
    )
    readForTenMinutes()
    const operations = useOperations()
    expect(operations.events).toHaveLength(2 * 60)
    useSelection().pinnedUs = 5 * second
    await flushPromises()
    expect(operations.events).toEqual(old)
  })

  test('counterexample indexes valid, or shows no operations if some were evicted', () => {
    installApp()
    readForTenMinutes()
    const opsOf = (operations: readonly number[]): readonly unknown[] =>
      useWitness(() => ({
        ...verdict('linearizable', 'illegal'),
        witness: { operations, events: [] },
      })).value.operations.map(({ value }) => value)
    expect(opsOf([590, 595])).toEqual([590, 595])
    expect(opsOf([5, 595])).toEqual([])
  })

  test('the messages of the last minute, and older ones that are still in flight', () => {
    const sent = (seconds: number, outcome: 'delivered' | null) =>
      ({
        id: seconds,
        seq: seconds,
        from: 'n1',
        to: 'n2',
        type: 'Accept',
        fields: {},
        sentUs: seconds * second,
        endUs: null,
        fate: outcome,
      }) as const
    const received = [sent(1, null), sent(2, 'delivered'), sent(41, 'delivered'), sent(100, 'delivered')]
    expect(recentMessages(received).map(({ id }) => id)).toEqual([1, 41, 100])
  })

  test('the latest thousand notes, and every crash', () => {
    const notes = Array.from(
      { length: 1_200 },
      () => ({ kind: 'noted', node: 'n1', note: { kind: 'voted' } }) as const,
    )
    const events = trace({ kind: 'crashed', node: 'n1' }, ...notes)
    expect(withRecentNotes(events)).toEqual([events[0], ...events.slice(-1_000)])
  })
})

describe('The actions of a node', () => {
  test('inject a fault, and a disabled action shows the reason', async () => {
    const app = installApp(fakeApp({ 'session.inject': () => Promise.resolve('f1') }))
    await runTo(1)
    const actions = useNodeActions(() => 'n2')
    actions.value.main[0]!.run()
    await flushPromises()
    expect(app.calls.at(-1)!.parameters).toEqual([{ kind: 'crash', target: 'n2', atMs: 0, untilMs: null }])
    useSession().handleFrames(frame({ nodes: [nodeFrame('n2', { up: false, view: null })] }))
    await flushPromises()
    const [crash, pause] = actions.value.main
    expect(crash!.label).toBe('Restart')
    expect(pause!.disabledReason).toBe('n2 has crashed.')
  })

  test('restart a node that has stopped by itself, with one click', async () => {
    const app = installApp(
      fakeApp({ 'session.inject': () => Promise.resolve('f1'), 'session.heal': () => Promise.resolve() }),
    )
    const nodes = [nodeFrame('n2', { up: false, view: null })]
    useSession().handleFrames(frame({ nodes }))
    useNodeActions(() => 'n2').value.main[0]!.run()
    await flushPromises()
    const fault = { kind: 'crash', target: 'n2', atMs: 0, untilMs: null } as const
    const activeFaults = [{ id: 'f1', fault, targets: ['n2'], sides: [] }]
    useSession().handleFrames(frame({ nodes, state: state({ activeFaults }) }))
    await flushPromises()
    expect(app.calls.at(-1)).toMatchObject({ channel: 'session.heal', parameters: ['f1'] })
  })

  test('say what to do after the run has ended', () => {
    installApp()
    useSession().handleFrames(frame({ state: state({ phase: 'done' }) }))
    expect(useNodeActions(() => 'n2').value.main.map(({ disabledReason }) => disabledReason)).toEqual(
      Array(3).fill(expect.stringContaining('The run has ended. Click Continue, or an earlier moment')),
    )
  })
})
