import { flushPromises } from '@vue/test-utils'
import { describe, expect, test, vi } from 'vitest'
import { defineComponent } from 'vue'
import { TrafficCounter } from '../../../../src/core/measure/maelstrom-traffic.ts'
import { maelstromWorkloads } from '../../../../src/core/model/external/maelstrom-settings.ts'
import { blankDraft } from '../../../../src/renderer/stores/experiment/draft-edits.ts'
import { purposeOf } from '../../../../src/core/model/display/purpose.ts'
import { verbatim } from '../../../../src/core/text/catalogue-text.ts'
import ExperimentTab from '../../../../src/renderer/panels/experiment-tab/ExperimentTab.vue'
import { useDraft } from '../../../../src/renderer/stores/experiment/draft.ts'
import { useMaelstromProgram } from '../../../../src/tools/systems/renderer/stores/maelstrom-program.ts'
import { useEditor } from '../../../../src/renderer/stores/run/editor.ts'
import { useDebugCommands } from '../../../../src/renderer/app/commands/use-debug-commands.ts'
import { useExperimentCommands } from '../../../../src/renderer/app/commands/use-run-commands.ts'
import { useNotices } from '../../../../src/renderer/stores/ui/notices.ts'
import { useSettings } from '../../../../src/renderer/stores/ui/settings.ts'
import NodeInspector from '../../../../src/renderer/panels/inspector/NodeInspector.vue'
import { useSelection } from '../../../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../../../src/renderer/stores/run/session/session.ts'
import SummaryPanel from '../../../../src/renderer/panels/summary/SummaryPanel.vue'
import { useRunControl } from '../../../../src/renderer/stores/actions/use-run-control.ts'
import { useValue } from '../../../renderer/experiment/settings.ts'
import { fakeApp, type FakeApp } from '../../../renderer/fake-app.ts'
import { mounted, installApp } from '../../../renderer/mounted.ts'
import { aboutApp, experiment, frame, state, trace } from '../../../renderer/samples.ts'

const crash = { kind: 'crash', target: 'n0', atMs: 3_000, untilMs: 6_000 }
const stored = experiment({
  protocol: 'maelstrom',
  driver: 'external',
  nodes: 3,
  config: { workload: 'echo' },
  launched: './from-a-file --flag',
})

function inComponent<T>(use: () => T): T {
  let result: T
  mounted(
    defineComponent(() => {
      result = use()
      return () => null
    }),
  )
  return result!
}

function editorApp(): FakeApp {
  return installApp(
    fakeApp({
      'maelstrom.samples': async () => [
        { workload: 'echo', language: 'Python', program: { bin: 'python3', args: ['/samples/echo.py'] } },
      ],
      'maelstrom.experiment': async () => ({ ...stored, faults: [crash] }),
      'session.launch': async () => state({ experiment: stored }),
    }),
  )
}

async function editorOf(system) {
  const form = mounted(ExperimentTab)
  await useValue(form, { maelstrom: 'Maelstrom program', system: 'Your system', etcd: 'etcd' }[system])
  await vi.dynamicImportSettled()
  return form
}

const requestsTo = (app: FakeApp, channel: string): unknown[] =>
  app.calls.filter((call) => call.channel === channel).map(({ parameters }) => parameters)

describe('The System field', () => {
  test('shows the command of a Maelstrom program, and Run passes each line as one argument', async () => {
    const app = editorApp()
    const form = await editorOf('maelstrom')
    await form.get('#program-bin').setValue('/my programs/node')
    await form.get('#program-arguments').setValue('two words\n\n$HOME')
    expect(form.get('[data-testid=command]').text()).toBe("'/my programs/node' 'two words' '$HOME'")
    await inComponent(useRunControl).run()
    expect(requestsTo(app, 'session.launch')).toMatchObject([
      [
        { protocol: 'maelstrom', driver: 'external', nodeNames: ['n0'] },
        { bin: '/my programs/node', args: ['two words', '$HOME'] },
      ],
    ])
    expect(JSON.stringify(useDraft().userDraft)).not.toContain('my programs')
  })

  test('takes the program and the workload from a sample', async () => {
    editorApp()
    const form = await editorOf('maelstrom')
    await form.get('.external select').setValue('echo (Python)')
    await form.get('.external input[type=checkbox]').setValue(true)
    expect(form.get('[data-testid=command]').text()).toBe('python3 /samples/echo.py --bug')
    expect(useDraft().experiment).toMatchObject({ config: { workload: 'echo' }, workload: { kind: 'echo' } })
  })

  test('leaves a valid draft after every change of system and of Maelstrom workload', () => {
    editorApp()
    const draft = useDraft()
    for (const system of ['etcd', 'maelstrom', 'etcd', 'system', 'paxos', 'maelstrom', 'raft']) {
      draft.setProtocol(system)
      expect(useEditor().problems, system).toEqual([])
      for (const workload of system === 'maelstrom' ? maelstromWorkloads : []) {
        draft.setConfig('workload', workload)
        expect(useEditor().problems, workload).toEqual([])
      }
    }
    expect(draft.experiment.workload).toEqual(blankDraft().experiment.workload)
  })

  test('keeps one Maelstrom client per node when the cluster grows', () => {
    editorApp()
    useDraft().setProtocol('maelstrom')
    useDraft().set({ nodes: 25 })
    expect(useDraft().experiment.workload.clients).toBe(25)
  })

  test('adds repeated faults to the schedule, and refuses a partition of one node', async () => {
    const app = editorApp()
    const form = await editorOf('maelstrom')
    const add = form.findAll('button').find((button) => button.text() === 'Add to the schedule')
    await form.get('input[value=one-way]').setValue(true)
    await add.trigger('click')
    await flushPromises()
    expect(requestsTo(app, 'maelstrom.experiment')).toMatchObject([[{ nemesis: ['one-way'] }]])
    expect(useDraft().experiment.faults).toEqual([crash])
    useDraft().set({ nodes: 1 })
    await flushPromises()
    expect(form.text()).toContain('“One-way partition” needs at least 2 nodes.')
    expect(add.attributes('disabled')).toBeDefined()
  })

  test.each(['', 'my-program'])(
    'shows the stored command of a linked experiment and starts nothing, with the program “%s”',
    async (bin) => {
      const app = editorApp()
      useMaelstromProgram().form.bin = bin
      await inComponent(useRunControl).run(stored)
      const form = mounted(ExperimentTab)
      await vi.dynamicImportSettled()
      expect(form.get('[data-testid=launched]').text()).toContain('./from-a-file --flag')
      expect(useMaelstromProgram().program).toEqual({ bin, args: [] })
      expect(app.calls.filter(({ channel }) => channel.startsWith('session.'))).toEqual([])
    },
  )

  test('shows a linked experiment on a real system, and starts no adapter', async () => {
    const app = editorApp()
    await inComponent(useRunControl).run({ ...stored, protocol: 'system', config: {} })
    expect(useDraft().experiment.protocol).toBe('system')
    expect(app.calls.filter(({ channel }) => /^(session|system)\./.test(channel))).toEqual([])
  })

  test('disables real processes in the web edition, and says why', async () => {
    installApp()
    useSettings().about = { ...aboutApp, shell: 'page' }
    const command = inComponent(useExperimentCommands).value.find(({ id }) => id === 'maelstrom')
    expect(command?.disabledReason).toContain('cannot start processes')
    const disabled = mounted(ExperimentTab).findAll('[data-values=protocol] button:disabled')
    expect(disabled.map((option) => option.text()).sort()).toEqual([
      'Maelstrom program',
      'Your system',
      'etcd',
    ])
    await inComponent(useRunControl).run(stored)
    expect(useNotices().notices[0]?.text).toContain('cannot start processes')
  })
})

describe('A run of a Maelstrom program', () => {
  const noted = (atMs: number, note: { kind: string } & Record<string, unknown>) =>
    ({ atMs, kind: 'noted', node: 'n3', note }) as const

  test('shows standard error up to the playhead as plain text, and the name that the program uses for the node', async () => {
    const events = trace(
      noted(1, { kind: 'stderr', line: '<b>ready</b>' }),
      noted(9, { kind: 'stderr', line: 'later' }),
    )
    installApp(fakeApp({ 'runs.window': async () => ({ before: { nodes: [], faults: [] }, events, of: 2 }) }))
    useSession().handleFrames(frame({ state: state({ experiment: stored, nowUs: 9_000 }) }))
    useSelection().inspect('n3')
    const inspector = mounted(NodeInspector)
    await flushPromises()
    const lines = (): string[] => inspector.findAll('.line').map((line) => line.text())
    expect(lines()).toEqual(['<b>ready</b>', 'later'])
    useSelection().pinnedUs = 5_000
    await flushPromises()
    expect(lines()).toEqual(['<b>ready</b>'])
    expect(inspector.findAll('[role=tab]').map((tab) => tab.text())).toEqual(['Standard error', 'Messages'])
    expect(inspector.text()).toContain('The program calls n3 “n0”.')
  })

  test('lists a stale seq-kv read among its events, but not standard error', () => {
    installApp()
    const events = trace(
      noted(1, { kind: 'staleRead', key: '"x"', value: '1', latest: '2' }),
      noted(2, { kind: 'stderr', line: 'ready' }),
    )
    useSession().handleFrames(frame({ state: state({ experiment: stored }), events }))
    expect(useSession().feedEvents).toEqual([events[0]])
  })

  test('says why it was aborted', () => {
    installApp()
    const events = trace(noted(0, { kind: 'aborted', reason: verbatim(`n0 exited with code ${3}`) }))
    useSession().handleFrames(frame({ state: state({ experiment: stored, phase: 'done' }), events }))
    expect(mounted(SummaryPanel).get('[role=alert]').text()).toBe('n0 exited with code 3')
  })

  test('gives the reason for each command that needs a replay', () => {
    installApp()
    useSession().handleFrames(frame({ state: state({ experiment: stored, phase: 'done' }) }))
    const disabled = inComponent(useDebugCommands).value.filter(({ disabledReason }) =>
      disabledReason?.includes('real processes'),
    )
    expect(disabled.map(({ id }) => id)).toEqual([
      'shrink',
      'explore',
      'pointOfNoReturn',
      'withoutBug',
      'rerun',
    ])
  })

  test('classifies `_ok` and error messages as replies', () => {
    const types = ['read', 'read_ok', 'error']
    expect(types.map((type) => purposeOf({}, type).isAnswer)).toEqual([false, true, true])
  })

  test('lists each service that was used once', () => {
    const counter = new TrafficCounter('g-counter')
    const sent = ['n2', 'seq-kv', 'c1', 'lin-kv', 'seq-kv'].map(
      (to, id) => ({ kind: 'sent', id, from: 'n1', to, message: { type: 'read' } }) as const,
    )
    for (const event of trace(...sent)) counter.observe(event)
    expect(counter.traffic.services).toEqual(['seq-kv', 'lin-kv'])
  })
})
