import { flushPromises } from '@vue/test-utils'
import { describe, expect, test } from 'vitest'
import RunTitle from '../../src/renderer/app/RunTitle.vue'
import SettingsBar from '../../src/renderer/panels/experiment-tab/settings/SettingsBar.vue'
import FaultForm from '../../src/renderer/panels/faults/FaultForm.vue'
import { useDraft } from '../../src/renderer/stores/experiment/draft.ts'
import SummaryPanel from '../../src/renderer/panels/summary/SummaryPanel.vue'
import { useSession } from '../../src/renderer/stores/run/session/session.ts'
import { useSettings } from '../../src/renderer/stores/ui/settings.ts'
import RunsView from '../../src/renderer/screens/runs/RunsView.vue'
import { enterIn, fieldIn } from './experiment/settings.ts'
import { fakeApp } from './fake-app.ts'
import { mounted, installApp } from './mounted.ts'
import { frame, state, summary, verdict } from './samples.ts'
import { useStageView } from '../../src/renderer/stores/run/stage-views.ts'

const unsafe = { electionTimeoutMs: 60, heartbeatMs: 50 }

describe('The fault form', () => {
  test('offers admin commands only for protocols that support them', async () => {
    installApp()
    const page = mounted(FaultForm, { action: { kind: 'crash', target: 'n1' } })
    const kinds = (): string[] =>
      page
        .get('select')
        .findAll('option')
        .map((element) => element.text())
    await page.get('button.more').trigger('click')
    expect(kinds()).toContain('Add learner')
    expect(kinds()).not.toContain('Promote')
    useDraft().setProtocol('two-phase-commit')
    await flushPromises()
    expect(kinds()).not.toContain('Transfer leadership')
    expect(kinds()).toContain('Byzantine')
  })

  test('keeps the target under another kind, and describes a Byzantine behaviour', async () => {
    installApp()
    let action = { kind: 'crash', target: 'n1' }
    await mounted(FaultForm, { action, onChange: (next) => (action = next) })
      .get('select')
      .setValue('byzantine')
    expect(action).toEqual({ kind: 'byzantine', target: 'n1', behaviour: 'lie' })
    expect(mounted(FaultForm, { action }).text()).toContain(
      'It claims log entries, votes and replicated data',
    )
  })
})

describe('A run label', () => {
  test('marks unsafe settings in the title row, with the violated constraint as a tooltip', () => {
    installApp()
    useDraft().set({ config: unsafe, unsafe: true })
    const label = mounted(RunTitle).find('[data-label=unsafe]')
    expect(label.text()).toBe('unsafe settings')
    expect(label.attributes('title')).toContain('60')
  })

  test('marks a planned fault only if it is outside the fault model', () => {
    installApp()
    const when = { atMs: 0, untilMs: null }
    useDraft().addFault({ kind: 'crash', target: 'n1', ...when })
    expect(mounted(RunTitle).find('[data-label]').exists()).toBe(false)
    useDraft().addFault({ kind: 'byzantine', target: 'n1', behaviour: 'mute', ...when })
    expect(mounted(RunTitle).find('[data-label=beyond]').text()).toBe('outside the fault model')
  })

  test('appears translated in the run list', async () => {
    const text = { en: 'the rule', 'zh-CN': '规则' }
    const lost = { data: 'lost', dataText: { en: 'No', 'zh-CN': '不安全' } }
    const run = summary({ labels: [{ kind: 'unsafe', text }], answer: 'illegal', promised: false, ...lost })
    installApp(fakeApp({ 'runs.list': () => Promise.resolve([run]), 'runs.unreadable': async () => [] }))
    useSettings().settings = { language: 'zh-CN', theme: 'dark', layout: {} }
    const page = mounted(RunsView, {}, 'zh-CN')
    await flushPromises()
    expect(page.find('[data-label=unsafe]').text()).toBe('不安全的设置')
    expect(page.find('[data-label=unsafe]').attributes('title')).toBe('规则')
    expect(page.find('.answer.lost').text()).toBe('不安全')
  })
})

describe('A violated check that the configuration does not guarantee', () => {
  test('is marked as allowed in the verdict chip and the summary', () => {
    installApp()
    const violation = { ...verdict('linearizable', 'illegal'), promised: false } as const
    useSession().handleFrames(frame({ state: state({ phase: 'done' }), verdicts: [violation] }))
    const chip = mounted(RunTitle).find('[data-testid=verdict]')
    expect(chip.attributes('data-answer')).toBe('unpromised')
    expect(chip.text()).toBe('Linearizability violated (allowed)')
    useStageView().show('summary')
    const page = mounted(SummaryPanel)
    expect(page.find('h3.answer').text()).toContain('(allowed by this configuration)')
  })

  test('ranks below a violated guarantee', () => {
    installApp()
    const violation = { ...verdict('linearizable', 'illegal'), promised: false } as const
    useSession().handleFrames(
      frame({ state: state({ phase: 'done' }), verdicts: [violation, verdict('R1', 'illegal')] }),
    )
    const chip = mounted(RunTitle).find('[data-testid=verdict]')
    expect(chip.attributes('data-answer')).toBe('illegal')
  })
})

describe('The editor', () => {
  test('accepts fewer nodes than the protocol needs once unsafe settings are allowed', async () => {
    installApp()
    useDraft().setProtocol('two-phase-commit')
    const page = mounted(SettingsBar)
    await enterIn(page, 'Nodes', '2')
    expect(fieldIn(page, 'Nodes').text()).toContain('Enter a whole number from 3')
    await enterIn(page, 'Allow unsafe settings', 'on')
    expect(page.text()).toContain('The run is labelled as unsafe')
    await enterIn(page, 'Nodes', '2')
    expect(useDraft().experiment.nodes).toBe(2)
  })
})
