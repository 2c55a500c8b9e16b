import { describe, expect, test } from 'vitest'
import type { SerializedOperation } from '../../../../src/contract/history.ts'
import type {
  HistoryModelInfo,
  HistoryProblem,
  OpenedHistory,
} from '../../../../src/tools/histories/contract/history.ts'
import { problemAt, verbatim } from '../../../../src/core/text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../../../src/core/model/verdict.ts'
import { useAnalysis } from '../../../../src/tools/histories/renderer/stores/analysis.ts'
import { useHistoryView } from '../../../../src/tools/histories/renderer/panels/history-view.ts'
import { fakeApp, type FakeApp } from '../../../renderer/fake-app.ts'
import { installApp } from '../../../renderer/mounted.ts'

const operations: SerializedOperation[] = Array.from({ length: 12 }, (_, index) => ({
  index,
  process: `p${index % 3}`,
  f: 'read',
  key: index % 2 === 0 ? 'x' : 'y',
  input: null,
  output: null,
  outputKnown: true,
  call: index * 100,
  return: index === 11 ? null : index * 100 + 50,
  outcome: index === 11 ? 'info' : 'ok',
}))

const opened: OpenedHistory = {
  kind: 'opened',
  name: 'mine.edn',
  format: 'edn',
  model: 'kv',
  fitting: ['kv'],
  operationCount: operations.length,
  keyCount: 2,
  processCount: 3,
  clock: 'us',
  order: 'realtime',
  timeFallsLine: null,
  isByTimes: false,
  bands: [],
  verdicts: null,
}
const parseError: HistoryProblem = {
  kind: 'refused',
  sentence: problemAt('mine.edn', verbatim('line 3, column 1: found nothing, expected more.')),
  line: 3,
  column: 1,
  excerpt: '{:type',
}
const sentence = { key: 'x', values: {} }
const illegal: Verdict = {
  check: 'linearizable',
  answer: 'illegal',
  sentence,
  witness: { ...noWitness, operations: [4, 7] },
}

function modelInfo(id: string): HistoryModelInfo {
  const text = { en: id, 'zh-CN': id }
  return { id, title: text, operations: text, checks: ['linearizable'], onRequest: [], begins: true }
}

function appWith(answer: OpenedHistory | HistoryProblem, modelsAgree = true): FakeApp {
  return installApp(
    fakeApp({
      'histories.upload': async () => 'u1',
      'histories.send': async () => undefined,
      'histories.open': async () => answer,
      'histories.operations': async (from, limit) => operations.slice(from, from + limit),
      'histories.models': async () => [modelInfo('register'), modelInfo('kv')],
      'histories.check': async ({ model }) =>
        model !== 'auto' || modelsAgree ? [illegal] : Promise.reject(new Error('Choose a model.')),
      'histories.cancel': async () => undefined,
    }),
  )
}

const file = new File(['x'.repeat(10)], 'mine.edn')

describe('A history on the Analysis screen', () => {
  test('is uploaded, opened, fetched and checked against its detected model', async () => {
    const { calls } = appWith(opened)
    const analysis = useAnalysis()
    await analysis.openFiles(file)
    expect(calls.map(({ channel }) => channel)).toEqual([
      'histories.upload',
      'histories.send',
      'histories.open',
      'histories.models',
      'histories.operations',
      'histories.check',
    ])
    expect(calls.at(-1)!.parameters).toEqual([
      { model: 'auto', checks: null, level: null, initial: null, budgetSeconds: 30 },
    ])
    expect(analysis.operations.at(-1)!.return).toBe(Infinity)
    expect([analysis.phase, analysis.verdicts]).toEqual(['done', [illegal]])
  })

  test('that several models fit gets the verdict on which they agree', async () => {
    appWith({ ...opened, model: null, fitting: ['kv', 'register'] })
    await useAnalysis().openFiles(file)
    expect(useAnalysis().verdicts).toEqual([illegal])
  })

  test('on which the fitting models disagree waits for the user to choose one', async () => {
    const { calls } = appWith({ ...opened, model: null, fitting: ['kv', 'register'] }, false)
    const analysis = useAnalysis()
    await analysis.openFiles(file)
    expect(analysis.verdicts).toBeNull()
    analysis.setOptions({ model: 'register' })
    await analysis.runChecks()
    expect(calls.at(-1)!.parameters).toMatchObject([{ model: 'register' }])
  })

  test('that fails to parse shows the error, which the next history clears', async () => {
    appWith(parseError)
    const analysis = useAnalysis()
    await analysis.openFiles(file)
    expect([analysis.problem, analysis.phase, analysis.opened]).toEqual([parseError, 'empty', null])
    appWith(opened)
    await useAnalysis().openStored({ kind: 'sample', id: 's' }, 'A sample', 'kv')
    expect(useAnalysis().problem).toBeNull()
  })

  test('that is cancelled while it is read never appears', async () => {
    appWith(opened)
    const analysis = useAnalysis()
    const opening = analysis.openFiles(file)
    await analysis.cancel()
    await opening
    expect([analysis.phase, analysis.opened]).toEqual(['empty', null])
  })
})

describe('The view of a history', () => {
  async function openView() {
    appWith(opened)
    const view = useHistoryView()
    await useAnalysis().openFiles(file)
    return view
  }

  test('zooms to the counterexample, puts its lanes on top, and steps through it cyclically', async () => {
    const view = await openView()
    expect(view.marks.counterexample).toEqual([4, 7])
    expect(view.lanes.lanes.map(({ process }) => process)).toEqual(['p1', 'p0', 'p2'])
    expect([view.window.from <= 400, view.window.to >= 750, view.isWhole]).toEqual([true, true, false])
    const focusOrder = [1, 1, 1, -1].map((by) => {
      view.stepCounterexample(by as 1 | -1)
      return view.focused
    })
    expect(focusOrder).toEqual([4, 7, 4, 7])
    view.fit()
    expect(view.isWhole).toBe(true)
  })

  test('filters by key, and clears the filter to show the counterexample', async () => {
    const view = await openView()
    view.key = 'y'
    expect(view.lanes.positionOf[0]).toBe(-1)
    view.showCounterexample()
    expect(view.key).toBeNull()
  })

  test('moves to an operation that is focused out of view', async () => {
    const view = await openView()
    view.focus(0)
    expect(view.window.from).toBeLessThanOrEqual(0)
    expect(view.window.to).toBeGreaterThanOrEqual(50)
  })
})
