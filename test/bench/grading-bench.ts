import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { assert } from '../../src/core/base/assert.ts'
import type { SubmissionGrade } from '../../src/core/lab/grading/submission.ts'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { commandSeconds } from './command-seconds.ts'
import { numberText, type Figure } from './figure.ts'

const submissionCount = 8
/** `FAULTLINE_GRADING_SEEDS=1..6` shortens the benchmark. By default each step has the lab's own seeds. */
const seeds = process.env.FAULTLINE_GRADING_SEEDS
const options = ['--json', ...(seeds === undefined ? [] : ['--seeds', seeds])]

/**
 * Grades eight different, correct Rafts with this checkout and with the one that FAULTLINE_BASELINE
 * names. Both must be built, and the wall time needs an idle machine.
 */
export function gradingBench(report: (figure: Figure) => void): void {
  const baseline = process.env.FAULTLINE_BASELINE
  if (baseline === undefined)
    return console.error('skipped: set FAULTLINE_BASELINE to another built checkout')
  const [submissions, data] = [temporaryFolder(), temporaryFolder()]
  try {
    writeSubmissions(submissions.path, baseline)
    const gradeIn = (root: string) =>
      commandSeconds(root, ['labs', 'grade', submissions.path, ...options, '--data', data.path])
    const [now, then] = [gradeIn(rootFolder), gradeIn(baseline)]
    assert(
      isDeepStrictEqual(resultsIn(now.stdout), resultsIn(then.stdout)),
      `The grades differ from those of ${baseline}.`,
    )
    for (const clock of ['wall', 'cpu'] as const)
      report({
        name: `grading ${submissionCount} submissions of write-raft, ${clock === 'cpu' ? 'CPU' : clock} s`,
        value: now[clock] / then[clock],
        unit: 'of the baseline',
        limit: clock === 'cpu' ? { is: 'below', value: 1.2 } : null,
        detail: `${numberText(now[clock])} : ${numberText(then[clock])}`,
      })
  } finally {
    submissions.remove()
    data.remove()
  }
}

/** The timers differ, so that no two programs have a run in common. All are for the revision that both checkouts have. */
function writeSubmissions(folder: string, baseline: string): void {
  const solution = readFileSync(join(baseline, 'resources/labs/write-raft/solution.ts'), 'utf8')
  const revisions = readFileSync(join(rootFolder, 'test/released/79d9bcb0/revisions.json'), 'utf8')
  const hash = (JSON.parse(revisions) as { labs: Record<string, string> }).labs['write-raft']
  for (let number = 1; number <= submissionCount; number++) {
    const source = solution
      .replace("'election', 150, 300", `'election', ${150 + 2 * number}, ${300 + 4 * number}`)
      .replace("'heartbeat', 40", `'heartbeat', ${36 + number}`)
    assert(source !== solution, 'The model solution no longer has the timers to vary.')
    const submission = {
      kind: 'faultline-hand-in',
      format: 1,
      student: `Student 00${number}`,
      lab: { id: 'write-raft', hash },
      madeAt: '2026-01-01T00:00:00Z',
      answers: { prediction: { first: 'partition', last: 'partition' } },
      runs: {},
      programs: { replicate: source, partitions: source, crashes: source },
    }
    writeFileSync(join(folder, `${number}.handin`), JSON.stringify(submission))
  }
}

function resultsIn(json: string): unknown {
  const { grades } = JSON.parse(json) as { grades: SubmissionGrade[] }
  return grades.map(({ student, steps }) => [student, steps.map(({ points, items }) => [points, items])])
}
