import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { classQuestions } from '../../../src/core/lab/grading/class-table.ts'
import { archiveTeacherLab, earlierRevisions } from '../../../src/host/labs/files/lab-revisions.ts'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { installLab, stepOf } from '../../../src/host/labs/labs.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { runExperiment } from '../host/traced-run.ts'
import { fill } from './filled-gradebook.ts'
import { completeLab, lab, labFolder, perfectPlan, type StudentPlan } from './generated-submissions.ts'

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
  const labs = [installLab(labFile('b', 6), data), ...earlierRevisions(data)]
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

describe('an edited lab', () => {
  const original = readFileSync(join(labFolder, 'lab.json'), 'utf8')
  type Edit = readonly [from: string, to: string]
  const moreNodes: Edit = ['"nodes": 3', '"nodes": 5']
  const stricterCheck: Edit = ['"fault": "crash" }', '"fault": "partition" }']
  const heavierRun: Edit = ['"points": 4', '"points": 10']
  const addedStep: Edit = [
    '{ "kind": "free-text"',
    '{ "kind": "number", "id": "new", "question": { "en": "?" }, "correct": 2 }, { "kind": "free-text"',
  ]

  async function gradeAfter(
    edits: readonly Edit[],
    { isArchived = false, plan = {} as Partial<StudentPlan>, hasTasks = true, isRegrade = false },
  ) {
    const data = scratchFolder()
    if (isArchived) archiveTeacherLab(installLab(original, data), data)
    const edited = installLab(
      edits.reduce((file, [from, to]) => file.replace(from, to), original),
      data,
    )
    expect(edited.hash).not.toBe(lab.hash)
    const submission = JSON.parse((await completeLab({ ...perfectPlan, ...plan })).content) as object
    const content = JSON.stringify({ ...submission, ...(!hasTasks && { tasks: undefined }) })
    const revisions = isArchived ? earlierRevisions(data) : []
    return gradeSubmission('a.handin', content, [edited, ...revisions], { isRegrade })
  }

  // Unedited, the work earns 1 + 1 + 4 + 2 of 13 points, and 5 for free text are pending.
  test.each([
    ['experiment', moreNodes],
    ['check', stricterCheck],
  ])('with another %s passes earlier work, at the current weight', async (_, edit) => {
    expect(await gradeAfter([edit, heavierRun], { isArchived: true })).toMatchObject({
      passed: true,
      points: 14,
      pointsMax: 19,
      pointsPending: 5,
    })
  })

  test.each([true, false])(
    'without its former file leaves a changed step pending, and out of the gradebook (tasks recorded: %s)',
    async (hasTasks) => {
      const grade = await gradeAfter([stricterCheck], { hasTasks })
      expect(grade).toMatchObject({ points: 4, pointsPending: 9 })
      expect(grade.steps[2]!.items).toMatchObject([{ sentence: { key: 'grades.needsFormerLab' } }])
      const gradebook = 'Student,ID,SIS User ID,graded (1)\nPoints Possible,,,13\nStudent 001,1,S001,\n'
      expect(fill(gradebook, grade)).toMatchObject({
        text: gradebook,
        problems: [expect.stringContaining('former file')],
      })
    },
  )

  test.each([true, false])('fails a run for an unchanged task (archived: %s)', async (isArchived) => {
    const grade = await gradeAfter([heavierRun], { isArchived, plan: { crashes: false } })
    expect(grade.steps[2]).toMatchObject({ passed: false, points: 0, pointsPending: 0 })
  })

  test('does not count a step that the student was never asked', async () => {
    expect(await gradeAfter([addedStep], { isArchived: true })).toMatchObject({ passed: true, pointsMax: 13 })
    expect(await gradeAfter([addedStep], {})).toMatchObject({ pointsMax: 15, pointsPending: 7 })
  })

  test('with another option applies the corrected key in a regrade', async () => {
    const edits: Edit[] = [
      ['{ "id": "no",', '{ "id": "maybe", "text": { "en": "Maybe" } }, { "id": "no",'],
      ['"correct": "yes"', '"correct": "no"'],
    ]
    for (const [prediction, points] of [
      ['yes', 0],
      ['no', 1],
    ] as const)
      expect(
        (await gradeAfter(edits, { isArchived: true, plan: { prediction }, isRegrade: true })).steps[0],
      ).toMatchObject({
        points,
      })
  })
})

describe('an observation', () => {
  function fileWith(figure: number, nodes: number): string {
    const experiment = { protocol: 'raft', nodes, durationSeconds: 1 }
    const steps = [
      { kind: 'experiment', id: 'run', text, hint: text, experiment, checks: [] },
      {
        kind: 'observation',
        id: 'own',
        about: 'run',
        question: text,
        hint: text,
        figures: [{ label: text, value: figure }],
      },
    ]
    return JSON.stringify({ ...(JSON.parse(labFile('a', 1)) as object), format: 3, steps })
  }

  async function gradeAnswer(answer: string, hasRun: boolean) {
    const data = scratchFolder()
    const former = installLab(fileWith(10, 3), data)
    archiveTeacherLab(former, data)
    const run = await runExperiment(stepOf(former, 'run', ['experiment']).experiment)
    const { id, appVersion, protocolVersion, fingerprint, experiment } = run
    const submission = {
      kind: 'faultline-hand-in',
      format: 1,
      student: 'Ada',
      lab: { id: 'own', hash: former.hash },
      madeAt: '2026-01-01T00:00:00.000Z',
      answers: { own: { first: answer, last: answer } },
      attempts: { 'own#1': { count: 1, passedAt: answer === '10' ? 1 : null } },
      runs: hasRun ? { run: { id, appVersion, protocolVersion, fingerprint, experiment, file: null } } : {},
    }
    const labs = [installLab(fileWith(20, 5), data), ...earlierRevisions(data)]
    return gradeSubmission('a.handin', JSON.stringify(submission), labs)
  }

  test.each([
    ['10', 4],
    ['20', 4],
    ['30', 0],
  ])(
    'whose figure and experiment have both changed gives the answer %s %i points',
    async (answer, points) => {
      expect((await gradeAnswer(answer, true)).steps[1]).toMatchObject({ points })
    },
  )

  test('is not called wrong if its run is missing', async () => {
    const grade = await gradeAnswer('10', false)
    const classmate = { ...(await gradeAnswer('30', true)), student: 'Grace' }
    expect(classQuestions([classmate, grade])).toMatchObject([{ count: 1, rightCount: 0 }])
    expect(grade.steps[1]).toMatchObject({
      wasRight: null,
      items: [{ sentence: { key: 'grades.answerNotChecked' } }],
    })
  })
})
