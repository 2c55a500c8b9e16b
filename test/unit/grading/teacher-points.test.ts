import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { noDecisions } from '../../../src/core/lab/grading/teacher-points.ts'
import { parseMarksFile, TeacherPointsStore } from '../../../src/host/labs/grading/teacher-points-store.ts'
import { storedFormats } from '../../../src/host/stored-formats.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

const author = { student: 'Student 001', studentId: null, lab: 'lab' }

function sheet(edits: Record<string, number>, points: number | null, comment = '') {
  const mark = {
    step: 'report',
    work: 'a+b',
    pointsMax: 3,
    points,
    comment,
    markedAt: '2026-01-02T00:00:00Z',
    edits,
  }
  return { submission: 'first', ...author, madeAt: '2026-01-01T00:00:00Z', runKeys: [], marks: [mark] }
}

test.each([
  ['has seen it replaces it', sheet({ a: 1, b: 1 }, 2, 'Two'), { points: 2, comment: 'Two' }],
  ['has seen it can withdraw it', sheet({ a: 2 }, null), { points: null, comment: '' }],
  [
    'has not seen it joins it',
    sheet({ b: 1 }, 2, 'Two'),
    { points: 1, otherPoints: [2], comment: 'One\n\nTwo' },
  ],
  ['has not seen it but agrees changes nothing', sheet({ b: 1 }, 1), { points: 1, comment: 'One' }],
])('a mark is stored, and a writer who %s', (_, second, expected) => {
  const path = join(scratchFolder(), 'teacher-points.json')
  const first = sheet({ a: 1 }, 1, 'One')
  // A file that is merged twice, or after a later one, changes nothing.
  for (const added of [first, second, first, second]) new TeacherPointsStore(path).mark([added])
  const [{ points, comment, otherPoints }] = new TeacherPointsStore(path).read().sheets[0]!.marks
  expect({ points, comment, otherPoints }).toEqual(expected)
})

test('points above the maximum are refused, also in a file of marks', () => {
  const sheets = [sheet({ a: 1 }, 3.5)]
  expect(() => new TeacherPointsStore(join(scratchFolder(), 'teacher-points.json')).mark(sheets)).toThrow(
    'maximum of 3',
  )
  const file = { kind: 'faultline-marks', format: 1, ...noDecisions }
  expect(parseMarksFile(JSON.stringify(file))).toEqual(noDecisions)
  expect(() => parseMarksFile(JSON.stringify({ ...file, sheets }))).toThrow('maximum of 3')
  expect(() => parseMarksFile(JSON.stringify({ ...file, format: 3 }))).toThrow('Upgrade Faultline')
  expect(() => parseMarksFile('{"format": 3}')).toThrow('not a file of marks')
})

test('a revision is accepted and withdrawn, beside the points of format 1', () => {
  const path = join(scratchFolder(), 'teacher-points.json')
  const entries = [{ ...author, step: 'report', pointsMax: 3, textHash: 'a', submissionHash: 'b', points: 1 }]
  writeFileSync(path, JSON.stringify({ format: 1, entries }))
  const store = new TeacherPointsStore(path)
  for (const revision of ['a', 'b', 'b']) store.accept('acceptedRevisions', [revision], true)
  store.accept('acceptedRevisions', ['a'], false)
  expect(new TeacherPointsStore(path).read()).toEqual({
    ...noDecisions,
    entries,
    acceptedRevisions: ['b'],
    problem: null,
  })
})

test('a file that is corrupt or of a newer format is reported and kept', () => {
  vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  const path = join(scratchFolder(), 'teacher-points.json')
  writeFileSync(path, '{"format": 1, "entr')
  expect(new TeacherPointsStore(path).read().problem?.key).toBe('file.unreadableBackedUp')
  expect(readFileSync(`${path}.broken`, 'utf8')).toBe('{"format": 1, "entr')
  writeFileSync(path, '{"format": 99}')
  expect(() => new TeacherPointsStore(path).mark([sheet({ a: 1 }, 1)])).toThrow('newer version')
  expect(readFileSync(path, 'utf8')).toBe('{"format": 99}')
})

test('a write that replaces one sheet validates it, and gives the same file as a write of all', () => {
  const path = join(scratchFolder(), 'teacher-points.json')
  const store = new TeacherPointsStore(path)
  const other = { ...sheet({ a: 1 }, 1, '$& 多\n  "sheets": []'), submission: 'second' }
  for (const sheets of [[], [sheet({ a: 1 }, 1), other], [sheet({ a: 2 }, 2, 'Two')]]) {
    store.mark(sheets)
    const whole = { format: storedFormats.teacherPoints, ...store.file.content }
    expect(readFileSync(path, 'utf8')).toBe(`${JSON.stringify(whole, null, 2)}\n`)
  }
  const invalid = [sheet({ a: 3 }, 3.5)]
  expect(() => store.mark(invalid)).toThrow('maximum of 3')
  expect(() => store.mark(invalid)).toThrow('maximum of 3')
  expect(new TeacherPointsStore(path).read().sheets).toEqual([sheet({ a: 2 }, 2, 'Two'), other])
})
