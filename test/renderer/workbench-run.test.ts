import { objectPick } from '@vueuse/core'
import { flushPromises } from '@vue/test-utils'
import { describe, expect, test, vi } from 'vitest'
import { useRunNotices } from '../../src/renderer/app/use-run-notices.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { measure } from '../../src/core/measure/measures.ts'
import { workloadDefaults } from '../../src/core/workload/workload.ts'
import { useRunCommands } from '../../src/renderer/app/commands/use-run-commands.ts'
import MainButton from '../../src/renderer/panels/stage/MainButton.vue'
import NoRun from '../../src/renderer/panels/cluster/NoRun.vue'
import AllSettings from '../../src/renderer/panels/experiment-tab/settings/AllSettings.vue'
import { usePreviewOnDemand } from '../../src/renderer/screens/workbench/use-preview-on-demand.ts'
import { useFaults } from '../../src/renderer/stores/actions/use-faults.ts'
import { useRunControl } from '../../src/renderer/stores/actions/use-run-control.ts'
import { useEditor } from '../../src/renderer/stores/run/editor.ts'
import { localize } from '../../src/renderer/kit/text/text.ts'
import { useSaveExperiment } from '../../src/renderer/stores/actions/use-save-experiment.ts'
import { useWhatIf } from '../../src/renderer/stores/actions/use-what-if.ts'
import { useDraft } from '../../src/renderer/stores/experiment/draft.ts'
import { useRuns } from '../../src/renderer/stores/library/runs.ts'
import { useReplay } from '../../src/renderer/stores/run/replay.ts'
import { useSession } from '../../src/renderer/stores/run/session/session.ts'
import { useStageView } from '../../src/renderer/stores/run/stage-views.ts'
import { useWorkbench } from '../../src/renderer/stores/run/workbench.ts'
import { useNavigation } from '../../src/renderer/stores/ui/navigation.ts'
import { useNotices } from '../../src/renderer/stores/ui/notices.ts'
import { fakeApp } from './fake-app.ts'
import { inSetup, installApp, mounted } from './mounted.ts'
import { experiment, frame, state, summary } from './samples.ts'

/** A workbench whose host holds each simulation until `complete` is called. */
function openWorkbench(loaded = Promise.resolve()) {
  const experiments = new Map<string, Experiment>()
  const simulations: { resolve: () => void; reject: (error: Error) => void }[] = []
  const app = installApp(
    fakeApp({
      'runs.preview': (requested) =>
        new Promise((resolve, reject) => {
          const id = `simulation-${simulations.length + 1}`
          experiments.set(id, requested)
          simulations.push({ resolve: () => resolve(id), reject })
        }),
      'runs.open': async (id) => ({
        summary: summary({ id, durationUs: 5_000_000 }),
        experiment: experiments.get(id) ?? experiment(),
        fingerprint: '',
        appVersion: '',
        verdicts: [],
        measures: measure([]),
        notes: '',
        moveRows: [],
      }),
      'runs.window': () => loaded.then(() => ({ before: { nodes: [], faults: [] }, events: [], of: 0 })),
      'runs.branch': async () => ({ ...summary(), session: state({ runId: 'branch' }) }),
      'runs.snapshot': vi.fn().mockResolvedValue({ atUs: 5_000_000 }),
      'runs.save': async () => undefined,
      'runs.delete': async () => undefined,
      'runs.cancel': async () => simulations.at(-1)!.reject(new Error('The run was stopped.')),
      'session.start': async (started) => state({ runId: 'live', experiment: started }),
      'session.finish': async () => undefined,
      // Stopping the threads takes a while.
      'session.discard': () => new Promise(() => undefined),
    }),
  )
  useNavigation().go({ view: 'workbench' })
  const control = inSetup(() => (usePreviewOnDemand(), useRunControl()))
  return {
    control,
    sent: (name: string) =>
      app.calls.filter(({ channel }) => channel === name).map(({ parameters }) => parameters[0]),
    async complete(index = -1) {
      await flushPromises()
      simulations.at(index)!.resolve()
      await flushPromises()
    },
  }
}

describe('A tab without a run', () => {
  test('plays the simulation of the draft, which is saved only when it is continued, and Experiment records nothing', async () => {
    const { sent, complete } = openWorkbench()
    useDraft().set({ nodes: 3 })
    await flushPromises()
    expect(sent('runs.preview')).toEqual([])
    useStageView().show('cluster')
    await complete()
    expect(sent('runs.preview')).toMatchObject([{ nodes: 3, driver: 'simulated', name: 'My experiment' }])
    expect(objectPick(useReplay(), ['isPreview', 'isPlaying', 'timeUs'])).toEqual({
      isPreview: true,
      isPlaying: true,
      timeUs: 0,
    })
    expect([useDraft().experiment.name, sent('runs.save')]).toEqual(['', []])

    await inSetup(useFaults).inject({ kind: 'crash', target: 'n1' })
    expect(sent('runs.save')).toEqual(['simulation-1'])
    expect(useWorkbench().runId).toBe('branch')
  })

  test('stays empty after Cancel, without an error, until the user tries again', async () => {
    const { sent, complete } = openWorkbench()
    const page = mounted(NoRun)
    useStageView().show('summary')
    await flushPromises()
    await useRuns().cancel()
    await flushPromises()
    expect(page.text()).toContain('The simulation was cancelled.')
    expect([sent('runs.preview').length, useNotices().notices]).toEqual([1, []])
    await page.get('button').trigger('click')
    await complete()
    expect(objectPick(useReplay(), ['isPreview', 'isPlaying', 'timeUs'])).toEqual({
      isPreview: true,
      isPlaying: false,
      timeUs: 5_000_000,
    })
  })

  test.each([
    [{ nodes: 0 }, 'Correct the marked settings'],
    [{ protocol: 'etcd', driver: 'external' }, 'Real processes cannot be simulated'],
    [{ durationSeconds: 1_800 }, 'more than 120 s'],
    [{ durationSeconds: 3_600 }, 'until you stop it'],
    [{ secret: 'a-lab' }, 'give away the answer'],
  ] as const)('does not simulate %j, and says why', async (change, reason) => {
    const { sent } = openWorkbench()
    useDraft().load(experiment(change))
    useStageView().show('timeline')
    await flushPromises()
    expect(mounted(NoRun).text()).toContain(reason)
    expect(sent('runs.preview')).toEqual([])
  })
})

test('Of two presets that are chosen in turn, the later is played and saved, whichever is computed first', async () => {
  const { control, sent, complete } = openWorkbench()
  for (const name of ['first', 'second']) {
    void control.simulate(experiment({ name }))
    await flushPromises()
  }
  await complete(1)
  await complete(0)
  expect([useDraft().experiment.name, useDraft().userDraft.experiment.name]).toEqual(['second', ''])
  expect(sent('runs.save')).toEqual(['simulation-2'])
})

test('The main button runs a simulated draft live and finishes it, and the saved run leaves when it is deleted', async () => {
  const { sent } = openWorkbench()
  useDraft().set({ driver: 'simulated' })
  const button = mounted(MainButton).get('button')
  expect(button.text()).toBe('Run live')
  await button.trigger('click')
  await flushPromises()
  expect(sent('session.start')).toMatchObject([{ driver: 'live' }])
  expect([useStageView().view, button.text(), sent('runs.preview')]).toEqual(['cluster', 'Finish', []])

  await button.trigger('click')
  expect(sent('session.finish')).toHaveLength(1)
  useSession().handleFrames(frame({ state: state({ runId: 'live', phase: 'done' }) }))
  await flushPromises()
  expect(objectPick(useWorkbench(), ['isSaved', 'runId'])).toEqual({ isSaved: true, runId: 'live' })
  expect([useSession().state, button.text()]).toEqual([null, 'Run live'])

  await useRuns().remove('live')
  expect(useWorkbench().hasRun).toBe(false)
})

const read = { f: 'read', key: 'x' } as const
test.each([
  [{ deeds: [{ kind: 'ask', client: 'c1', node: 'n2', operation: read, atMs: 0 }] }, 'direct a request'],
  [
    { protocol: 'membership', nodes: 21, workload: { ...workloadDefaults, kind: 'members' } },
    'too many for a live run',
  ],
] as const)('The main button simulates what cannot run live, and says why (%#)', async (change, reason) => {
  const { sent, complete } = openWorkbench()
  useDraft().load(experiment({ driver: 'simulated', ...change }))
  const button = mounted(MainButton).get('button')
  const command = inSetup(useRunCommands).value.find(({ id }) => id === 'runLive')!
  expect(button.text()).toBe('Play simulation')
  for (const hint of [button.attributes('title'), command.disabledReason]) expect(hint).toContain(reason)
  await button.trigger('click')
  await complete(0)
  expect([sent('session.start'), useReplay().isPlaying, useNotices().notices]).toEqual([[], true, []])
})

test('Run live with an invalid fault opens Experiment, and does not ask the host', async () => {
  const { control, sent } = openWorkbench()
  useDraft().set({ faults: [{ kind: 'crash', target: 'n1', atMs: 2_000, untilMs: 1_000 }] })
  useStageView().show('summary')
  await control.runLive()
  expect([useStageView().view, sent('session.start')]).toEqual(['experiment', []])
  expect(useNotices().notices[0]!.text).toMatch(/^Correct the invalid values first: Crash/)
})

test('An experiment with an invalid fault is not saved, since its file would not open', () => {
  openWorkbench()
  useDraft().set({ faults: [{ kind: 'crash', target: 'n1', atMs: 12_000, untilMs: 5_000 }] })
  useStageView().show('experiment')
  const download = vi.spyOn(URL, 'createObjectURL')
  inSetup(useSaveExperiment)()
  expect(useNotices().notices[0]!.text).toMatch(/^Correct the invalid values first: Crash/)
  expect(download).not.toHaveBeenCalled()
  expect(useEditor().problems.map(({ message }) => localize(message))).toEqual([
    'the end (5 s) must be after the start (12 s)',
  ])
})

test('A fault by key while the nodes are starting gets the reason, not an error', async () => {
  const { sent } = openWorkbench()
  useSession().handleFrames(frame({ state: state({ phase: 'starting' }) }))
  await inSetup(useFaults).toggle('crash', 'n1')
  expect(useNotices().notices).toMatchObject([{ tone: 'plain', text: 'The nodes are still starting.' }])
  expect(sent('session.inject')).toEqual([])
})

test('A run takes no more commands once it is asked to finish, also if an earlier frame arrives late', async () => {
  const { control, sent } = openWorkbench()
  const paused = frame({ state: state({ phase: 'paused' }) })
  useSession().handleFrames(paused)
  void control.finish()
  expect([useWorkbench().phase, control.canStep.value]).toEqual(['finishing', false])
  useSession().handleFrames(paused)
  await inSetup(useFaults).toggle('crash', 'n1')
  expect([useWorkbench().phase, sent('session.inject')]).toEqual(['finishing', []])
})

describe('A run in progress that makes way for another', () => {
  const report = (change) => useSession().handleFrames(frame({ state: state({ runId: 'first', ...change }) }))

  test('is saved first, with a notice, if it is live', async () => {
    const { control, sent } = openWorkbench()
    inSetup(useRunNotices)
    report({ phase: 'running', experiment: experiment({ driver: 'live' }) })
    await useReplay().open('saved')
    const started = control.runLive()
    await flushPromises()
    expect([sent('session.finish').length, sent('session.start')]).toEqual([1, []])
    report({ phase: 'done' })
    await started
    await flushPromises()
    expect(objectPick(useWorkbench(), ['isInProgress', 'runId'])).toEqual({
      isInProgress: true,
      runId: 'live',
    })
    expect(useNotices().notices).toMatchObject([{ text: 'The run was finished and saved in Results.' }])
  })

  test('takes no more commands while it is being discarded', async () => {
    const { control, sent } = openWorkbench()
    report({ phase: 'running', experiment: experiment({ driver: 'simulated' }) })
    void control.simulate(experiment())
    await inSetup(useFaults).inject({ kind: 'crash', target: 'n1' })
    expect([sent('session.discard').length, sent('session.inject')]).toEqual([1, []])
  })

  test('is finished only once its nodes have started', async () => {
    const { sent } = openWorkbench()
    report({ phase: 'starting' })
    void useSession().finishAndWait()
    await flushPromises()
    expect(sent('session.finish')).toEqual([])
    report({ phase: 'running' })
    await flushPromises()
    expect(sent('session.finish')).toHaveLength(1)
  })
})

test('A re-run that is asked for as the run ends branches the saved run', async () => {
  const loading = Promise.withResolvers<void>()
  const { sent } = openWorkbench(loading.promise)
  const rerun = inSetup(useWhatIf)
  useSession().handleFrames(frame({ state: state({ runId: 'first', phase: 'done' }) }))
  await flushPromises()
  void rerun(0, {})
  await flushPromises()
  loading.resolve()
  await flushPromises()
  expect([sent('runs.branch'), useNotices().notices]).toEqual([['first'], []])
})

test('A run that a program starts replaces the one that has just finished', async () => {
  openWorkbench()
  useSession().handleFrames(frame({ state: state({ runId: 'first', phase: 'done' }) }))
  await flushPromises()
  expect(objectPick(useWorkbench(), ['isSaved', 'runId'])).toEqual({ isSaved: true, runId: 'first' })
  useSession().handleFrames(frame({ state: state({ runId: 'second', phase: 'running' }) }))
  await flushPromises()
  expect(objectPick(useWorkbench(), ['isInProgress', 'runId'])).toEqual({
    isInProgress: true,
    runId: 'second',
  })
})

test('Experiment saves what it shows, also a setting that the live run has left out', async () => {
  const { control } = openWorkbench()
  const createAddress = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:file')
  // The page is shared with other tests, and would follow the download's link.
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue()
  useDraft().set({ liveness: true, driver: 'simulated' })
  await control.runLive()
  useStageView().show('experiment')
  inSetup(useSaveExperiment)()
  const [file] = createAddress.mock.lastCall as [Blob]
  vi.restoreAllMocks()
  expect(JSON.parse(await file.text())).toMatchObject({ liveness: true })
})

test('Recording and Require recovery are shown only while the experiment sets them', async () => {
  openWorkbench()
  const page = mounted(AllSettings, { comparable: [] })
  expect(page.text()).not.toMatch(/Recording|Require recovery/)
  useDraft().set({ liveness: true, recording: 'light' })
  await flushPromises()
  expect(page.text()).toMatch(/Recording.*Require recovery/)
})
