import { expect, test } from 'vitest'
import { csvText, renderCsv, withoutFormula } from '../../../src/core/report/csv.ts'
import type { HistoryOperation } from '../../../src/core/trace/history.ts'
import { csvRows } from '../grading/generated-submissions.ts'

const formulasIn = (csv: string): string[] =>
  csv.split(/[;\t\r\n]/).filter((cell) => /^[ "]*[=+\-@]/.test(cell))

test.each(['=1+1', 'They share a node;=1+1', 'a\t@b', 'a\r\n-1+1', 'a;"=1+1"', 'a; +1', '\t=1'])(
  'no part of %j is a formula, under any separator',
  (text) => {
    const csv = csvText([[withoutFormula(text)]])
    expect(formulasIn(csv)).toEqual([])
    expect(withoutFormula(text).replaceAll("'", '')).toBe(text)
  },
)

test('text without the start of a formula is unchanged', () => {
  expect(withoutFormula('a=1; b-2\nc')).toBe('a=1; b-2\nc')
})

test('a history keeps its values without a formula in them', () => {
  const operation = { operation: { f: 'write', value: 'a;=1+1' }, outcome: 'ok', value: ';@b', returnUs: 1 }
  const csv = [
    ...renderCsv([{ index: 0, client: 'c1', process: 0, callUs: 0, ...operation } as HistoryOperation]),
  ].join('')
  expect(formulasIn(csv)).toEqual([])
  const [row] = csvRows(csv)
  expect([JSON.parse(row!.arguments), JSON.parse(row!.result)]).toEqual([{ value: 'a;=1+1' }, ';@b'])
})
