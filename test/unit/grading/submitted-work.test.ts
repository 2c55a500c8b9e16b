import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { classQuestions, latestGrades } from '../../../src/core/lab/grading/class-table.ts'
import { findQuestionStep, listedAnswers } from '../../../src/core/lab/lab-names.ts'
import type { Lab } from '../../../src/core/lab/lab.ts'
import type { GradedStep } from '../../../src/core/lab/grading/submission.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { gradescopeResults } from '../../../src/host/labs/grading/gradescope.ts'
import { gradeFolder } from '../../../src/host/labs/grading/lab-grading.ts'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { submissionOf } from '../../../src/host/labs/grading/submission.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { writeRunFile } from '../../../src/host/recording/run-file.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { runExperiment } from '../host/traced-run.ts'
import { writeLab } from '../lab/programming-lab.ts'
import { crashStep, labOf, submissionText, text } from '../lab/small-lab.ts'
import { grade } from './filled-gradebook.ts'
import { lab } from './generated-submissions.ts'

const number = { kind: 'number', id: 'majority', question: text, hint: text, correct: 2 }

describe('a folder of runs', () => {
  const current = labOf(crashStep, number)
  const other = labOf({ ...crashStep, experiment: { ...crashStep.experiment, nodes: 5 } }, number)

  async function gradeWith(answer: number, labs: Lab[]) {
    const folder = scratchFolder()
    const { experiment } = stepOf(current, 'run', ['experiment'])
    writeRunFile(join(folder, 'run.faultline'), await runExperiment(experiment))
    writeFileSync(join(folder, 'answers.json'), JSON.stringify({ majority: answer }))
    return gradeFolder(folder, labs, current.id, 'en')
  }

  test('is graded with its answers', async () => {
    expect(await gradeWith(3, [current])).toMatchObject({
      steps: [
        { step: 'run', passed: true },
        { step: 'majority', passed: false },
      ],
      remarks: [],
    })
  })

  test('is graded by the earlier revision that its runs fit, and says so', async () => {
    expect(await gradeWith(2, [other, { ...current, earlier: { release: 'earlier' } }])).toMatchObject({
      passed: true,
      remarks: [expect.stringContaining('earlier revision')],
    })
  })

  test('is refused for a lab that does not exist', () => {
    expect(() => gradeFolder(scratchFolder(), [current], 'smal', 'en')).toThrow('There is no lab smal')
  })
})

test.each([
  ['passes', crashStep.experiment.faults, 'the new run was graded'],
  ['fails', [], 'may have passed there'],
])('the teacher is told of a run of another version whose replay %s', async (_, faults, remark) => {
  const small = labOf({ ...crashStep, free: ['faults'] })
  const experiment = { ...stepOf(small, 'run', ['experiment']).experiment, faults }
  const run = { id: 'a', appVersion: '9', protocolVersion: '9', fingerprint: '0', experiment, file: null }
  const { remarks } = await gradeSubmission('', submissionText(small, { runs: { run } }), [small])
  expect(remarks.map((sentence) => formatText(sentence, 'en'))).toEqual([expect.stringContaining(remark)])
})

test('a wrong answer does not pass a question because the teacher has edited the lab since', async () => {
  const work = submissionText(labOf(number, crashStep), { answers: { majority: { first: 3, last: 3 } } })
  const { steps } = await gradeSubmission('', work, [labOf({ ...number, points: 5 }, crashStep)])
  expect(steps[0]).toMatchObject({ passed: false, points: 0 })
})

test('a submission has no code for a step that the student has not begun', async () => {
  const progress = { passed: [], answers: {}, runs: {} }
  const student = { student: 'Ada', studentId: '' }
  expect(await submissionOf(readLab(writeLab()), progress, student, {} as never)).not.toHaveProperty(
    'programs',
  )
})

describe('a class', () => {
  test('has two students of one name if their ids differ, and one if the ids are equal', () => {
    const grades = [grade('Ada', 'S1', 1), grade('Ada', 'S2', 2), grade('Ada', 'S1', 3)]
    expect(latestGrades(grades).map(({ points }) => points)).toEqual([2, 3])
  })

  test('has its first answers counted, except observations that could not be checked', () => {
    const observed = (student: string, wasRight: boolean | null) => {
      const step = { step: 'seen', kind: 'observation', answer: { first: 1, last: 1 }, wasRight, run: null }
      return grade(student, null, 0, { steps: [step as GradedStep] })
    }
    const grades = [observed('Ada', true), observed('Grace', false), observed('Edsger', null)]
    expect(classQuestions(grades)).toMatchObject([{ count: 2, rightCount: 1 }])
  })

  test('has its answers to a question listed, with the key marked', () => {
    const answers = ['one', 'two'].map((answer) => ({ answer, count: 4 }))
    expect(listedAnswers(findQuestionStep('quorum', lab.id, [lab])!, answers, 'en')).toEqual([
      { text: 'One', times: 4, isRight: false },
      { text: 'Two', times: 4, isRight: true },
    ])
  })
})

test.each([
  ['Ada', 7],
  ['Grace', 0],
])('on Gradescope, the work of Ada that %s uploads earns %i points', (name, score) => {
  const uploader = { platform: 'gradescope', id: '1', accounts: [{ name, ids: [] }], isLate: false } as const
  const grading = { grades: [grade('Ada', null, 7, { uploader })], refused: [], skipped: [] }
  expect(gradescopeResults(grading, lab, [lab], 'en').score).toBe(score)
})
