import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import type { HistoryProblem } from '../../../../src/tools/histories/contract/history.ts'
import { verbatim } from '../../../../src/core/text/catalogue-text.ts'
import { useAnalysis } from '../../../../src/tools/histories/renderer/stores/analysis.ts'
import HistoryReadError from '../../../../src/tools/histories/renderer/screens/HistoryReadError.vue'
import { fakeApp } from '../../../renderer/fake-app.ts'
import { mounted, installApp } from '../../../renderer/mounted.ts'

const problem: HistoryProblem = {
  kind: 'refused',
  sentence: verbatim('There is no column for process.'),
  line: 1,
  column: null,
  excerpt: null,
  reading: {
    format: 'csv',
    encoding: 'utf-8',
    dialect: { delimiter: ';', decimalMark: ',', headerLine: 1 },
    layout: 'operations',
    columns: [
      { name: 'wer', field: null, unit: null, source: null },
      { name: 'start_ms', field: 'call', unit: 'ms', source: 'synonym' },
    ],
    ignored: ['wer'],
    missing: ['process'],
    notes: [],
    rows: [{ line: 2, cells: ['<b>a</b>', '0,5'] }],
  },
}

async function refusedFile() {
  const { calls } = installApp(
    fakeApp({
      'histories.upload': async () => 'u1',
      'histories.send': async () => undefined,
      'histories.open': async () => problem,
    }),
  )
  await useAnalysis().openFiles(new File([], 'mine.csv'))
  const lastChoices = () => calls.findLast(({ channel }) => channel === 'histories.open')!.parameters[2]
  return { view: mounted(HistoryReadError, { problem }), lastChoices }
}

test('a refused file is previewed as text, with the field of each column', async () => {
  const { view } = await refusedFile()
  expect(view.findAll('td').map((cell) => cell.text())).toEqual(['<b>a</b>', '0,5'])
  expect(view.findAll<HTMLSelectElement>('th select').map(({ element }) => element.value)).toEqual([
    'ignore',
    'call_ms',
  ])
})

test('a column mapping applies to this file and not to the next', async () => {
  const { view, lastChoices } = await refusedFile()
  await view.get('th select').setValue('process')
  await view.get('.actions button').trigger('click')
  await flushPromises()
  expect(structuredClone(lastChoices())).toMatchObject({ map: { wer: 'process' }, lenient: false })
  await useAnalysis().openFiles(new File([], 'other.csv'))
  expect(lastChoices()).toEqual({})
})
