/** Validators for the points that a teacher gives for free text. */
import * as v from 'valibot'
import type { FreeTextId } from '../../core/lab/grading/teacher-points.ts'
import { id, list, numberWithin, record, text } from './field.ts'

export const pointsGuard = numberWithin(0, 1_000)

const members = {
  student: text(200),
  studentId: v.nullable(text(200)),
  lab: id,
  step: id,
  pointsMax: pointsGuard,
  textHash: text(16, 1),
  submissionHash: text(16, 1),
}

export const freeTextIdGuard = record(members) satisfies v.GenericSchema<unknown, FreeTextId>

export const teacherPointsGuard = record({
  entries: list(record({ ...members, points: pointsGuard }), Number.MAX_SAFE_INTEGER),
  acceptedRevisions: list(text(100, 1), 10_000),
})
