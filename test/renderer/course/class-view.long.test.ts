import { flushPromises, type VueWrapper } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { AppApi } from '../../../src/contract/channels.ts'
import { uploadChunkBytes } from '../../../src/contract/history.ts'
import type { Lab } from '../../../src/core/lab/lab.ts'
import type { SubmissionGrade } from '../../../src/core/lab/grading/submission.ts'
import type { TeacherPoints } from '../../../src/core/lab/grading/teacher-points.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { useClassResults } from '../../../src/renderer/screens/course/grading/class-results.ts'
import ClassView from '../../../src/renderer/screens/course/grading/ClassView.vue'
import { useNotices } from '../../../src/renderer/stores/ui/notices.ts'
import { fakeApp } from '../fake-app.ts'
import { mounted, installApp } from '../mounted.ts'

const inBothLanguages = (text: string) => ({ en: text, 'zh-CN': text })
const texts = {
  title: inBothLanguages('Lab'),
  belief: inBothLanguages(''),
  summary: inBothLanguages(''),
  keep: inBothLanguages(''),
}
const lab: Lab = {
  ...texts,
  format: 2,
  id: 'lab',
  minutes: 1,
  languages: ['en'],
  needs: [],
  steps: [{ kind: 'free-text', id: 'report', question: inBothLanguages('Why?') }],
  reading: [],
  hash: '0',
}

function submission({ madeAt = '2026-01-01T00:00:00Z', text = 'Because.', pointsMax = 3 }): SubmissionGrade {
  const score = { points: 0, pointsMax, pointsPending: pointsMax }
  const step = {
    step: 'report',
    kind: 'free-text',
    passed: true,
    answer: { first: null, last: text },
  } as const
  const steps = [{ ...step, ...score, wasRight: null, attempts: null, run: null, items: [] }]
  const student = { student: 'Student 001', studentId: 'S001' }
  return {
    ...student,
    ...score,
    file: '',
    lab: 'lab',
    revision: '',
    madeAt,
    passed: true,
    steps,
    remarks: [],
  }
}

/** Starts a fresh app and grades one submission. */
async function mountGraded(
  grade: SubmissionGrade,
  entries: readonly TeacherPoints[],
  givePoints: AppApi['labs.givePoints'] = async () => undefined,
): Promise<VueWrapper> {
  installApp(
    fakeApp({
      'labs.grade': async () => grade,
      'labs.revisions': async () => [lab],
      'labs.teacherPoints': async () => ({ entries, acceptedRevisions: [], problem: null }),
      'labs.givePoints': givePoints,
      'labs.acceptRevision': async () => undefined,
    }),
  )
  const page = mounted(ClassView)
  await useClassResults().grade([new File(['{}'], `${entries.length}.handin`)])
  await flushPromises()
  return page
}

async function enter(page: VueWrapper, points: string): Promise<void> {
  const field = page.find<HTMLInputElement>('.give input')
  await field.setValue(points)
  await flushPromises()
}

async function storedPoints(): Promise<TeacherPoints[]> {
  const stored: TeacherPoints[] = []
  const page = await mountGraded(submission({}), [], async (answer, points) => {
    stored.push({ ...answer, points: points! })
  })
  await enter(page, '２。５')
  return stored
}

test('a remark on a live run stands above the table, and one on a copy in its row', async () => {
  const [remark, note] = [textFor('lab.hand-in.live', { step: '7' }), textFor('lab.hand-in.class.live')]
  const remarks = [remark, textFor('lab.hand-in.copied', { file: 'other.handin' })]
  const view = await mountGraded({ ...submission({}), remarks, routineRemarks: [{ remark, note }] }, [])
  expect(view.findAll('[data-testid=class-note]').map((line) => line.text())).toEqual([
    formatText(note, 'en'),
  ])
  expect(view.get('tbody').text()).toContain('other.handin')
  expect(view.get('tbody').text()).not.toContain('live')
})

test('points given for a free-text answer are restored after a restart, even under another file name', async () => {
  const page = await mountGraded(submission({}), await storedPoints())
  expect(page.find('td.points').text()).toBe('2.5 of 3 points')
  expect(page.text()).not.toContain('Earlier')
  await enter(page, '')
  expect(page.find('td.points').text()).toBe('0 of 3 points, 3 pending')
})

test.each([
  ['a resubmission', { madeAt: '2026-01-02T00:00:00Z' }, true],
  ['an edited text', { text: 'Therefore.' }, false],
  ['an answer with a changed maximum score', { pointsMax: 2 }, true],
])('%s is pending again, and earlier points for the same text are named', async (_, change, isNamed) => {
  const page = await mountGraded(submission(change), await storedPoints())
  expect(page.find('td.points').text()).toMatch(/^0 of (\d) points, \1 pending$/)
  expect(page.text().includes('Earlier you gave this student 2.5 of 3 points')).toBe(isNamed)
})

test.each([
  ['', '15', '', '0 of 3 points, 3 pending'],
  ['2', '15', '2', '2 of 3 points'],
  ['2', '1.5', '1.5', '1.5 of 3 points'],
])('with "%s" points, typing %s slowly leaves "%s"', async (before, typed, left, points) => {
  const page = await mountGraded(submission({}), [])
  await enter(page, before)
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const field = page.find<HTMLInputElement>('.give input')
  for (const text of ['1', typed]) {
    field.element.value = text
    await field.trigger('input')
    await vi.runOnlyPendingTimersAsync()
  }
  await field.trigger('blur')
  expect([field.element.value, page.find('td.points').text()]).toEqual([left, points])
})

test('an old revision is accepted in its row, and that can be taken back', async () => {
  const page = await mountGraded({ ...submission({}), oldRevision: 'unaccepted' }, [])
  for (const isAccepted of [true, false]) {
    await page.get('tbody [type=checkbox]').setValue(isAccepted)
    await flushPromises()
    expect(useClassResults().grades[0]!.oldRevision).toBe(isAccepted ? 'accepted' : 'unaccepted')
    expect(page.get('tbody').text().includes('only once the teacher accepts')).toBe(!isAccepted)
  }
})

test('points that cannot be stored are reported, and still count for the exports', async () => {
  const page = await mountGraded(submission({}), [], () => Promise.reject(new Error('The disk is full.')))
  await enter(page, '2')
  expect(useNotices().notices.at(-1)?.text).toMatch(/could not be stored.*The disk is full/)
  expect(useClassResults().grades[0]?.points).toBe(2)
})

test.each([
  ['30', ''],
  ['101 .. 200', ''],
  ['5..1', '"5..1" is not a number of seeds or a range, expected for example 100 or 1..100'],
  ['1..1001', 'seeds: 1..1001 is not a range of 1 to 1000 seeds'],
])('the seeds "%s" are read as on the command line', async (text, problem) => {
  installApp()
  const page = mounted(ClassView)
  await page.find('input.seeds').setValue(text)
  expect(
    page
      .findAll('[role=alert]')
      .map((alert) => alert.text())
      .join(),
  ).toBe(problem)
})

test('submissions that exceed a request are uploaded whole, and each is graded before the next upload replaces it', async () => {
  const calls: string[] = []
  installApp(
    fakeApp({
      'runs.upload': async (name) => String(calls.push(name)),
      'runs.send': async (upload, content) => void calls.push(`${upload}: ${atob(content).length}`),
      'labs.grade': async (file) => {
        calls.push(JSON.stringify(file))
        return submission({})
      },
      'labs.revisions': async () => [lab],
      'labs.teacherPoints': async () => ({ entries: [], acceptedRevisions: [], problem: null }),
    }),
  )
  const large = (name: string): File => new File([new Uint8Array(uploadChunkBytes + 1)], name)
  await useClassResults().grade([large('a.handin'), large('b.handin')])
  expect(calls).toEqual(
    [1, 5].flatMap((id, index) => [
      `submission-${index}.handin`,
      `${id}: ${uploadChunkBytes}`,
      `${id}: 1`,
      `{"upload":"${id}"}`,
    ]),
  )
})
