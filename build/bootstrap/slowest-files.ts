/** Prints the test files that took longest, from the runners' JSON reports in the folder given as the argument. */
import { globSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter'
import type { VitestReport } from './tally.ts'

type FileTime = readonly [file: string, ms: number]

const shownCount = 20

function fileTimesOf(report: VitestReport | JSONReport): FileTime[] {
  return 'testResults' in report
    ? report.testResults.map(({ name, startTime, endTime }) => [name, endTime - startTime])
    : report.suites.map((suite) => [join(report.config.rootDir, suite.file), msOf(suite)])
}

/** The tests of one Playwright file run side by side, so their times are added. */
function msOf({ specs, suites = [] }: JSONReportSuite): number {
  const results = specs.flatMap(({ tests }) => tests).flatMap((test) => test.results)
  return [...results.map(({ duration }) => duration), ...suites.map(msOf)].reduce((sum, ms) => sum + ms, 0)
}

const slowest = globSync(join(process.argv[2]!, '*.json'))
  .flatMap((path) => fileTimesOf(JSON.parse(readFileSync(path, 'utf8')) as VitestReport | JSONReport))
  .toSorted(([, left], [, right]) => right - left)
  .slice(0, shownCount)
for (const [file, ms] of slowest)
  process.stdout.write(`${(ms / 1000).toFixed(0).padStart(5)} s  ${relative('.', file)}\n`)
