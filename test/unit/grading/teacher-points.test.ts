import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { TeacherPointsStore } from '../../../src/host/labs/grading/teacher-points-store.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

const student = { student: 'Student 001', studentId: null }
const answer = { ...student, lab: 'lab', step: 'report', pointsMax: 3, textHash: 'a', submissionHash: 'b' }
const resubmitted = { ...answer, submissionHash: 'c' }

test('points are stored, replaced and removed for each submission', () => {
  const path = join(scratchFolder(), 'teacher-points.json')
  const store = new TeacherPointsStore(path)
  store.set(answer, 1)
  store.set(resubmitted, 2)
  store.set(answer, 0)
  const entries = [
    { ...resubmitted, points: 2 },
    { ...answer, points: 0 },
  ]
  expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({ format: 2, entries, acceptedRevisions: [] })
  new TeacherPointsStore(path).set(resubmitted, null)
  expect(new TeacherPointsStore(path).read()).toEqual({
    entries: [entries[1]],
    acceptedRevisions: [],
    problem: null,
  })
  expect(() => store.set(answer, 3.5)).toThrow('3.5')
})

test('a revision is accepted and withdrawn, beside the points of format 1', () => {
  const path = join(scratchFolder(), 'teacher-points.json')
  const entries = [{ ...answer, points: 1 }]
  writeFileSync(path, JSON.stringify({ format: 1, entries }))
  const store = new TeacherPointsStore(path)
  for (const revision of ['a', 'b', 'b']) store.accept(revision, true)
  store.accept('a', false)
  expect(new TeacherPointsStore(path).read()).toEqual({ entries, acceptedRevisions: ['b'], problem: null })
})

test('a file that is corrupt or of a newer format is reported and kept', () => {
  vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  const path = join(scratchFolder(), 'teacher-points.json')
  writeFileSync(path, '{"format": 1, "entr')
  expect(new TeacherPointsStore(path).read().problem?.key).toBe('file.unreadableBackedUp')
  expect(readFileSync(`${path}.broken`, 'utf8')).toBe('{"format": 1, "entr')
  writeFileSync(path, '{"format": 99}')
  expect(() => new TeacherPointsStore(path).set(answer, 1)).toThrow('newer version')
  expect(readFileSync(path, 'utf8')).toBe('{"format": 99}')
})
