import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { fileTimesOfReport, timeTable } from '../../build/bootstrap/test-times.mjs'

const folder = mkdtempSync(join(tmpdir(), 'faultline-times-'))
afterAll(() => rmSync(folder, { recursive: true }))

function report(content) {
  const path = join(folder, 'report.json')
  writeFileSync(path, JSON.stringify(content))
  return path
}

test('a vitest report gives the time of each file under its path in the repository', () => {
  const testResults = [{ name: resolve('test/unit/a.test.ts'), startTime: 1_000, endTime: 3_500 }]
  expect(fileTimesOfReport('vitest', report({ testResults }))).toEqual([
    { name: 'test/unit/a.test.ts', ms: 2_500 },
  ])
})

test('a Playwright report adds up the projects and nested suites of a file', () => {
  const spec = (...durations) => ({ tests: durations.map((duration) => ({ results: [{ duration }] })) })
  const suites = [{ file: 'a.spec.ts', specs: [spec(100, 200)], suites: [{ specs: [spec(400)] }] }]
  expect(fileTimesOfReport('playwright', report({ suites }))).toEqual([
    { name: 'test/e2e/a.spec.ts', ms: 700 },
  ])
})

test('the table lists every stage and the ten slowest files, slowest first', () => {
  const files = Array.from({ length: 12 }, (_, index) => ({ name: `f${index}`, ms: index * 1_000 }))
  const lines = timeTable([{ name: 'unit', ms: 61_240 }], files).map((line) => line.trim())
  expect(lines.slice(0, 4)).toEqual([
    '== time of each stage',
    '61.2 s  unit',
    '== slowest files',
    '11.0 s  f11',
  ])
  expect(lines.at(-1)).toBe('2.0 s  f2')
})
