import { globSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { latestGrades } from '../../../../src/core/lab/grading/class-table.ts'
import { progressTotal } from '../../../../src/core/lab/grading/progress-score.ts'
import { stepResults } from '../../../../src/core/lab/grading/step-results.ts'
import { classNotes } from '../../../../src/core/lab/grading/submission.ts'
import { decidedGrades, noDecisions } from '../../../../src/core/lab/grading/teacher-points.ts'
import { returnedReport } from '../../../../src/host/labs/grading/submission-report.ts'
import { readTeacherCopy } from '../../../../src/host/labs/handout/hand-out.ts'
import { gradingRevisions, versionPathsIn } from '../../../../src/host/labs/handout/lab-versions.ts'
import { usePooledThreads } from '../../../pooled-threads.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { id, labWith, question, sizeTask, studentWith, teacherIn } from './corrected-class.ts'
import { words } from './homework-lab.ts'

usePooledThreads()

/** The key is "red", and the student has answered "blue". */
async function wronglyKeyed(...more: readonly object[]) {
  const teacher = await teacherIn()
  teacher.edit(question('red'), ...more)
  const handout = await teacher.handOut()
  const student = await studentWith(handout)
  await student.choose('blue')
  return { teacher, student, handout, file: await student.submit() }
}

describe('a corrected key', () => {
  test('reaches the homework after a practice file, which by itself changes nothing', async () => {
    const { teacher, file } = await wronglyKeyed()
    await teacher.handOut('practice')
    expect(await teacher.grade(file)).toMatchObject({
      points: 0,
      remarks: [],
      steps: [{ answer: { last: 'c' } }],
    })
    teacher.edit(question('blue'))
    await teacher.apply()
    expect(await teacher.points(file)).toEqual({ q: 2 })
  })

  test('survives a later typo fix and a practice file, also on a colleague’s computer', async () => {
    const { teacher, file } = await wronglyKeyed()
    teacher.edit(question('blue'))
    await teacher.handOut()
    teacher.edit(question('blue', { text: 'Which one?' }))
    expect(await teacher.api['handouts.edits'](id)).toMatchObject([{ step: 'q', proposed: 'wording' }])
    await teacher.apply()
    await teacher.handOut('practice')
    const colleague = await teacherIn()
    await colleague.api['labs.openFile'](await teacher.copy())
    for (const { points } of [teacher, colleague]) expect(await points(file)).toEqual({ q: 2 })
  })

  test.each([
    ['regrade', 2],
    ['better', 2],
    ['new', 0],
  ] as const)(
    'with a space in its question follows the choice %s, and the class is told',
    async (choice, points) => {
      const { teacher, file } = await wronglyKeyed()
      teacher.edit(question('blue', { text: 'Which? ' }))
      await teacher.apply({ q: choice })
      const grade = await teacher.grade(file)
      expect(grade.steps).toMatchObject([{ points, rule: choice }])
      expect(classNotes([grade])).toMatchObject([{ key: `grades.rule.${choice}` }])
    },
  )

  test('of a new question under an old step spares earlier work', async () => {
    const { teacher, file } = await wronglyKeyed()
    teacher.edit(question('red', { text: 'And now?' }))
    await teacher.apply({ q: 'new' })
    teacher.edit(question('blue', { text: 'And now?' }))
    const late = await studentWith(await teacher.handOut('homework', { q: 'regrade' }))
    await late.choose('blue')
    expect([await teacher.points(file), await teacher.points(await late.submit())]).toEqual([
      { q: 0 },
      { q: 2 },
    ])
  })

  test('that was not offered leaves the earlier key', async () => {
    const { teacher, student } = await wronglyKeyed()
    await student.choose('red')
    teacher.edit(question('grey', { texts: ['red', 'green', 'blue', 'grey'] }))
    await teacher.apply({ q: 'regrade' })
    expect((await teacher.grade(await student.submit())).steps).toMatchObject([{ points: 2, rule: 'unfit' }])
  })

  test.each([
    [['green', 'red'], 0, false],
    [['green', 'blue'], 1, true],
    [['green', 'blue', 'red'], 1, true],
    [['blue', 'red'], 2, true],
  ])(
    'marks the practice answers %j alike before and after the new file is opened',
    async (answers, points, passed) => {
      const teacher = await teacherIn()
      teacher.edit(question('red'))
      const student = await studentWith(await teacher.handOut('practice'))
      for (const answer of answers) await student.choose(answer)
      const before = await student.submit()
      teacher.edit(question('blue'))
      await student.open(await teacher.handOut('practice', { q: 'regrade' }))
      for (const file of [before, await student.submit()])
        expect((await teacher.grade(file)).steps).toMatchObject([{ points, passed }])
      expect([await student.screen(), (await student.progress()).passed.includes('q')]).toEqual([
        points,
        passed,
      ])
    },
  )
})

describe('a changed goal', () => {
  test.each([
    [5, 0],
    [2, 3],
  ])(
    '(%i nodes) gives a missing run nothing and spares no other step, until the file is back',
    async (min, points) => {
      const teacher = await teacherIn()
      teacher.edit(sizeTask(3), question('red'))
      const student = await studentWith(await teacher.handOut('practice'))
      await student.run({ nodes: 3 })
      await student.choose('blue')
      const runId = (await student.progress()).runs['task']!
      const [path] = globSync(join(student.dataFolder, '**', `${runId}.faultline`))
      const aside = join(scratchFolder(), 'run')
      renameSync(path!, aside)
      teacher.edit(sizeTask(min), question('blue'))
      await student.open(await teacher.handOut('practice', { task: 'regrade', q: 'regrade' }))
      expect([await student.screen(), (await student.progress()).passed]).toEqual([2, ['q']])
      renameSync(aside, path!)
      expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
        2 + points,
        { task: points, q: 2 },
      ])
    },
  )

  test.each([
    ['looser', sizeTask(2), 'better', 3],
    ['stricter', sizeTask(5), 'better', 3],
    ['stricter', sizeTask(5), 'regrade', 0],
    ['on another set-up', sizeTask(5, 2), 'regrade', 3],
  ] as const)(
    '(%s) keeps the student’s run, which earns the same on both sides (%#)',
    async (_, edited, choice, points) => {
      const teacher = await teacherIn()
      teacher.edit(sizeTask(3))
      const student = await studentWith(await teacher.handOut())
      expect(await student.run({ nodes: 3 })).toMatchObject({ passed: true })
      const { runs } = await student.progress()
      teacher.edit(edited)
      await student.open(await teacher.handOut('homework', { task: choice }))
      // A failing run does not replace the one that still earns points.
      if (points > 0) await student.run({ nodes: 1 })
      expect((await student.progress()).runs).toEqual(runs)
      expect([await student.screen(), await teacher.points(await student.submit())]).toEqual([
        points,
        { task: points },
      ])
    },
  )
})

test('an older handout replaces a newer one only on request, and drops no work', async () => {
  const { teacher, student, handout } = await wronglyKeyed()
  teacher.edit(question('blue'), { kind: 'free-text', id: 'essay', question: words('Why?') })
  const newer = await teacher.handOut()
  await student.open(newer)
  await student.api['labs.answer'](id, 'essay', 'Because')
  expect(await student.open(handout)).toMatchObject({ isOlder: true })
  expect(await student.stepOf('essay')).toBeDefined()
  await student.open(handout, true)
  expect(await student.stepOf('essay')).toBeUndefined()
  expect(await teacher.grade(await student.submit())).toMatchObject({ points: 2, pointsPending: 3 })
  expect(await student.open(newer)).toEqual({ id, isTeacherCopy: false, notice: null })
  expect((await student.progress()).answers['essay']?.last).toBe('Because')
})

test('a handout shows no answer to another question of its step, which stays pending', async () => {
  const { teacher, student, handout } = await wronglyKeyed()
  teacher.edit(question('green', { text: 'And now?' }))
  const newer = await teacher.handOut('homework', { q: 'new' })
  const shown = async () => {
    const progress = await student.progress()
    return [
      'q' in progress.answers,
      progressTotal(await student.api['labs.open'](id), progress).pointsPending,
    ]
  }
  await student.open(newer)
  expect(await shown()).toEqual([false, 2])
  await student.choose('green')
  await student.open(handout, true)
  expect(await shown()).toEqual([false, 2])
  expect(await teacher.points(await student.submit())).toEqual({ q: 2 })
  await student.open(newer)
  expect(await shown()).toEqual([true, 2])
})

test('work from the practice file of homework needs accepting, and the homework does not', async () => {
  const { teacher, student, file } = await wronglyKeyed()
  await student.open(await teacher.handOut('practice'))
  const [homework, practice] = [await teacher.grade(file), await teacher.grade(await student.submit())]
  expect([homework.oldRevision, practice]).toMatchObject([
    undefined,
    { oldRevision: 'unaccepted', isPractice: true },
  ])
  const counting = (acceptedRevisions: string[]) =>
    latestGrades(
      decidedGrades(
        [homework, practice].map((grade) => ({ ...grade, studentId: '1' })),
        { ...noDecisions, acceptedRevisions },
      ),
    ).map((grade) => grade.id)
  expect([counting([]), counting([practice.revision])]).toEqual([[homework.id], [practice.id]])
})

describe('a step that a newer handout replaces', () => {
  async function replacedStep() {
    const { teacher, student } = await wronglyKeyed(question('red', { step: 'old' }))
    const colleague = await teacherIn()
    await colleague.api['labs.openFile'](await teacher.copy())
    await student.choose('red')
    teacher.edit(question('red', { points: 4 }), question('green', { step: 'added', text: 'And now?' }))
    return { teacher, colleague, student }
  }

  test('is pending whatever its answer, until the grader has that handout', async () => {
    const results = []
    for (const answer of ['red', 'blue']) {
      const { teacher, colleague, student } = await replacedStep()
      await student.choose(answer, 'old')
      const earlier = await student.submit()
      await student.open(await teacher.handOut())
      const file = await student.submit()
      const { steps } = await colleague.grade(file)
      expect(steps).toMatchObject([
        { step: 'q', points: 2, pointsPending: 0 },
        { step: 'old', points: 0, pointsPending: 2 },
      ])
      results.push([steps[1]!.passed, steps[1]!.wasRight, steps[1]!.items])
      expect(await colleague.points(earlier)).toEqual({ q: 2, old: answer === 'red' ? 2 : 0 })
      await colleague.api['labs.openFile'](await teacher.copy(), true)
      expect(await colleague.grade(file)).toMatchObject({ points: 4, pointsMax: 6, pointsPending: 0 })
    }
    expect(results[0]).toEqual(results[1])
  })

  test('has no id in a returned report', async () => {
    const { teacher, student } = await wronglyKeyed(question('red', { step: 'gkrmmg' }))
    await student.choose('red', 'gkrmmg')
    teacher.edit(question('red'))
    await teacher.apply()
    const file = await student.submit()
    const { steps } = await teacher.grade(file)
    const labs = gradingRevisions(readTeacherCopy(teacher.labFolder))
    const html = await returnedReport(
      { text: file.content, labs, steps },
      { language: 'en', showsKeys: false },
    )
    expect(html).toContain('Which?')
    expect(html).not.toContain('gkrmmg')
  })

  test('is named by the preview, which counts no replaced submission', async () => {
    const { teacher, student } = await replacedStep()
    for (const answer of ['blue', 'red']) {
      await student.choose(answer)
      await teacher.add(await student.api['labs.submit'](id, 'Ada', '1'))
    }
    expect(await teacher.api['handouts.preview'](id)).toMatchObject({
      stepChanges: [
        { key: 'handout.edits.stepRemoved', values: { number: 2 } },
        { key: 'handout.edits.stepPoints', values: { number: 1, before: 2, after: 4 } },
        { key: 'handout.edits.stepAdded', values: { number: 2 } },
      ],
      submissionCount: 1,
      changedCount: 1,
    })
    await teacher.apply()
    expect(await teacher.api['handouts.preview'](id)).toMatchObject({ stepChanges: [], changedCount: 0 })
  })
})

test('homework and practice have different file names', async () => {
  const { teacher, handout } = await wronglyKeyed()
  expect([handout.name, (await teacher.handOut('practice')).name]).toEqual([
    'colours-homework.faultlab',
    'colours-practice-with-answers.faultlab',
  ])
})

describe('a teacher’s copy', () => {
  test('that was saved before handing out grades in the app', async () => {
    const { teacher, file } = await wronglyKeyed()
    const early = await teacherIn()
    early.edit(question('red'))
    const colleague = await teacherIn()
    await colleague.api['labs.openFile'](await early.copy())
    expect(await colleague.grade(file)).toMatchObject({ points: 0, pointsMax: 2, pointsPending: 0 })
    teacher.edit(question('blue'))
    await teacher.apply()
    await colleague.api['labs.openFile'](await teacher.copy())
    expect(await colleague.points(file)).toEqual({ q: 2 })
  })

  test('changes points only once its preview is confirmed, and keeps the corrections of both teachers', async () => {
    const other = (key: string) => question(key, { step: 'other' })
    const { teacher, student } = await wronglyKeyed(other('red'))
    await student.choose('blue', 'other')
    const file = await student.submit()
    const colleague = await teacherIn()
    await colleague.api['labs.openFile'](await teacher.copy())
    await colleague.add(file)
    teacher.edit(question('blue'), other('red'))
    await teacher.apply()
    colleague.edit(question('red'), other('blue'))
    await colleague.apply()
    const { preview } = await colleague.api['labs.openFile'](await teacher.copy())
    expect(preview).toMatchObject({
      edits: [{ step: 'q', offered: ['regrade'] }],
      changes: [{ student: 'Ada', before: { points: 2 }, after: { points: 4 }, steps: [1] }],
    })
    expect(await colleague.points(file)).toEqual({ q: 0, other: 2 })
    await colleague.api['labs.openFile'](await teacher.copy(), true)
    expect(await colleague.points(file)).toEqual({ q: 2, other: 2 })
  })

  test('joins the edits of two teachers, in the editor and in the grades, on both computers', async () => {
    const other = (key: string, points = 2) => question(key, { step: 'other', points })
    const { teacher, student } = await wronglyKeyed(other('red'))
    await student.choose('blue', 'other')
    const file = await student.submit()
    const colleague = await teacherIn()
    await colleague.api['labs.openFile'](await teacher.copy())
    const added = question('red', { step: 'added' })
    teacher.edit(question('blue', { text: 'Which one?' }), other('red', 4), added)
    await teacher.apply()
    colleague.edit(question('red'), other('blue'))
    await colleague.apply()
    const copies = [await colleague.copy(), await teacher.copy()]
    for (const [index, { api, points }] of [teacher, colleague].entries()) {
      await api['labs.openFile'](copies[index]!, true)
      expect((await api['editor.open'](id)).lab.steps).toEqual([
        question('blue', { text: 'Which one?' }),
        other('blue', 4),
        added,
      ])
      expect([await api['handouts.edits'](id), await points(file)]).toEqual([[], { q: 2, other: 4 }])
      expect(await api['handouts.state'](id)).toMatchObject({ hasUnappliedEdits: false })
    }
    expect((await colleague.copy()).content).toBe((await teacher.copy()).content)
    // An edit that is not applied survives the next copy, and an older copy takes nothing back.
    teacher.edit(question('blue', { text: 'Which one?' }), other('blue', 5), added)
    colleague.edit(question('green', { text: 'Which one?' }), other('blue', 4), added)
    await colleague.apply()
    for (const copy of [await colleague.copy(), copies[0]!]) await teacher.api['labs.openFile'](copy, true)
    expect((await teacher.api['editor.open'](id)).lab.steps).toMatchObject([
      { correct: 'b' },
      { points: 5 },
      {},
    ])
    expect(await teacher.points(file)).toEqual({ q: 0, other: 4 })
  })

  test('with a correction of a question that has been replaced reaches only the work on that question', async () => {
    const { teacher, file } = await wronglyKeyed()
    const colleague = await teacherIn()
    await colleague.api['labs.openFile'](await teacher.copy())
    teacher.edit(question('green', { text: 'And now?' }))
    const late = await studentWith(await teacher.handOut('homework', { q: 'new' }))
    await late.choose('green')
    colleague.edit(question('blue'))
    await colleague.apply()
    await teacher.api['labs.openFile'](await colleague.copy(), true)
    expect((await teacher.api['editor.open'](id)).lab.steps).toEqual([
      question('green', { text: 'And now?' }),
    ])
    const grades = [await teacher.grade(file), await teacher.grade(await late.submit())]
    expect(grades.map(({ points }) => points)).toEqual([2, 2])
    const [result] = stepResults(grades, await teacher.api['labs.revisions'](id))
    expect(result).toMatchObject({ count: 2, askedCount: 1, passCount: 1 })
  })

  test('has the edits that could not be stored', async () => {
    const { teacher } = await wronglyKeyed()
    const { content } = await teacher.api['handouts.teacherCopy'](id, labWith(question('blue')))
    expect(JSON.parse(content)).toMatchObject({ lab: { steps: [{ correct: 'c' }] }, versions: [{}] })
  })

  test('of release 0.12.0 keeps its points until the teacher decides its edits', async () => {
    const { teacher, file } = await wronglyKeyed()
    teacher.edit(question('blue', { text: 'Which? ' }))
    await teacher.apply()
    for (const path of versionPathsIn(teacher.labFolder)) {
      const {
        choices: _,
        unchangedSince: _since,
        hash: _hash,
        ...version
      } = JSON.parse(readFileSync(path, 'utf8')) as Record<string, unknown>
      writeFileSync(path, JSON.stringify({ ...version, format: 1 }))
    }
    expect(await teacher.api['handouts.state'](id)).toMatchObject({ hasFormerEdits: true })
    expect(await teacher.api['handouts.edits'](id)).toMatchObject([{ isFormer: true, proposed: 'new' }])
    await teacher.apply()
    expect(await teacher.points(file)).toEqual({ q: 0 })
    await teacher.apply({ q: 'regrade' })
    expect(await teacher.points(file)).toEqual({ q: 2 })
    expect(await teacher.api['handouts.edits'](id)).toEqual([])
  })
})

describe('no grade changes', () => {
  test('if the save of a handout is cancelled', async () => {
    const { teacher, file } = await wronglyKeyed()
    teacher.edit(question('blue'))
    await teacher.api['handouts.withdraw'](id, (await teacher.make('practice')).madeAt!)
    expect(await teacher.points(file)).toEqual({ q: 0 })
    expect(await teacher.api['handouts.state'](id)).toMatchObject({
      handedOut: [{}],
      hasUnappliedEdits: true,
    })
  })

  test('if a choice is not offered for the step', async () => {
    const { teacher, file } = await wronglyKeyed()
    teacher.edit(question('blue'))
    await expect(teacher.apply({ q: 'wording' })).rejects.toMatchObject({
      sentence: { key: 'handout.edits.noSuchChoice' },
    })
    expect(await teacher.points(file)).toEqual({ q: 0 })
  })
})
