import { flushPromises, type VueWrapper } from '@vue/test-utils'
import { afterEach, expect, test, vi } from 'vitest'
import type { CodeDraft } from '../../src/contract/code.ts'
import { manifestOf } from '../../src/contract/guard/code-guard.ts'
import type { ProtocolCode } from '../../src/core/code/manifest.ts'
import { codeExperiment } from '../../src/core/experiment/code-experiment.ts'
import { problemAt, verbatim } from '../../src/core/text/catalogue-text.ts'
import CodeEditor from '../../src/renderer/panels/code/CodeEditor.vue'
import CodePanel from '../../src/renderer/panels/code/CodePanel.vue'
import { useUserCode } from '../../src/renderer/stores/run/user-code.ts'
import { useCodeFiles } from '../../src/renderer/stores/actions/use-code-files.ts'
import { withCode } from '../../src/renderer/stores/actions/with-code.ts'
import { useDraft } from '../../src/renderer/stores/experiment/draft.ts'
import { useNavigation } from '../../src/renderer/stores/ui/navigation.ts'
import { useSettings } from '../../src/renderer/stores/ui/settings.ts'
import { useNotices } from '../../src/renderer/stores/ui/notices.ts'
import { fakeApp } from './fake-app.ts'
import { inSetup, mounted, installApp } from './mounted.ts'
import { useFollowLink } from '../../src/renderer/app/navigation/use-follow-link.ts'

const views: VueWrapper[] = []
afterEach(() => views.splice(0).forEach((view) => view.unmount()))

function codeOf(source: string, members: object = {}): ProtocolCode {
  const handlers = { init: { function: true }, onRequest: { function: true } }
  const definition = { name: 'mine', workload: 'register', mutants: { forgets: '' }, ...handlers, ...members }
  return { file: 'mine.ts', source, manifest: manifestOf(definition) }
}

const stored: CodeDraft = { file: 'mine.ts', source: 'one\ntwo', loaded: null, watched: null, earlier: [] }

async function mountLoaded(...parameters: Parameters<typeof mounted>): Promise<VueWrapper> {
  const view = mounted(...parameters)
  views.push(view)
  await flushPromises()
  await vi.dynamicImportSettled()
  await flushPromises()
  return view
}

async function mountPanel(handlers: Parameters<typeof fakeApp>[0] = {}, draft = stored) {
  const app = installApp(
    fakeApp({
      'settings.set': async (change) => ({ language: 'en', theme: 'dark', layout: {}, ...change }),
      'code.getDraft': async () => ({ draft, problem: null }),
      'code.setDraft': async (written) => written,
      'code.stop': async () => undefined,
      'code.read': async ({ source }) => ({ kind: 'code', code: codeOf(source) }),
      ...handlers,
    }),
  )
  useNavigation().go({ view: 'workbench' })
  const view = await mountLoaded(CodePanel)
  const click = async (label: string): Promise<void> => {
    await view
      .findAll('button')
      .find((button) => button.text() === label)!
      .trigger('click')
    await flushPromises()
  }
  const requestsTo = (name: string) =>
    app.calls.filter(({ channel }) => channel === name).map(({ parameters }) => parameters)
  return { app, view, click, requestsTo }
}

test('the editor saves on Ctrl+S and passes only Ctrl+K on to the app', async () => {
  installApp()
  const onSave = vi.fn<() => void>()
  const view = await mountLoaded(CodeEditor, { modelValue: 'one', label: 'Code', onSave })
  const receivedKeys: string[] = []
  const listener = ({ key }: KeyboardEvent): void => void receivedKeys.push(key)
  window.addEventListener('keydown', listener)
  for (const press of [{ key: 'c' }, { key: '?' }, ...['z', 's', 'k'].map((key) => ({ key, ctrlKey: true }))])
    await view.get('[role=textbox]').trigger('keydown', press)
  window.removeEventListener('keydown', listener)
  expect(receivedKeys).toEqual(['k'])
  expect(onSave).toHaveBeenCalledOnce()
})

test('Esc and then Tab leaves the editor, also while completions are being fetched', async () => {
  installApp()
  const view = await mountLoaded(CodeEditor, { modelValue: 'one', label: 'Code' })
  const textbox = view.get('[role=textbox]')
  const isHandled = (key: string, keyCode: number, ctrlKey = false): boolean =>
    !textbox.element.dispatchEvent(new KeyboardEvent('keydown', { key, keyCode, ctrlKey, cancelable: true }))
  expect([isHandled(' ', 32, true), isHandled('Escape', 27), isHandled('Tab', 9)]).toEqual([
    true,
    true,
    false,
  ])
})

test('without its language service the editor says so, keeps the text and still saves', async () => {
  installApp()
  const onSave = vi.fn<() => void>()
  // happy-dom has no workers.
  const view = await mountLoaded(CodeEditor, { modelValue: 'one', label: 'Code', onSave })
  expect(view.get('[role=alert]').text()).toContain('Completion and type checks are unavailable')
  expect(view.get('[role=textbox]').text()).toBe('one')
  await view.get('[role=textbox]').trigger('keydown', { key: 's', ctrlKey: true })
  expect(onSave).toHaveBeenCalledOnce()
})

test('each file of a bundle has its own line numbers, in the gutter and in the link to an error', async () => {
  const source = 'one\ntwo\n//# file "log.ts" of "mine.ts"\nthree\nfour'
  const refused = { kind: 'refused', sentence: problemAt('log.ts:2', 'bad'), line: 5 } as const
  const { view, click } = await mountPanel({ 'code.read': async () => refused }, { ...stored, source })
  // The first element only reserves the gutter's width.
  const numbers = view.findAll('.cm-lineNumbers .cm-gutterElement').slice(1)
  expect(numbers.map((number) => number.text())).toEqual(['1', '2', '', '1', '2'])
  await click('Save and test')
  expect(view.get('[data-testid=code-outcome] button').text()).toBe('Go to line 2 of log.ts')
})

test('a source that does not load is kept, with its line marked and its message as text', async () => {
  const sentence = problemAt('mine.ts:2', '<b>bad</b>')
  const { view, click, requestsTo } = await mountPanel({
    'code.read': async () => ({ kind: 'refused', sentence, line: 2 }),
  })
  await click('Save and test')
  expect(view.get('[data-testid=code-outcome]').text()).toContain('mine.ts:2: <b>bad</b>')
  expect(view.get('.cm-failedLine').text()).toBe('two')
  expect(useUserCode().draft).toEqual(stored)
  expect(requestsTo('code.test')).toEqual([])
})

test('a test shows its progress and can be cancelled, and undecided seeds do not count as passed', async () => {
  let end = (): void => undefined
  const first = { seed: 7, check: 'steps', sentence: verbatim('Too long.'), line: null }
  const { app, view, click, requestsTo } = await mountPanel({
    'code.test': (_code, { mutant }) =>
      mutant === undefined
        ? new Promise((resolve) => (end = () => resolve(null)))
        : Promise.resolve({ verdict: 'unknown', seeds: 100, unknown: 2, first, run: null }),
    'code.stop': async () => end(),
  })
  await click('Save and test')
  app.emit('code', { kind: 'testing', done: 40, of: 100 })
  await flushPromises()
  expect(view.text()).toContain('Tested 40 of 100 seeds')
  await click('Cancel')
  expect(view.text()).toContain('Cancelled before the end.')
  await view.get('select[aria-label="Injected bug to test"]').setValue('forgets')
  await flushPromises()
  expect(requestsTo('code.test').at(-1)).toEqual([
    codeOf(stored.source),
    { seeds: 40, config: {}, mutant: 'forgets' },
  ])
  expect(view.text()).toContain('2 of 100 seeds are undecided. Seed 7:')
})

test('a link with code shows it without executing it, and editing a copy preserves the previous draft', async () => {
  const experiment = codeExperiment(codeOf('theirs'))
  const { app, view, click, requestsTo } = await mountPanel({ 'experiments.parse': async () => experiment })
  await inSetup(useFollowLink)('#x=abc&at=1')
  await flushPromises()
  await vi.dynamicImportSettled()
  expect(useDraft().experiment).toEqual(experiment)
  expect(view.get('[aria-label="Source code of this experiment"]').text()).toBe('theirs')
  expect(useNotices().notices.at(-1)?.actions[0]?.label).toBe('Run it')
  await click('Edit a copy of the code')
  expect(requestsTo('code.setDraft').map((parameters) => parameters.slice(0, 1))).toEqual([
    [{ ...stored, source: 'theirs', earlier: [{ file: 'mine.ts', source: stored.source }] }],
  ])
  const executing = ['code.read', 'code.test', 'session.start', 'runs.simulate']
  expect(app.calls.filter(({ channel }) => executing.includes(channel))).toEqual([])
})

test('each save of the watched file is tested', async () => {
  const file = { path: '/protocols/mine.ts', file: 'mine.ts', source: stored.source }
  const { app, view, requestsTo } = await mountPanel(
    {
      'code.watch': async () => file,
      'code.test': async () => ({ verdict: 'ok', seeds: 100, unknown: 0, first: null, run: null }),
    },
    { ...stored, watched: file.path },
  )
  app.emit('codeFile', { ...file, source: 'three' })
  await flushPromises()
  expect(requestsTo('code.read')).toEqual([[{ file: 'mine.ts', source: 'three' }]])
  expect(view.get('[role=textbox]').text()).toBe('three')
  expect(view.text()).toContain('All 100 seeds passed.')
})

test("the desktop app's dialog chooses the file to watch, and a path may be typed in quotes", async () => {
  const path = '/my protocols/mine.ts'
  const { view, click, requestsTo } = await mountPanel({
    'code.chooseFile': async () => path,
    'code.watch': async () => ({ path, problem: { key: 'literal:unreadable', values: {} } }),
  })
  useSettings().$patch({ about: { shell: 'window' } })
  await click('File')
  const items = [...document.querySelectorAll<HTMLElement>('[role=menuitem]')]
  items.find((item) => item.textContent.includes('Watch a file…'))!.click()
  await vi.waitFor(() => view.get('form'))
  await click('Choose…')
  await view.get('form input').setValue(`"${path}"`)
  await view.get('form').trigger('submit')
  expect(requestsTo('code.watch')).toEqual([[path], [path]])
})

test('a new version of the code keeps the experiment settings that still apply', () => {
  const faults = [{ kind: 'crash', target: 'n1', atMs: 1_000, untilMs: null }] as const
  const before = { ...codeExperiment(codeOf('one')), nodes: 5, mutant: 'forgets', faults }
  expect(withCode(before, codeOf('two'))).toMatchObject({
    code: { source: 'two' },
    nodes: 5,
    mutant: 'forgets',
    faults,
  })
  const changed = codeOf('three', { workload: 'counter', mutants: {} })
  expect(withCode(before, changed)).toMatchObject({ workload: { kind: 'counter' }, mutant: null, faults })
  expect(withCode(before, codeOf('four', { name: 'other' })).faults).toEqual([])
})

test('a result is marked as outdated while the code differs from the tested code', async () => {
  const { view, click } = await mountPanel({
    'code.test': async () => ({ verdict: 'ok', seeds: 100, unknown: 0, first: null, run: null }),
  })
  await click('Save and test')
  const headings = []
  for (const source of ['edited', stored.source]) {
    useUserCode().change({ source })
    await flushPromises()
    headings.push(view.get('[data-testid=code-outcome] .answer').text())
  }
  expect(headings).toEqual(['Outdated: the code has changed since this test.', 'All 100 seeds passed.'])
})

test('opening the editor makes saved code the system, and Undo restores the previous experiment', async () => {
  const { view } = await mountPanel({}, { ...stored, loaded: stored.source })
  useDraft().setProtocol('two-phase-commit')
  await inSetup(useCodeFiles).openEditor()
  expect(useDraft().experiment.protocol).toBe('custom-mine')
  expect(view.text()).not.toContain('The experiment uses')
  const { text, actions } = useNotices().notices.at(-1)!
  expect(text).toContain('The experiment now runs mine.ts.')
  actions[0]!.run()
  await flushPromises()
  expect(useDraft().experiment.protocol).toBe('two-phase-commit')
})

test('beside code that was never saved, the editor names the system that Run starts', async () => {
  const { view, requestsTo } = await mountPanel()
  useDraft().setProtocol('paxos')
  await inSetup(useCodeFiles).openEditor()
  expect(requestsTo('code.read')).toEqual([])
  expect(view.text()).toContain('The experiment uses Paxos.')
})

test('code that the user has run needs no consent after another file has replaced it in the editor', () => {
  installApp(fakeApp({ 'code.setDraft': (written) => Promise.resolve(written) }))
  const userCode = useUserCode()
  const runs = (source: string): void => useDraft().set({ code: codeOf(source) })
  userCode.set({ ...stored, source: 'mine', loaded: 'mine' })
  userCode.set({ ...stored, source: 'an example' })
  runs('mine')
  expect(userCode.needsConsent).toBe(false)
  runs('theirs')
  expect(userCode.needsConsent).toBe(true)
})
