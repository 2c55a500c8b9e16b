import { existsSync, readFileSync } from 'node:fs'
import type { JSONReport } from '@playwright/test/reporter'

/** The counts of passed, failed and skipped tests. */
export interface Tally {
  readonly passed: number
  readonly failed: number
  readonly skipped: number
}

export interface VitestReport {
  readonly numPassedTests: number
  readonly numFailedTests: number
  readonly numPendingTests: number
  readonly numTodoTests?: number
  readonly testResults: readonly {
    readonly name: string
    readonly status: string
    readonly startTime: number
    readonly endTime: number
    readonly assertionResults: readonly { readonly status: string }[]
  }[]
}

export const emptyTally: Tally = { passed: 0, failed: 0, skipped: 0 }

export function addTallies(left: Tally, right: Tally): Tally {
  return {
    passed: left.passed + right.passed,
    failed: left.failed + right.failed,
    skipped: left.skipped + right.skipped,
  }
}

/** Formats "12 passed, 0 failed", and adds ", 1 skipped" only if a test was skipped. */
export function formatTally({ passed, failed, skipped }: Tally): string {
  const text = `${passed} passed, ${failed} failed`
  return skipped === 0 ? text : `${text}, ${skipped} skipped`
}

/**
 * Counts the results in a runner's JSON report. A missing report, or a runner that failed without a failed test, counts
 * as one failure.
 */
export function tallyOfReport(kind: 'vitest' | 'playwright', reportPath: string, exitCode: number): Tally {
  if (!existsSync(reportPath)) return { ...emptyTally, failed: 1 }
  const report: unknown = JSON.parse(readFileSync(reportPath, 'utf8'))
  const tally =
    kind === 'vitest' ? tallyOfVitest(report as VitestReport) : tallyOfPlaywright(report as JSONReport)
  const ranNothing = tally.passed + tally.failed + tally.skipped === 0
  const failedUncounted = exitCode !== 0 && tally.failed === 0
  return ranNothing || failedUncounted ? { ...tally, failed: tally.failed + 1 } : tally
}

/** A test file that could not even be loaded has no tests in the report and counts as one failure. */
function tallyOfVitest(report: VitestReport): Tally {
  const unloaded = report.testResults.filter(
    (file) => file.status === 'failed' && file.assertionResults.length === 0,
  )
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests + unloaded.length,
    skipped: report.numPendingTests + (report.numTodoTests ?? 0),
  }
}

/** A flaky test, which passed only on a retry, counts as failed. */
function tallyOfPlaywright({ stats, errors }: JSONReport): Tally {
  return {
    passed: stats.expected,
    failed: stats.unexpected + stats.flaky + errors.length,
    skipped: stats.skipped,
  }
}
