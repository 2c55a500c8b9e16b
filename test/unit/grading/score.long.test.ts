import { join } from 'node:path'
import { expect, test } from 'vitest'
import { formatText } from '../../../src/core/text/format.ts'
import type { Lab } from '../../../src/core/lab/lab.ts'
import { progressScore } from '../../../src/core/lab/grading/progress-score.ts'
import { isScored } from '../../../src/core/lab/grading/score.ts'
import { failureReasons, type Submission } from '../../../src/core/lab/grading/submission.ts'
import { withFactsFilledIn } from '../../../src/host/labs/lab-explanation.ts'
import { LabProgressStore } from '../../../src/host/labs/progress/lab-progress.ts'
import { stepOf } from '../../../src/host/labs/labs.ts'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { lab, perfectPlan, completeLab, type StudentPlan } from './generated-submissions.ts'

test.each<[string, Partial<StudentPlan>, number[]]>([
  ['all answers correct', {}, [1, 1, 4, 2, 0]],
  ['a wrong prediction', { prediction: 'no' }, [0, 1, 4, 2, 0]],
  ['an estimate off by a factor of three', { guess: 3 }, [1, 0, 4, 2, 0]],
  ['a run that fails its check', { crashes: false }, [1, 0, 0, 2, 0]],
  ['a correct answer at the second attempt', { clicks: ['one', 'two'] }, [1, 1, 4, 1, 0]],
  ['a double click on a wrong option', { clicks: ['one', 'one', 'two'] }, [1, 1, 4, 1, 0]],
  ['trying every option in turn', { clicks: ['one', 'three', 'two'] }, [1, 1, 4, 0, 0]],
  ['starting over after one wrong answer', { clicks: ['one', 'reset', 'two'] }, [1, 1, 4, 1, 0]],
  [
    'starting over after trying every option',
    { clicks: ['one', 'three', 'two', 'reset', 'two'] },
    [1, 1, 4, 0, 0],
  ],
  ['starting over after the right answer', { clicks: ['two', 'reset', 'two'] }, [1, 1, 4, 2, 0]],
  ['clicking a wrong option after the correct answer', { clicks: ['one', 'two', 'three'] }, [1, 1, 4, 1, 0]],
])('%s: the student sees the points that the grader gives', async (_, change, points) => {
  const plan = { ...perfectPlan, ...change }
  const { progress, content } = await completeLab(plan)
  const grade = await gradeSubmission('file', content, [lab])
  expect(grade.steps.map((step) => step.points)).toEqual(points)
  expect(grade).toMatchObject({ points: points.reduce((a, b) => a + b), pointsMax: 13, pointsPending: 5 })
  const shown = withFactsFilledIn(lab, { run: { faultSeconds: plan.crashes ? 1 : null } })
  expect(shown.steps.filter(isScored).map((step) => progressScore(shown, step, progress)?.points)).toEqual(
    points,
  )
})

test('an explanation names the runs that lack a fact that it quotes', () => {
  const quotes = '{moved} % of {other.keys} keys, in {missing.seconds} s'
  const step = {
    kind: 'explanation',
    id: 'why',
    about: 'run',
    text: { en: quotes, 'zh-CN': quotes },
  } as const
  const shown = (moved: number | null) =>
    withFactsFilledIn({ ...lab, steps: [step] }, { run: { moved }, other: { keys: 8, moved: null } }).steps[0]
  expect(shown(null)).toMatchObject({ lackingRuns: ['run'] })
  expect(shown(0)).not.toHaveProperty('lackingRuns')
})

test('the points of a prediction are hidden until its explanation is shown', async () => {
  const { progress } = await completeLab({ ...perfectPlan, clicks: [] })
  expect(progressScore(lab, stepOf(lab, 'predict', ['prediction']), progress)).toBeNull()
})

test('a prediction without a following experiment cannot be corrected after its explanation is shown', () => {
  const step = stepOf(lab, 'predict', ['prediction'])
  const short = { ...lab, steps: [step] }
  const store = new LabProgressStore(join(scratchFolder(), 'labs.json'))
  store.answer(short, step, 'no', true)
  expect(progressScore(short, step, store.answer(short, step, 'yes', true))?.points).toBe(0)
  store.reset(short)
  expect(progressScore(short, step, store.answer(short, step, 'yes', true))?.points).toBe(0)
})

test('attempts survive a restart, starting over and restoring an earlier backup', () => {
  const path = join(scratchFolder(), 'labs.json')
  const click = (option: string) =>
    new LabProgressStore(path).answer(lab, stepOf(lab, 'quorum', ['question']), option, option === 'two')
  click('one')
  const backup = new LabProgressStore(path).all
  click('three')
  new LabProgressStore(path).reset(lab)
  new LabProgressStore(path).merge(backup)
  expect(click('two').attempts).toEqual({ quorum: { count: 3, passedAt: 3, second: 'one' } })
})

async function editedSubmission(
  plan: StudentPlan,
  change: (submission: Submission) => object,
): Promise<string> {
  const submission = JSON.parse((await completeLab(plan)).content) as Submission
  return JSON.stringify({ ...submission, ...change(submission) })
}

test('a submission without attempts and id still passes, with half the points for a corrected answer', async () => {
  const text = await editedSubmission({ ...perfectPlan, clicks: ['one', 'three', 'two'] }, () => ({
    attempts: undefined,
    studentId: undefined,
  }))
  expect(await gradeSubmission('file', text, [lab])).toMatchObject({
    passed: true,
    points: 7,
    studentId: null,
  })
})

test('points that the teacher changes later apply to earlier submissions', async () => {
  const steps = lab.steps.map((step) => (step.kind === 'experiment' ? { ...step, points: 10 } : step))
  const grade = await gradeSubmission('file', (await completeLab(perfectPlan)).content, [
    { ...lab, hash: 'new', steps },
    lab,
  ])
  expect(grade).toMatchObject({ points: 14, pointsMax: 19, remarks: [{ key: 'lab.hand-in.older-lab' }] })
})

test('every failed step has a reason, and no points are pending without a free-text answer', async () => {
  const text = await editedSubmission({ ...perfectPlan, clicks: ['one'], text: null }, () => ({ runs: {} }))
  const grade = await gradeSubmission('file', text, [lab])
  expect(grade).toMatchObject({ points: 1, pointsPending: 0 })
  expect(failureReasons(grade.steps).map((reason) => formatText(reason, 'en'))).toEqual([
    'No run was submitted for step 3.',
    'The last answer to step 4 is wrong.',
    'There is no answer to step 5.',
  ])
})

test('a run is graded even when its baseline run is missing', async () => {
  const run = stepOf(lab, 'run', ['experiment'])
  const steps = [
    { ...run, id: 'baseline' },
    { ...run, against: 'baseline' },
  ]
  const grade = await gradeSubmission('file', (await completeLab(perfectPlan)).content, [
    { ...lab, steps } satisfies Lab,
  ])
  expect(grade.steps.map(({ points }) => points)).toEqual([0, 4])
})
