import { config, flushPromises, type VueWrapper } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import type { LabProgress } from '../../../src/contract/lab.ts'
import { noEvidence } from '../../../src/core/lab/checks/evidence.ts'
import type { Lab, LabStep } from '../../../src/core/lab/lab.ts'
import LabExplanation from '../../../src/renderer/screens/course/steps/LabExplanation.vue'
import LabView from '../../../src/renderer/screens/course/LabView.vue'
import { noteOpenStep, startingStep } from '../../../src/renderer/screens/course/stages/open-step.ts'
import { useLabs } from '../../../src/renderer/stores/library/labs.ts'
import { useNavigation } from '../../../src/renderer/stores/ui/navigation.ts'
import { useSettings } from '../../../src/renderer/stores/ui/settings.ts'
import { useRunControl } from '../../../src/renderer/stores/actions/use-run-control.ts'
import { fakeApp, type FakeApp } from '../fake-app.ts'
import { mounted, installApp } from '../mounted.ts'
import { experiment, state } from '../samples.ts'

config.global.stubs = {
  ...config.global.stubs,
  LabBench: { render: () => null },
  LabProgramStage: { render: () => 'The skeleton.' },
}

const inBothLanguages = (text: string) => ({ en: text, 'zh-CN': text })
const prediction: LabStep = {
  kind: 'prediction',
  id: 'guess',
  question: inBothLanguages('Does it fail over?'),
  options: ['yes', 'no'].map((id) => ({ id, text: inBothLanguages(id), why: null })),
  correct: 'yes',
}
const crash: LabStep = {
  kind: 'experiment',
  id: 'crash',
  text: inBothLanguages('Watch it fail over.'),
  experiment: experiment({ name: 'the lab', seed: 27 }),
  checks: [],
  hint: inBothLanguages(''),
  free: [],
  against: null,
  facts: {},
  secret: false,
  perStudent: false,
  subject: { isAboutData: true, isAboutService: true, figures: [], baseline: null },
}
const programming: LabStep = {
  kind: 'programming',
  id: 'code',
  text: inBothLanguages('Make it fail over.'),
  hint: inBothLanguages(''),
  skeleton: { file: 'a.ts', source: '' },
  seeds: [1, 1],
  requirements: {
    workload: 'register',
    consistency: 'strong',
    nodes: [3],
    faults: [],
    tolerates: 'none',
    recoveryMs: 1000,
    deduplicates: false,
  },
}

/** Opens a lab that consists of a prediction and the given step. */
async function openLab(step: LabStep, isLoadedFirst = false): Promise<{ page: VueWrapper; host: FakeApp }> {
  const texts = {
    title: inBothLanguages('Lab'),
    belief: inBothLanguages(''),
    summary: inBothLanguages(''),
    keep: inBothLanguages(''),
  }
  const metadata = { id: 'lab', ...texts, minutes: 1, languages: ['en'], needs: [] } as const
  const lab: Lab = { ...metadata, format: 2, steps: [prediction, step], reading: [], hash: '0' }
  const progress: LabProgress = { passed: [], answers: {}, runs: {} }
  const host = installApp(
    fakeApp({
      'labs.open': async () => lab,
      'labs.list': async () => [{ ...metadata, isShipped: true, stepCount: 2, progress }],
      'labs.answer': async (_, id, last) => ({
        passed: [id],
        answers: { [id]: { first: last, last } },
        runs: {},
      }),
      'labs.goals': async () => ({ runId: null, passed: null, goals: [], evidence: noEvidence }),
      'labs.openStep': async () => undefined,
      'settings.set': async () => useSettings().settings,
      'session.start': async () => state(),
    }),
  )
  useNavigation().go({ view: 'lab', id: 'lab' })
  if (isLoadedFirst) await useLabs().reopen()
  const page = mounted(LabView, { id: 'lab' })
  await flushPromises()
  return { page, host }
}

async function click(page: VueWrapper, selector: string): Promise<void> {
  await page.find(selector).trigger('click')
  await flushPromises()
}

async function clickRun(): Promise<void> {
  mounted({
    setup() {
      void useRunControl().run()
      return () => null
    },
  })
  await flushPromises()
}

const requests = ({ calls }: FakeApp, name: string): unknown[] =>
  calls.filter(({ channel }) => channel === name).map(({ parameters }) => parameters)

test.each([crash, programming])(
  'a step of kind $kind is hidden until the prediction is answered',
  async (step) => {
    const { page, host } = await openLab(step)
    await click(page, `[data-step=${step.kind}]`)
    expect(page.text()).toContain('This step could give away the answer to step 1.')
    expect(page.text()).not.toMatch(/it fail over|skeleton\./)
    expect(requests(host, 'labs.openStep')).toEqual([])

    await click(page, '[data-testid=go-to-prediction]')
    await click(page, '[data-option=no]')
    await click(page, `[data-step=${step.kind}]`)
    expect(page.find('[data-step=prediction]').text(), 'its number, and no tick').toBe('1')
    expect(page.text()).toContain('it fail over.')
    expect(page.text().includes('The skeleton.')).toBe(step === programming)
    expect(requests(host, 'labs.openStep')).toMatchObject([['lab', step.id]])
  },
)

test('an explanation whose figures a failed run lacks leads back to that run, and shows its text on request', async () => {
  await openLab(crash)
  const text = inBothLanguages('– % of the keys moved.')
  const step: LabStep = { kind: 'explanation', id: 'why', about: 'crash', text, lackingRuns: ['crash'] }
  const labs = useLabs()
  const lab = { ...labs.opened!, steps: [crash, step, prediction] }
  labs.summaries = [{ ...labs.summaries[0]!, progress: { passed: [], answers: {}, runs: { crash: 'run' } } }]
  const onGo = vi.fn()
  const page = mounted(LabExplanation, { lab, step, onGo })
  expect(page.text()).toContain('quotes figures from step 1')
  expect(page.text()).not.toContain('keys moved')
  await click(page, 'button')
  expect(onGo).toHaveBeenCalledWith(0)
  await click(page, 'button.quiet')
  expect(page.text()).toMatch(/A dash stands for a figure.*– % of the keys moved/)
})

test('the experiment on the stage runs only once the prediction is answered, and with the seed of its step', async () => {
  const { page, host } = await openLab(crash)
  await clickRun()
  expect(requests(host, 'session.start')).toEqual([])
  await click(page, '[data-option=no]')
  await clickRun()
  expect(requests(host, 'session.start')).toMatchObject([[{ name: 'the lab', seed: 27 }]])
})

test('a lab that has loaded before its screen stages its experiment', async () => {
  const { page, host } = await openLab(crash, true)
  await click(page, '[data-option=no]')
  await clickRun()
  expect(requests(host, 'session.start')).toMatchObject([[{ name: 'the lab', seed: 27 }]])
})

test('a lab resumes at the first play before its next task, and after a reload at the step that was open', () => {
  const plays = ['first', 'second'].map((id) => ({ kind: 'play', id, play: 'raft-election' }))
  const lab = { id: 'resumed', steps: [prediction, ...plays, crash] } as Lab
  const after = (passed: string[]): number => startingStep(lab, { passed, answers: {}, runs: {} })
  expect([[], ['guess'], ['guess', 'crash']].map(after)).toEqual([0, 1, 3])
  noteOpenStep(lab.id, 'second')
  expect(after(['guess'])).toBe(2)
  noteOpenStep(lab.id, null)
})
