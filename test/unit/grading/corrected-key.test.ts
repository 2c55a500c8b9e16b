import { expect, test } from 'vitest'
import { archiveTeacherLab, gradedRevisions } from '../../../src/host/labs/lab-revisions.ts'
import { installLab } from '../../../src/host/labs/labs.ts'
import { gradeSubmission } from '../../../src/host/labs/submission-grading.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

const text = { en: 'Text' }

function labFile(correct: string, points: number): string {
  const options = ['a', 'b', 'c'].map((id) => ({ id, text, ...(id !== correct && { why: text }) }))
  const steps = [
    {
      kind: 'experiment',
      id: 'run',
      points: 0,
      text,
      hint: text,
      experiment: { protocol: 'raft' },
      checks: [],
    },
    { kind: 'question', id: 'quiz', points, question: text, options, correct },
  ]
  return JSON.stringify({
    format: 2,
    id: 'own',
    title: text,
    belief: text,
    summary: text,
    keep: text,
    minutes: 1,
    steps,
  })
}

test('a corrected key and weight apply to earlier submissions, although the wrong revision is archived', async () => {
  const data = scratchFolder()
  const wrong = installLab(labFile('a', 2), data)
  archiveTeacherLab(wrong, data)
  const labs = [installLab(labFile('b', 6), data), ...gradedRevisions(data)]
  const grade = async (first: string, last: string, count: number, passedAt: number | null) => {
    const submission = {
      kind: 'faultline-hand-in',
      format: 1,
      student: 'Ada',
      lab: { id: 'own', hash: wrong.hash },
      madeAt: '2026-01-01T00:00:00.000Z',
      answers: { quiz: { first, last } },
      attempts: { quiz: { count, passedAt } },
      runs: {},
    }
    const { points, passed } = (await gradeSubmission('a.handin', JSON.stringify(submission), labs)).steps[1]!
    return [points, passed]
  }
  expect(await grade('b', 'b', 1, null)).toEqual([6, true])
  // The wrong key made this student give up the right answer.
  expect(await grade('b', 'a', 2, 2)).toEqual([6, true])
  expect(await grade('c', 'b', 2, null)).toEqual([3, true])
  expect(await grade('a', 'a', 1, 1)).toEqual([0, false])
  expect(await grade('c', 'a', 2, 2)).toEqual([0, false])
})
