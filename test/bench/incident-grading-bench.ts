import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { assert } from '../../src/core/base/assert.ts'
import { forStudent } from '../../src/host/labs/for-student.ts'
import { isIncidentStep } from '../../src/core/lab/incident/incident.ts'
import { simulateWay } from '../../src/core/lab/incident/simulate-way.ts'
import type { ExperimentStep, Lab } from '../../src/core/lab/lab.ts'
import { isLiveStep } from '../../src/core/lab/checks/restart-check.ts'
import type { SubmittedRun } from '../../src/core/lab/grading/submission.ts'
import { loadCode } from '../../src/drivers/code/load-code.ts'
import { gradeSubmission } from '../../src/host/labs/grading/submission-grading.ts'
import { readLabs } from '../../src/host/labs/labs.ts'
import { simulateAttempt } from '../../src/host/labs/verification/lab-attempt.ts'
import { solutionsOf } from '../../src/host/labs/verification/lab-solutions.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { submittedRecording, wayWith } from '../unit/grading/submitted-recording.ts'
import { submissionText } from '../unit/lab/small-lab.ts'
import { numberText, type Figure } from './figure.ts'

/** `FAULTLINE_CLASS_SIZE=12` shortens the benchmark, although fewer students then share an opening. */
const classSize = Number(process.env.FAULTLINE_CLASS_SIZE ?? 100)
const thinkingMs = 60_000

/**
 * Grades a class that is spread over the incidents, and one that is spread over the other live steps. Each submission has
 * only that step, on which the student has spent a minute. The recordings are simulated, and submitted as files.
 */
export async function incidentGradingBench(report: (figure: Figure) => void): Promise<void> {
  const labs = readLabs((problem) => assert(false, problem)).filter(({ steps }) => steps.some(isLiveStep))
  for (const { steps } of labs) await loadCode((steps.find(isLiveStep) as ExperimentStep).experiment)
  const classes = [true, false].map((isIncident) => {
    const own = labs.filter(({ steps }) => steps.some(isIncidentStep) === isIncident)
    const texts = Array.from({ length: classSize }, (_, i) =>
      submissionOf(own[i % own.length]!, `Student ${i}`),
    )
    return { texts, seconds: 0 }
  })
  for (let i = 0; i < classSize; i++)
    for (const graded of classes) {
      const before = process.cpuUsage()
      const { lab, steps } = await gradeSubmission('', graded.texts[i]!, labs)
      const { user, system } = process.cpuUsage(before)
      graded.seconds += (user + system) / 1e6
      assert(
        steps.some(({ run, passed }) => run !== null && passed),
        `The run of ${lab} does not pass.`,
      )
    }
  report({
    name: `grading ${classSize} incidents, CPU s`,
    value: classes[0]!.seconds / classes[1]!.seconds,
    unit: 'of other live steps',
    limit: { is: 'below', value: 2 },
    detail: classes
      .map(
        ({ seconds, texts }) =>
          `${numberText(seconds)} (${numberText(texts.join('').length / classSize / 1000)} kB each)`,
      )
      .join(' : '),
  })
}

function submissionOf(base: Lab, student: string): string {
  const lab = forStudent(base, student)
  const step = lab.steps.find(isLiveStep) as ExperimentStep
  return submissionText(lab, { student, runs: { [step.id]: solvedRun(step, lab) } })
}

function solvedRun(step: ExperimentStep, lab: Lab): SubmittedRun {
  if (isIncidentStep(step))
    return submittedRecording(
      simulateWay(step, wayWith(step, 'repaired').actions, { actAtMs: thinkingMs }),
      step,
    )
  const text = readFileSync(join(rootFolder, 'resources/labs', lab.id, 'lab.json'), 'utf8')
  const solution = solutionsOf(text, lab).get(step.id)!.solution!
  const experiment = {
    ...solution.experiment,
    driver: 'simulated' as const,
    durationSeconds: thinkingMs / 1000,
  }
  return submittedRecording(simulateAttempt({ ...solution, experiment, finishAtMs: null }))
}
