import { expect, test } from 'vitest'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { readLab } from '../../../src/host/labs/labs.ts'

const lab = readLab('resources/labs/write-raft/lab.json')

test.each([
  ['known', lab.hash, 0],
  ['unknown', 'of a later release', 20],
])('missing work for a built-in lab of %s revision', async (_name, hash, pointsPending) => {
  const submission = {
    format: 1,
    kind: 'faultline-hand-in',
    student: 'Student 001',
    lab: { id: lab.id, hash },
    madeAt: '2026-01-01T00:00:00Z',
    answers: { prediction: { first: 'partition', last: 'partition' } },
    runs: {},
  }
  const grade = await gradeSubmission('a.handin', JSON.stringify(submission), [lab])
  expect(grade).toMatchObject({ points: 1, pointsMax: 21, pointsPending })
})
