/** Who uploaded a file, according to the course platform. Unlike the name inside the file, students cannot choose this. */
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { isUnreadable } from '../../text/unreadable.ts'
import { isSimilarName, normalizeId } from './student-name.ts'

export interface Account {
  /** As the platform writes it. Canvas drops the spaces and the case. */
  readonly name: string
  /** Email address and student number, which only Gradescope provides. */
  readonly ids: readonly string[]
}

export interface Uploader {
  readonly platform: 'canvas' | 'moodle' | 'gradescope'
  /** Canvas's user id, Moodle's participant or group number, or Gradescope's submission. */
  readonly id: string
  /** Several for a Gradescope group, and none under anonymous grading. */
  readonly accounts: readonly Account[]
  /** Only Canvas marks late uploads. */
  readonly isLate: boolean
}

/** The name and the id that a student typed. */
export interface Author {
  readonly student: string
  readonly studentId: string | null
}

/** Whether the file names one of the uploaders. True under anonymous grading, where nothing says otherwise. */
export function namesUploader({ student, studentId }: Author, { accounts }: Uploader): boolean {
  const isOwnId = (id: string): boolean =>
    studentId !== null && [id, id.split('@')[0]!].map(normalizeId).includes(normalizeId(studentId))
  return (
    accounts.length === 0 ||
    accounts.some(({ name, ids }) => ids.some(isOwnId) || isSimilarName(student, name))
  )
}

/** Says which of a submission's names had invalid bytes, and how to mend it; null if none had. */
export function unreadableName(grade: Author & { readonly uploader?: Uploader }): CatalogueText | null {
  if (isUnreadable(grade.student)) return textFor('grades.unreadableAuthor')
  const isDamaged = grade.uploader?.accounts.some(({ name }) => isUnreadable(name)) ?? false
  return isDamaged ? textFor('grades.unreadableUploader') : null
}

/** Equal for two uploads by the same account or group. */
export function uploaderKey({ platform, id, accounts }: Uploader): string {
  const ids = accounts.flatMap((account) => account.ids)
  // Moodle 4 numbers groups and participants separately.
  return JSON.stringify([
    platform,
    ids.length > 0 ? ids.toSorted() : [id, ...accounts.map(({ name }) => name)],
  ])
}

export function uploaderLabel({ id, accounts }: Uploader): string {
  return accounts.map(({ name, ids }) => `${name} [${ids[0] ?? id}]`).join(', ') || `[${id}]`
}
