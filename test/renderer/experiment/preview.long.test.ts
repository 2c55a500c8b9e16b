import { flushPromises, type VueWrapper } from '@vue/test-utils'
import { afterEach, describe, expect, test, vi } from 'vitest'
import type { PreviewOutcome } from '../../../src/contract/preview.ts'
import { manifestOf } from '../../../src/contract/guard/code-guard.ts'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { createMeter } from '../../../src/core/measure/meter.ts'
import { resultOf } from '../../../src/core/narrative/run-summary.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'
import ExperimentTab from '../../../src/renderer/panels/experiment-tab/ExperimentTab.vue'
import { useDraft } from '../../../src/renderer/stores/experiment/draft.ts'
import { usePresets } from '../../../src/renderer/stores/library/presets.ts'
import { useNavigation } from '../../../src/renderer/stores/ui/navigation.ts'
import { fakeApp, type FakeApp } from '../fake-app.ts'
import { installApp, mounted } from '../mounted.ts'
import { experiment } from '../samples.ts'
import { enterIn, fieldIn, inputIn, useValue } from './settings.ts'

interface Request {
  readonly experiment: Experiment
  readonly trigger: string
  readonly resolve: (outcome: PreviewOutcome) => void
  readonly reject: (error: Error) => void
}

let page: VueWrapper
let app: FakeApp
let requests: Request[]
afterEach(() => {
  page.unmount()
  vi.useRealTimers()
})

const crash = { kind: 'crash', target: 'n5', atMs: 4_000, untilMs: 8_000 } as const
const raft = experiment({ name: 'mine', nodes: 5, durationSeconds: 12, faults: [crash] })

/** Mounts the tab, with a host whose previews the test answers. */
async function start(shown: Experiment, prepare = (): void => useDraft().load(shown)): Promise<void> {
  requests = []
  app = installApp(
    fakeApp({
      'preview.run': (asked, trigger) =>
        new Promise((resolve, reject) => void requests.push({ experiment: asked, trigger, resolve, reject })),
      'preview.blame': () => Promise.resolve(null),
      'preview.cancel': () => Promise.resolve(),
      'maelstrom.samples': () => Promise.resolve([]),
      'code.getDraft': () => Promise.resolve({ draft: null, problem: null }),
    }),
  )
  prepare()
  page = mounted(ExperimentTab)
  await flushPromises()
}

/** Answers a request with a preview whose first answer is that text. */
async function answer(lead: string, request = requests.at(-1)!): Promise<void> {
  const durationUs = request.experiment.durationSeconds * 1_000_000
  const run = { measures: createMeter({}).snapshot(), verdicts: [], events: [], moveRows: [], durationUs }
  const result = resultOf({ ...run, experiment: request.experiment, narratedEvents: [], endUs: durationUs })
  const data = { ...result.data, lead: verbatim(lead) }
  request.resolve({ kind: 'preview', id: 1, fingerprint: '', ...run, result: { ...result, data } })
  await flushPromises()
}

async function startPreviewed(shown = raft): Promise<void> {
  await start(shown)
  await answer('First')
}

const status = (): string | undefined => page.get('[data-testid=preview]').attributes('data-status')
const shownAnswer = (): string => page.get('[data-testid=answer-data] .answer-lead').text()
const statusLine = (): string => page.get('.foot').text()
const field = (label: string) => fieldIn(page, label)
const faults = () => useDraft().experiment.faults

const enter = (label: string, value: string): Promise<void> => enterIn(page, label, value)

async function click(name: string): Promise<void> {
  const button = page
    .findAll('button')
    .find((item) => (item.attributes('aria-label') ?? item.text()).replaceAll('\u00a0', ' ') === name)
  await button!.trigger('click')
  await flushPromises()
}

function expectLastGoodPreview(): void {
  expect(shownAnswer()).toBe('First')
  expect(page.findAll('.answers.stale, .veil.shown')).toHaveLength(2)
  expect(statusLine()).toContain('Last good preview')
}

describe('The preview', () => {
  test('stays, dimmed, until that of the newest edit arrives', async () => {
    await startPreviewed()
    await enter('Seed', '2')
    await enter('Seed', '3')
    expect(requests.map((request) => request.experiment.seed)).toEqual([raft.seed, 2, 3])
    await answer('Second', requests[1])
    expect([status(), shownAnswer()]).toEqual(['simulating', 'First'])
    expect(page.find('.answers.stale').exists()).toBe(true)
    await answer('Third')
    expect([status(), shownAnswer()]).toEqual(['current', 'Third'])
    expect(page.find('.answers.stale').exists()).toBe(false)
  })

  test('follows a number when the typing pauses, and leaves its text alone', async () => {
    await startPreviewed()
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const input = field('Duration').get('input')
    input.element.value = '9.'
    await input.trigger('input')
    expect(requests).toHaveLength(1)
    await vi.advanceTimersByTimeAsync(500)
    expect(requests[1]!.experiment.durationSeconds).toBe(9)
    expect(input.element.value).toBe('9.')
  })

  test('is not computed again for a new name, and is cancelled when the tab is left', async () => {
    await start(raft)
    await enter('Name', 'other')
    expect(requests).toHaveLength(1)
    page.unmount()
    expect(app.calls.at(-1)!.channel).toBe('preview.cancel')
    page = mounted(ExperimentTab)
  })

  test('reports a failure, and can be asked for again', async () => {
    await startPreviewed()
    await enter('Seed', '2')
    requests[1]!.reject(new Error('The thread died.'))
    await flushPromises()
    expectLastGoodPreview()
    expect(statusLine()).toContain('The thread died.')
    await click('Preview')
    await answer('Second')
    expect(status()).toBe('current')
  })

  test.each(['etcd', 'maelstrom'])(
    'is never asked for under %s, whose schedule is shown',
    async (protocol) => {
      await startPreviewed()
      await enter('System', protocol)
      expect(requests).toHaveLength(1)
      expect(page.find('[data-testid=answer-data]').exists()).toBe(false)
      expect(page.findAll('[data-row]').map((row) => row.attributes('data-row'))).toEqual(['faults', 'nodes'])
      expect(page.findAll('[data-bar]')).toHaveLength(1)
    },
  )

  test('runs code that is not the user’s only when asked', async () => {
    const manifest = manifestOf({
      name: 'theirs',
      workload: 'register',
      config: { retryMs: 50 },
      init: { function: 0 },
      onRequest: { function: 0 },
    })
    await start(codeExperiment({ file: 'theirs.ts', source: 'their source', manifest }))
    expect([status(), requests]).toEqual(['foreignCode', []])
    await click('Preview')
    await answer('First')
    await enter('retry', '80')
    expect(requests[1]!.experiment.config).toEqual({ retryMs: 80 })
    expect(requests.map(({ trigger }) => trigger)).toEqual(['requested', 'automatic'])
  })

  test('is never asked for in a lab, or for a run whose bug a lab hides', async () => {
    await start(raft, () => useNavigation().go({ view: 'lab', id: 'any' }))
    expect([status(), requests]).toEqual(['lab', []])
    page.unmount()
    await start({ ...raft, mutant: 'secret', secret: 'a-lab' })
    expect([status(), requests]).toEqual(['lab', []])
  })
})

describe('Bad input keeps the last good preview and the edit', () => {
  test.each([
    ['a half-typed number', 'Duration', '1e', 'Enter a number from 0.1'],
    ['an empty field', 'Seed', '', 'Enter a whole number'],
  ])('%s', async (_, label, text, reason) => {
    await startPreviewed()
    await enter(label, text)
    expectLastGoodPreview()
    expect(field(label).get('input').element.value).toBe(text)
    expect(field(label).get('[role=alert]').text()).toContain(reason)
    expect(requests).toHaveLength(1)
    await click('Revert')
    expect(page.find('.answers.stale').exists()).toBe(false)
  })

  test.each(['20', '3, many', ''])('“%s” nodes, which are not applied', async (text) => {
    await startPreviewed()
    await enter('Nodes', text)
    expect(inputIn(page, 'Nodes').element.value).toBe(text)
    expect(field('Nodes').get('[role=alert]').text()).toContain('Enter a whole number from 1 to 9')
    expect([status(), requests.length, useDraft().varied.grid]).toEqual(['current', 1, []])
  })

  test('settings that contradict each other', async () => {
    await startPreviewed()
    await enter('Check-quorum', 'false')
    await answer('First')
    await useValue(page, 'Leader lease')
    expectLastGoodPreview()
    expect(statusLine()).toContain('Lease reads require check-quorum')
    expect(useDraft().experiment.config).toEqual({ checkQuorum: false, read: 'lease' })
  })

  test('a fault that ends before it starts', async () => {
    await startPreviewed()
    await page.get('[data-bar]').trigger('click')
    await enter('Start', '9')
    expectLastGoodPreview()
    expect(field('End').find('[role=alert]').exists()).toBe(true)
    expect(faults()).toEqual([{ ...crash, atMs: 9_000 }])
  })

  test('a change of system that makes faults invalid', async () => {
    const transfer = { ...crash, kind: 'transfer-leadership', target: 'n1' } as const
    await startPreviewed({ ...raft, faults: [crash, transfer] })
    await enter('System', 'dynamo')
    expectLastGoodPreview()
    expect(faults()).toEqual([crash, transfer])
    expect(page.findAll('.bar.invalid').map((bar) => bar.attributes('data-bar'))).toEqual(['faults[1]'])
    await page.get('[data-testid=draft-problems] button').trigger('click')
    expect(field('Fault type').get('[role=alert]').text()).toContain('transfer-leadership')
    await click('Remove')
    expect(requests.at(-1)!.experiment).toMatchObject({ protocol: 'dynamo', faults: [crash] })
  })

  test('half an hour’s run, which is simulated only when asked for', async () => {
    await startPreviewed()
    await enter('Duration', '1800')
    requests[1]!.resolve({ kind: 'expensive' })
    await flushPromises()
    expectLastGoodPreview()
    await click('Preview')
    await click('Stop')
    expect(app.calls.at(-1)!.channel).toBe('preview.cancel')
    await click('Preview')
    expect(requests.at(-1)).toMatchObject({ trigger: 'requested', experiment: { durationSeconds: 1_800 } })
    await answer('Hour')
    expect([status(), shownAnswer()]).toEqual(['current', 'Hour'])
    page.unmount()
    page = mounted(ExperimentTab)
    requests.at(-1)!.resolve({ kind: 'expensive' })
    await flushPromises()
    expect([status(), shownAnswer()]).toEqual(['current', 'Hour'])
  })
})

describe('The chart', () => {
  const press = (key: string, shiftKey = false) =>
    page.get('[data-bar]').trigger('keydown', { key, shiftKey })

  test('moves, resizes and removes a fault by key, and each is undone', async () => {
    await startPreviewed()
    await press('ArrowRight')
    await press('ArrowLeft', true)
    expect(faults()).toEqual([{ ...crash, atMs: 4_100, untilMs: 8_000 }])
    await press('Delete')
    expect(faults()).toEqual([])
    for (let i = 0; i < 3; i++) await click('Undo')
    expect(faults()).toEqual([crash])
  })

  test('keeps a fault that starts after the end within reach', async () => {
    await startPreviewed()
    await enter('Duration', '3')
    expect(faults()).toEqual([crash])
    expect(page.get('[data-row=faults]').text()).toContain('not injected: the run ends at 3 s')
    expect(page.findAll('[data-bar]')).toHaveLength(1)
  })

  test('has one tab stop for 500 faults, and a lane for each of 20 nodes', async () => {
    const many = Array.from({ length: 500 }, (_, i) => ({ ...crash, atMs: 20 * i, untilMs: 20 * i + 10 }))
    const workload = { ...raft.workload, kind: 'members' } as const
    await start({ ...raft, protocol: 'membership', nodes: 20, workload, faults: many })
    expect(requests[0]!.experiment.faults).toHaveLength(500)
    expect(page.findAll('[data-bar]')).toHaveLength(500)
    expect(page.findAll('[data-bar][tabindex="0"]')).toHaveLength(1)
    expect(page.findAll('[data-lane]')).toHaveLength(20)
  })

  test('gives the conditions of single links one bar, which leads to each', async () => {
    const slow = (links: string) =>
      ({ kind: 'delay', links, meanMs: 20, jitterMs: 0, atMs: 0, untilMs: null }) as const
    await startPreviewed({ ...raft, faults: [slow('n1>n2'), slow('n2>n1')] })
    await click('2 slow links')
    await click('20 ms delay from n2 to n1')
    await enter('Mean', '80')
    expect(faults()).toEqual([slow('n1>n2'), { ...slow('n2>n1'), meanMs: 80 }])
  })

  test('shows the latency of all links under Network, and not as a fault', async () => {
    await startPreviewed()
    await enter('Link latency', '20')
    await enter('Jitter', '5')
    expect(faults()[0]).toMatchObject({ kind: 'delay', links: 'all', meanMs: 20, jitterMs: 5 })
    expect(page.findAll('[data-bar]').map((bar) => bar.attributes('data-bar'))).toEqual(['faults[1]'])
    expect(page.get('[data-testid=network-settings] summary').text()).toMatch(/^Network 20\sms$/)
  })
})

test('A preset is renamed while it differs from the original in more than its seed', async () => {
  const original = { ...raft, name: 'Leases', config: { read: 'lease' } }
  const title = { en: 'Leases', 'zh-CN': '租约' }
  await start(original, () => {
    usePresets().presets = [{ id: 'leases', title, story: title, expected: 'ok', experiment: original }]
    useDraft().load(original)
  })
  await enter('Seed', '9')
  expect(useDraft().experiment.name).toBe('Leases')
  await useValue(page, 'Through the log')
  expect(useDraft().experiment.name).toBe('Leases (changed)')
  expect(page.get('[data-testid=preset-description]').text()).toContain('this experiment differs')
  await useValue(page, 'Leader lease')
  expect(useDraft().experiment.name).toBe('Leases')
})

test('the duration "Until I stop" makes a sandbox, whose first 20 s are previewed', async () => {
  await start(raft)
  const untilStopped = () => page.find('[data-testid="all-settings"] input[type="checkbox"]')
  await untilStopped().setValue(true)
  await flushPromises()
  const workload = { ...raft.workload, finalReadRetries: 5 }
  expect(useDraft().experiment).toEqual({ ...raft, format: 3, workload, durationSeconds: 3_600 })
  expect(page.find('[data-field="durationSeconds"]').exists()).toBe(false)
  expect(requests.at(-1)!.experiment).toMatchObject({ durationSeconds: 20, faults: [crash] })
  await answer('Yes')
  expect(page.find('[data-testid="preview-source"]').text()).toContain('preview of the first 20 s')
  useDraft().setProtocol('paxos')
  expect(useDraft().experiment.workload).toMatchObject({ kind: 'decree', decrees: 'new' })
  useDraft().setProtocol('raft')
  expect(useDraft().experiment.workload).not.toHaveProperty('decrees')
  await untilStopped().setValue(false)
  expect(useDraft().experiment.durationSeconds).toBe(20)
})
