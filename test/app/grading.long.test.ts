import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import Papa from 'papaparse'
import { marksFileText } from '../../src/contract/merged-marks.ts'
import { editedSheet } from '../../src/core/lab/grading/marks.ts'
import { noDecisions } from '../../src/core/lab/grading/teacher-points.ts'
import { prng } from '../../src/core/base/prng.ts'
import type { SubmissionGrade } from '../../src/core/lab/grading/submission.ts'
import { firstRelease } from '../../src/core/lab/revision.ts'
import { faultline } from '../bundle.ts'
import { t } from '../e2e/screen-text.ts'
import { breadth } from '../soak.ts'
import {
  computedPoints,
  markedLabFolder,
  submissionText,
  workOf,
  type Work,
} from '../unit/grading/marked-class.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

const maxima = { predict: 1, one: 3, why: 5, quorum: 2, size: 2, again: 1, two: 4, lesson: 3 }
type Step = keyof typeof maxima
const steps = Object.keys(maxima) as Step[]

class Teacher extends User {
  static async start(app: App): Promise<Teacher> {
    cpSync(markedLabFolder, join(app.host.dataFolder, 'labs', 'marked'), { recursive: true })
    await app.goto('#screen=class')
    return new Teacher(app)
  }

  /** Returns the files. */
  async add(works: readonly Work[]) {
    const files: Record<string, Buffer> = {}
    for (const work of works)
      files[`${work.studentId}-${Date.parse(work.madeAt)}.handin`] = Buffer.from(await submissionText(work))
    await this.app.dropFiles(files)
    await this.app.settle()
    await expect(this.app.getByTestId('class-grid')).toBeVisible()
    return files
  }

  row({ studentId }: Pick<Work, 'studentId'>) {
    return this.app.getByRole('row').filter({ hasText: studentId! })
  }

  cell(work: Work, step: Step) {
    return this.row(work).locator(`[data-cell^="${step}/"]`)
  }

  async mark(work: Work, step: Step, points: number | null, comment: string) {
    await this.cell(work, step).click()
    await this.app.getByTestId('points').fill(String(points ?? ''))
    await this.app.getByRole('textbox', { name: t('class.comment') }).fill(comment)
    await this.button('class.toClass').click()
  }

  async saved(action: () => Promise<unknown>) {
    await action()
    return (await this.app.download()).content
  }

  async returned(showsKeys = false) {
    await this.button('class.return').click()
    const dialog = this.app.getByRole('dialog')
    if (showsKeys) await dialog.getByRole('checkbox').click()
    const zip = unzipSync(await this.saved(() => dialog.locator('.primary').click()))
    await expect(dialog).toHaveCount(0)
    return Object.fromEntries(Object.entries(zip).map(([path, bytes]) => [path, strFromU8(bytes)]))
  }
}

/** The subject of a step's mark: its answer, and the runs that the answer may describe. */
function subjectOf({ predict, one, why, quorum, size, again, two, lesson }: Work, step: Step): string {
  const subjects = {
    predict: [predict, one],
    one,
    why: [why, one],
    quorum: [quorum, one],
    size: [size, one],
    again: [again, two],
    two,
    lesson: [lesson, one, two],
  }
  return JSON.stringify([step, subjects[step]])
}

const csvRows = (text: string) =>
  Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true }).data
const escaped = (text: string) => text.replaceAll('<', '&lt;').replaceAll('>', '&gt;')

for (let seed = 1; seed <= breadth(1, 10); seed++)
  test(`the grid, the reports, CSV, JSON and both gradebooks agree after random marks and resubmissions, seed ${seed}`, async ({
    app,
  }) => {
    const random = prng(seed, 'marks')
    const below = (count: number): number => random.integer(0, count - 1)
    const teacher = await Teacher.start(app)
    const names = ['Kim Twin', 'Kim Twin', 'Ana/Lee', '=1+1 <i>']
    const works = names.map((student, index) => ({ ...workOf(4 * seed + index), student }))
    const files = await teacher.add(works)
    const marks = works.map(() => new Map<string, { points: number | null; comment: string }>())
    const markOf = (index: number, step: Step) => marks[index]!.get(subjectOf(works[index]!, step))
    const pointsOf = (index: number, step: Step) =>
      markOf(index, step)?.points ?? computedPoints(works[index]!)[step]!
    let count = 0
    async function mark(index: number, step: Step, points: number | null): Promise<void> {
      const comment = `=HYPERLINK(<b>note ${++count} for ${works[index]!.studentId}</b>)`
      await teacher.mark(works[index]!, step, points, comment)
      marks[index]!.set(subjectOf(works[index]!, step), { points, comment })
    }
    async function resubmit(index: number): Promise<Work> {
      const changes = [
        {},
        { why: `Again, ${++count} by ${works[index]!.studentId}.` },
        { one: { target: 'leader', atMs: 2000 } },
        { size: 39 },
      ] as const
      const madeAt = new Date(Date.UTC(2026, 5, 1, ++count)).toISOString()
      const work = { ...works[index]!, ...changes[below(4)], madeAt }
      Object.assign(files, await teacher.add([work]))
      return work
    }

    for (let action = 0; action < breadth(8, 15); action++) {
      const [index, step] = [below(works.length), steps[below(steps.length)]!]
      if (action % 4 === 3) works[index] = await resubmit(index)
      else await mark(index, step, below(4) === 0 ? null : below(2 * maxima[step] + 1) / 2)
    }
    // The last student's written answers may stay pending.
    for (const index of [0, 1, 2])
      for (const step of steps)
        if (pointsOf(index, step) === null) await mark(index, step, below(maxima[step] + 1))
    await app.reload()

    const expected = works.map((work, index) => {
      const points = steps.map((step) => pointsOf(index, step))
      return {
        work,
        points,
        total: points.reduce((sum, each) => sum + (each ?? 0), 0),
        isPending: points.includes(null!),
      }
    })
    const folder = scratchFolder()
    const command = async (...flags: string[]) => {
      for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
      return (await faultline('labs', 'grade', folder, '--data', app.host.dataFolder, ...flags)).out
    }

    const written = scratchFolder()
    const reports = await teacher.returned()
    await command('--return', written)
    expect(
      Object.fromEntries(
        readdirSync(written).map((name) => [name, readFileSync(join(written, name), 'utf8')]),
      ),
    ).toEqual(reports)
    expect(Object.keys(reports)).toHaveLength(expected.filter(({ isPending }) => !isPending).length)
    // Nothing that follows may count this one.
    await resubmit(0)

    const csv = String(await teacher.saved(() => teacher.choose('class.export', 'grading.saveCsv')))
    const tables = [csvRows(csv), csvRows(await command('--csv'))]
    const { grades } = JSON.parse(await command('--json')) as { grades: SubmissionGrade[] }
    const books = {
      canvas: [
        'Student,ID,SIS User ID,Lab (7)',
        'Points Possible,,,21',
        ...works.map(({ studentId }, index) => `N${index},${index + 1},${studentId},`),
      ],
      moodle: [
        'First name,Last name,ID number,Lab',
        ...works.map(({ studentId }, index) => `N,${index},${studentId},`),
      ],
    }
    const entered = expected.map(({ total, isPending }) => (isPending ? '' : String(total)))
    const cellsOf = (text: string) =>
      csvRows(text)
        .slice(-works.length)
        .map((row) => Object.values(row)[3])
    await teacher.choose('class.export', 'grading.fillGradebook')
    await app.getByRole('textbox', { name: t('grading.column') }).fill('Lab')
    await app.locator('input.maximum').fill('21')
    for (const [platform, lines] of Object.entries(books)) {
      const path = join(scratchFolder(), 'book.csv')
      writeFileSync(path, `${lines.join('\n')}\n`)
      const filled = await teacher.saved(() =>
        teacher.openFiles('class.chooseGradebook', { 'book.csv': readFileSync(path) }),
      )
      expect(cellsOf(String(filled)), platform).toEqual(entered)
      expect(
        cellsOf(await command('--gradebook', path, '--column', 'Lab', '--out-of', '21')),
        platform,
      ).toEqual(entered)
    }
    await teacher.button('class.close').click()

    for (const [index, { work, points, total, isPending }] of expected.entries()) {
      const comments = steps.flatMap((step) => markOf(index, step)?.comment ?? [])
      await expect(teacher.row(work).getByTestId('total')).toHaveText(
        `${total}${isPending ? ' + ?' : ''} / 21`,
      )
      for (const [position, step] of steps.entries())
        if (points[position] !== null)
          await expect(teacher.cell(work, step)).toHaveText(new RegExp(`^\\s*${points[position]}(\\s|$)`))
      for (const rows of tables) {
        const row = rows.find(
          (cells) => cells['student id'] === work.studentId && cells['handed in'] === work.madeAt,
        )!
        const under = (ending: RegExp) =>
          Object.entries(row).flatMap(([name, cell]) => (ending.test(name) && cell !== '' ? cell : []))
        expect([row['points'], ...under(/, points$/)]).toEqual(
          [total, ...points].map((each) => String(each ?? 'pending')),
        )
        expect(under(/, comment$/).toSorted()).toEqual(comments.map((comment) => `'${comment}`).toSorted())
      }
      const grade = grades.find((one) => one.studentId === work.studentId && one.madeAt === work.madeAt)!
      expect(grade).toMatchObject({ points: total, steps: points.map((each) => ({ points: each ?? 0 })) })
      expect(grade.steps.flatMap(({ comment }) => comment ?? [])).toEqual(comments)

      const own = Object.entries(reports).filter(([path]) => path.includes(work.studentId!))
      expect(own.map(([path]) => path.includes('/'))).toEqual(isPending ? [] : [false])
      for (const [, html] of own) {
        const strip = /<ul class="strip">.*?<\/ul>/.exec(html)![0]
        expect(Array.from(strip.matchAll(/>([\d.]+) \/ \d</g), ([, shown]) => Number(shown))).toEqual(points)
        expect(html).toContain(`<dd>${total} / 21<`)
        expect(html.match(/=HYPERLINK\(.*?\)/g) ?? []).toEqual(comments.map(escaped))
        expect(html).toContain(work.why)
        for (const other of works.filter((one) => one !== work))
          for (const text of [
            other.studentId!,
            other.why,
            other.lesson,
            ...(other.student === work.student ? [] : [escaped(other.student)]),
          ])
            expect(html).not.toContain(text)
      }
    }
  })

test('a reused comment is edited for one student or for all, and computed points are restored', async ({
  app,
}) => {
  const teacher = await Teacher.start(app)
  const works = [1, 2, 3].map(workOf)
  await teacher.add(works)
  const [points, comment] = [
    app.getByTestId('points'),
    app.getByRole('textbox', { name: t('class.comment') }),
  ]
  const stored = async () => {
    await app.settle()
    const { sheets } = await app.host.request('labs.teacherPoints')
    return sheets.map(({ marks: [mark] }) => `${mark!.points} ${mark!.comment}`)
  }
  await teacher.cell(works[0]!, 'why').click()
  await points.fill('2')
  await comment.fill('Which timer?')
  for (const key of ['Enter', 'a', 'Enter', 'a']) await points.press(key)
  await comment.fill('Which timer fired?')
  await app
    .getByTestId('shared-edit')
    .getByRole('button', { name: t('class.forAll', { count: 3 }) })
    .click()
  await app.pass(1000)
  expect(await stored()).toEqual(Array(3).fill('2 Which timer fired?'))
  await points.fill('4')
  await teacher.button('class.forOne').click()
  expect(await stored()).toEqual([2, 2, 4].map((each) => `${each} Which timer fired?`))

  await teacher.button('class.toClass').click()
  await teacher.mark(works[0]!, 'one', 1, '')
  await teacher.cell(works[0]!, 'one').click()
  await expect(app.getByTestId('computed')).toContainText(t('class.computed', { points: 3, max: 3 }))
  await teacher.button('class.restore').click()
  await teacher.button('class.toClass').click()
  await expect(teacher.cell(works[0]!, 'one')).toHaveText('3')
})

test('a reworded comment is stored while it is typed, and is whole for the next student', async ({ app }) => {
  const teacher = await Teacher.start(app)
  const works = [1, 2].map(workOf)
  await teacher.add(works)
  const comment = app.getByRole('textbox', { name: t('class.comment') })
  await teacher.cell(works[0]!, 'why').click()
  await app.getByTestId('points').fill('2')
  for (const text of ['W', 'Which', 'Which timer?']) await comment.fill(text)
  await app.pass(1000)
  await app.settle()
  const { sheets } = await app.host.request('labs.teacherPoints')
  expect(sheets).toMatchObject([{ marks: [{ points: 2, comment: 'Which timer?' }] }])
  await expect(comment).toHaveValue('Which timer?')

  await comment.press('Control+Enter')
  await expect(app.getByTestId('written-answer')).toHaveText(works[1]!.why)
  await expect(comment).toHaveValue('')
  await app.getByTestId('points').press('a')
  await expect(comment).toHaveValue('Which timer?')
})

test("a student's run opens at its fault, is not saved, and Back returns to her answer with the names still hidden", async ({
  app,
}) => {
  const teacher = await Teacher.start(app)
  const works = [1, 2].map(workOf)
  await teacher.add(works)
  await teacher.cell(works[1]!, 'why').click()
  await app.getByRole('checkbox', { name: t('class.hideNames') }).click()
  await expect(app.getByRole('main')).not.toContainText('Student 002')
  for (const back of [() => app.locator('.origin').click(), () => app.goBack()]) {
    await teacher.button('class.openRun').click()
    await app.until(() => expect(teacher.seconds()).toBe(1.2))
    await back()
    await expect(app.getByTestId('written-answer')).toHaveText(works[1]!.why)
    await expect(app.getByRole('main')).not.toContainText('Student 002')
  }
  expect(await app.host.request('runs.list')).toEqual([])
})

test('right answers are returned only on request, and a later submission counts once it is accepted', async ({
  app,
}) => {
  const teacher = await Teacher.start(app)
  const work = { ...workOf(4), size: 40, lesson: '' }
  await teacher.add([work])
  await teacher.mark(work, 'why', 4, 'Good.')
  await teacher.mark(work, 'lesson', 1, 'Said in class.')
  const keys = [
    'A short pause',
    'Two nodes',
    '41 nodes',
    'The other two are still a majority.',
    'the votes of 2 nodes',
    'Three nodes tolerate one crash.',
  ]
  for (const showsKeys of [false, true]) {
    const [html] = Object.values(await teacher.returned(showsKeys))
    expect(keys.filter((key) => html!.includes(key))).toEqual(showsKeys ? keys : [])
    expect(html).toMatch(/<dd>13 \/ 21<[^]*Good\.[^]*Said in class\./)
  }

  await teacher.add([{ ...work, madeAt: '2026-09-01T00:00:00Z', size: 41, why: 'The election.' }])
  await expect(teacher.row(work).getByTestId('total')).toHaveText('13 / 21')
  await app.getByRole('button', { name: t('class.need.late', { count: 1 }) }).click()
  await expect(app.getByRole('dialog')).toContainText(work.student)
  await teacher.button('class.acceptAll').click()
  await expect(teacher.row(work).getByTestId('total')).toHaveText('11 + ? / 21')
  await teacher.cell(work, 'why').click()
  await expect(app.getByTestId('earlier-mark')).toContainText(/4 of 5.*Good\./)
  await app.getByTestId('points').press('k')
  await teacher.button('class.toClass').click()
  await expect(teacher.row(work).getByTestId('total')).toHaveText('15 / 21')
})

test("an assistant's file of marks is merged, and different points are pending until the teacher decides", async ({
  app,
}) => {
  const teacher = await Teacher.start(app)
  const works = [1, 2].map(workOf)
  await teacher.add(works)
  const grades = (await app.host.request('grading.class')).submissions.map(({ grade }) => grade!)
  const edit = { writer: 'assistant', markedAt: new Date(0).toISOString() }
  const sheets = grades.map((grade) =>
    editedSheet([], grade, grade.steps[2]!, { points: 2, comment: 'Assistant' }, edit),
  )
  const file = Buffer.from(marksFileText({ ...noDecisions, sheets }, grades))
  await teacher.mark(works[0]!, 'why', 5, 'Teacher')
  const merge = async () => {
    await teacher.choose('class.more', 'class.mergeMarks')
    await app.chooseFiles({ 'marks.json': file })
    await app.settle()
  }
  await merge()
  await expect(teacher.cell(works[1]!, 'why')).toHaveText('2')
  await expect(teacher.cell(works[0]!, 'why')).toHaveText('5 / 2 ?')
  await teacher.cell(works[0]!, 'why').click()
  await expect(app.getByRole('textbox', { name: t('class.comment') })).toHaveValue(/^Teacher\s+Assistant$/)
  await app.getByTestId('points').fill('4')
  await teacher.button('class.toClass').click()
  await merge()
  await expect(teacher.cell(works[0]!, 'why')).toHaveText('4')
})

test('a corrected key regrades the kept class, and its marks stay', async ({ app }) => {
  const teacher = await Teacher.start(app)
  const work = workOf(3)
  await teacher.add([work])
  await teacher.mark(work, 'why', 4, '')
  await expect(teacher.cell(work, 'size')).toHaveText('0')
  const path = join(app.host.dataFolder, 'labs/marked/lab.json')
  writeFileSync(path, readFileSync(path, 'utf8').replace('"correct": 41', '"correct": 40'))
  await app.reload()
  await expect(teacher.cell(work, 'size')).toHaveText('2')
  await expect(teacher.cell(work, 'why')).toHaveText('4')
})

test('an old revision is accepted in its row, and that can be taken back', async ({ app }) => {
  const teacher = await Teacher.start(app)
  const old = {
    kind: 'faultline-hand-in',
    format: 1,
    student: 'Student 001',
    madeAt: '2026-01-01T00:00:00Z',
    runs: {},
  }
  const work = {
    lab: { id: 'leader-dies', hash: firstRelease },
    answers: { prediction: { first: 'pause', last: 'pause' } },
  }
  await app.dropFiles({ 'old.handin': Buffer.from(JSON.stringify({ ...old, ...work })) })
  await app.getByRole('button', { name: /^Student 001/ }).click()
  for (const accepted of [[firstRelease], []]) {
    await app.getByRole('checkbox', { name: t('grading.acceptRevision') }).click()
    await app.settle()
    expect((await app.host.request('labs.teacherPoints')).acceptedRevisions).toEqual(accepted)
  }
  await teacher.button('class.close').click()
  await teacher.button('class.return').click()
  await expect(app.getByTestId('left-out')).toContainText('Student 001')
})

test('a sentence typed into the points changes no mark, a reuse is undone, and the last student ends the step', async ({
  app,
}) => {
  const teacher = await Teacher.start(app)
  const works = [1, 2].map(workOf)
  await teacher.add(works)
  await teacher.mark(works[0]!, 'why', 1, 'Which timer?')
  await teacher.cell(works[1]!, 'why').click()
  const [points, comment] = [
    app.getByTestId('points'),
    app.getByRole('textbox', { name: t('class.comment') }),
  ]
  await points.fill('5')
  await comment.fill('Good.')
  await points.press('Enter')
  await expect(app.getByRole('dialog')).toContainText(t('class.doneTitle', { number: 3 }))
  await teacher.button('class.backToClass').click()

  await teacher.cell(works[1]!, 'why').click()
  await points.press('a')
  await expect(comment).toHaveValue('Which timer?')
  await points.press('Control+z')
  await expect(comment).toHaveValue('Good.')
  await points.press('a')
  await points.fill('and right')
  await expect(app.getByRole('alert')).toContainText(t('class.pointsRefused', { max: 5 }))
  await expect(comment).toHaveValue('Good.')
  await teacher.button('class.toClass').click()
  await expect(teacher.cell(works[1]!, 'why')).toHaveText('5')
})

test('a returned report claims no result of a missing run, and a later mark asks for another return', async ({
  app,
}) => {
  const teacher = await Teacher.start(app)
  const work = {
    ...workOf(1),
    one: null,
    two: 1,
    why: '',
    lesson: '',
    quorum: ['one', 'three', 'two'],
  } as const
  await teacher.add([work])
  const [html] = Object.values(await teacher.returned(true))
  expect(html).not.toMatch(/As predicted|not passed/)
  expect(html!.split(t('grading.rightTooLate'))).toHaveLength(2)
  await teacher.cell(work, 'quorum').click()
  await expect(app.getByRole('main')).toContainText(t('grading.rightTooLate'))
  await teacher.button('class.toClass').click()
  const again = app.getByRole('button', { name: t('class.need.return', { count: 1 }) })
  await expect(again).toHaveCount(0)
  await teacher.mark(work, 'two', 4, '')
  await expect(again).toHaveCount(1)
  await teacher.returned()
  await expect(again).toHaveCount(0)
})

test('the class of a lab without submissions asks for files, and shows no other class', async ({ app }) => {
  const teacher = await Teacher.start(app)
  await teacher.add([workOf(1)])
  await app.goto('#class=other')
  await expect(teacher.button('labs.chooseFiles')).toBeVisible()
  await expect(app.getByTestId('class-grid')).toHaveCount(0)
  await app.goto('#class=marked')
  await expect(app.getByTestId('class-grid')).toBeVisible()
})

test('submissions that are added before their lab are graded once it is there', async ({ app }) => {
  await app.goto('#screen=class')
  await app.dropFiles({ 'one.handin': Buffer.from(await submissionText(workOf(1))) })
  await app.settle()
  await expect(app.getByRole('alert').locator('p')).toHaveCount(1)
  await expect(app.getByRole('alert')).toContainText(t('grades.needsCopyInApp'))
  await Teacher.start(app)
  await app.reload()
  await expect(app.getByTestId('class-grid')).toBeVisible()
  await expect(app.getByRole('alert')).toHaveCount(0)
})

test('a large class has only the rows near the view in the page, and all of them for the arrow keys and on paper', async ({
  app,
}) => {
  const teacher = await Teacher.start(app)
  const works = Array.from({ length: 61 }, (_, index) => workOf(index + 1))
  const files: Record<string, Buffer> = {}
  for (const work of works) {
    const submission = JSON.parse(await submissionText({ ...work, one: null, two: 2 })) as object
    files[`${work.studentId}.handin`] = Buffer.from(JSON.stringify({ ...submission, runs: {} }))
  }
  await app.dropFiles(files)
  await app.settle()
  const [first, last] = [works[0]!, works.at(-1)!]
  await expect(app.getByTestId('class-grid')).toHaveAttribute('aria-rowcount', '62')
  await expect(teacher.row(last)).toHaveCount(0)

  await teacher.row(first).getByRole('button').first().press('ArrowRight')
  await teacher.cell(first, 'predict').press('ArrowRight')
  for (const work of works) await teacher.cell(work, 'one').press('ArrowDown')
  expect(document.activeElement).toBe(teacher.cell(last, 'one').element())
  await expect(teacher.row(last)).toHaveAttribute('aria-rowindex', '62')
  await expect(app.locator('tbody [tabindex="0"]')).toHaveCount(1)

  await teacher.cell(last, 'why').click()
  await teacher.button('class.toClass').click()
  expect(document.activeElement).toBe(teacher.cell(last, 'why').element())

  dispatchEvent(new Event('beforeprint'))
  await expect(app.getByTestId('total')).toHaveCount(61)
  dispatchEvent(new Event('afterprint'))
  await expect(teacher.row(works.at(-2)!)).toHaveCount(0)
})
