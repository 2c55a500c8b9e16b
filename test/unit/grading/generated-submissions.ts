/** Generates submissions for the lab in test/inputs/graded through the app's own progress store. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import Papa from 'papaparse'
import type { SubmittedRun } from '../../../src/core/lab/grading/submission.ts'
import { LabProgressStore } from '../../../src/host/labs/progress/lab-progress.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { submissionFile } from '../../../src/host/labs/grading/submission.ts'
import { submittedRun } from '../../../src/host/labs/grading/submitted-run.ts'
import type { LibraryThread } from '../../../src/host/labs/lab-library.ts'
import { writeRunFile } from '../../../src/host/recording/run-file.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { runExperiment } from '../host/traced-run.ts'

export const labFolder = fileURLToPath(new URL('../../inputs/graded', import.meta.url))
export const lab = readLab(join(labFolder, 'lab.json'))

export interface StudentPlan {
  readonly student: string
  readonly studentId: string
  readonly prediction: 'yes' | 'no'
  /** The estimate of the node's downtime in seconds. The correct answer is 1. */
  readonly guess: number
  readonly crashes: boolean
  /** The options clicked on the question; `reset` stands for "Start over". */
  readonly clicks: readonly string[]
  readonly text: string | null
}

export const perfectPlan: StudentPlan = {
  student: 'Student 001',
  studentId: 'S001',
  prediction: 'yes',
  guess: 1,
  crashes: true,
  clicks: ['two'],
  text: 'They share a node.',
}

const runs = new Map<boolean, SubmittedRun>()
let runCount = 0

async function runWith(crashes: boolean): Promise<SubmittedRun> {
  if (!runs.has(crashes)) {
    const { experiment } = stepOf(lab, 'run', ['experiment'])
    const path = join(scratchFolder(), 'run.faultline')
    writeRunFile(path, await runExperiment(crashes ? experiment : { ...experiment, faults: [] }))
    runs.set(crashes, submittedRun(path))
  }
  return { ...runs.get(crashes)!, id: `run-${++runCount}` }
}

export async function completeLab(plan: StudentPlan) {
  const store = new LabProgressStore(join(scratchFolder(), 'labs.json'))
  const run = await runWith(plan.crashes)
  const begin = (): void => {
    store.answer(lab, stepOf(lab, 'predict', ['prediction']), plan.prediction, true)
    store.answer(lab, stepOf(lab, 'guess', ['estimate']), plan.guess, true)
    store.onChecked(lab, 'run', run.id, plan.crashes)
  }
  begin()
  for (const click of plan.clicks) {
    if (click !== 'reset') store.answer(lab, stepOf(lab, 'quorum', ['question']), click, click === 'two')
    else {
      store.reset(lab)
      begin()
    }
  }
  if (plan.text !== null) store.answer(lab, stepOf(lab, 'why', ['free-text']), plan.text, true)
  const library = { call: async () => run } as unknown as LibraryThread
  const progress = store.of(lab.id)
  return { progress, content: (await submissionFile(lab, progress, plan, library)).content }
}

/** Parses CSV with a library rather than with the code under test. */
export function csvRows(text: string): Record<string, string>[] {
  return Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true }).data
}
