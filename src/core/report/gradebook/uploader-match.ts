/** Finds the gradebook rows of a submission from its uploader, and checks that the file does not name somebody else. */
import { isSameName, isSimilarName } from '../../lab/grading/student-name.ts'
import { studentLabel, type SubmissionGrade } from '../../lab/grading/submission.ts'
import {
  namesUploader,
  unreadableName,
  uploaderLabel,
  type Account,
  type Uploader,
} from '../../lab/grading/uploader.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Gradebook, GradebookStudent } from './gradebook.ts'
import { fullName, hasId, hasName, linesOf, matchStudent } from './student-match.ts'

export interface RowMatch {
  /** Several for a group. */
  readonly students: readonly GradebookStudent[]
  readonly note?: CatalogueText
  /** Why there is no row, or none for a member of the group. */
  readonly problem?: CatalogueText
}

/** The rows of an upload, and those of the students whom its file may name. */
interface UploadRows {
  readonly students: readonly GradebookStudent[]
  readonly authors: readonly GradebookStudent[]
  readonly problem?: CatalogueText
}

export function matchRows(grade: SubmissionGrade, gradebook: Gradebook): RowMatch {
  // Points depend on the student's own name, from which problems are drawn.
  const unreadable = unreadableName(grade)
  if (unreadable !== null) return { students: [], problem: unreadable }
  const match = rowsOfAuthor(grade, gradebook)
  // A change of name keeps the runs, so it must not pass a classmate's runs on.
  const name = grade.drawnFor?.runs ?? ''
  const owners = gradebook.students.filter((student) => hasName(student, name))
  if (
    match.students.length === 0 ||
    owners.length === 0 ||
    owners.some((owner) => match.students.includes(owner))
  )
    return match
  return { students: [], problem: textFor('grades.runsOfOtherRow', { name, lines: linesOf(owners) }) }
}

function rowsOfAuthor(grade: SubmissionGrade, gradebook: Gradebook): RowMatch {
  const { uploader } = grade
  const rows = uploader === undefined ? null : uploadRows(grade, uploader, gradebook)
  if (uploader === undefined || rows === null) {
    const { student, note } = matchStudent(grade, gradebook.students)
    if (student === null) return { students: [], problem: note }
    const remark = uploader === undefined ? note : textFor('grades.anonymousUploader')
    return { students: [student], ...(remark !== null && { note: remark }) }
  }
  const { authors, ...match } = rows
  if (match.students.length === 0 || gradebook.worksheet?.name === -1) return match
  const withId = gradebook.students.filter((student) => hasId(student, grade.studentId))
  const withName = gradebook.students.filter((student) => hasName(student, grade.student))
  const isAuthor = (student: GradebookStudent): boolean => authors.includes(student)
  const other = [withId, withName].find((named) => named.length > 0 && !named.some(isAuthor))
  const names = { uploader: match.students.map(fullName).join(', '), author: studentLabel(grade) }
  if (other !== undefined)
    return { students: [], problem: textFor('grades.namesOtherRow', { ...names, lines: linesOf(other) }) }
  const isOwn =
    withId.length > 0 ||
    authors.some((student) => isSimilarName(grade.student, fullName(student))) ||
    // The platform may know a name or an address that the gradebook does not show.
    (uploader.platform === 'gradescope' && namesUploader(grade, uploader))
  return isOwn ? match : { students: [], problem: textFor('grades.namesSomebodyElse', names) }
}

/** Null if the upload is anonymous and the gradebook does not have its number. */
function uploadRows(grade: SubmissionGrade, uploader: Uploader, gradebook: Gradebook): UploadRows | null {
  const { students } = gradebook
  const [account] = uploader.accounts
  const hasNumbers =
    gradebook.platform === uploader.platform && students.some(({ platformId }) => platformId !== '')
  const numbered = hasNumbers ? students.filter(({ platformId }) => platformId === uploader.id) : []
  const unique = (rows: readonly GradebookStudent[], label = uploaderLabel(uploader)): UploadRows => {
    if (rows.length === 1) return { students: rows, authors: rows }
    const problem =
      rows.length === 0
        ? textFor('grades.uploaderNotInGradebook', { uploader: label })
        : textFor('grades.uploaderOnSeveralLines', { uploader: label, lines: linesOf(rows) })
    return { students: [], authors: [], problem }
  }
  if (account === undefined) return hasNumbers && uploader.platform === 'moodle' ? unique(numbered) : null
  if (uploader.platform === 'moodle') {
    // The number may be that of a group, or of another assignment.
    const named = numbered.filter((student) => isSimilarName(fullName(student), account.name))
    // Moodle 3 gives each member of a group a copy, named `GROUP-NAME`. Moodle 4 has one, named after the group.
    const copies = students.filter(({ groups }) => groups.some((name) => account.name.startsWith(`${name}-`)))
    const member = numbered.filter((student) => copies.includes(student))
    const group = students.filter(({ groups }) => groups.some((name) => isSameGroup(name, account.name)))
    if (named.length === 0 && group.length > 0) return { students: group, authors: group }
    if (member.length === 1) return { students: member, authors: copies }
    const isConfirmed = (student: GradebookStudent): boolean =>
      gradebook.worksheet?.name === -1 || named.includes(student) || hasId(student, grade.studentId)
    if (hasNumbers) return unique(numbered.filter(isConfirmed))
  }
  if (hasNumbers) return unique(numbered)
  const members = uploader.accounts.map((member) =>
    unique(accountRows(member, grade, students), uploaderLabel({ ...uploader, accounts: [member] })),
  )
  const found = members.flatMap((member) => member.students)
  const problem = members.find((member) => member.problem !== undefined)?.problem
  return { students: found, authors: found, ...(problem !== undefined && { problem }) }
}

/** By id, or else by name. The id in the file tells namesakes apart. */
function accountRows(
  { name, ids }: Account,
  { studentId }: SubmissionGrade,
  students: readonly GradebookStudent[],
): GradebookStudent[] {
  const withId = students.filter((student) => ids.some((id) => hasId(student, id)))
  if (withId.length > 0) return withId
  const withName = students.filter((student) => isSameName(fullName(student), name))
  const candidates =
    withName.length > 0 ? withName : students.filter((student) => isSimilarName(fullName(student), name))
  const confirmed = candidates.filter((student) => hasId(student, studentId))
  return confirmed.length > 0 ? confirmed : withName
}

/** Moodle removes some punctuation from file names. */
function isSameGroup(cell: string, folder: string): boolean {
  const plain = (name: string): string => name.normalize('NFKC').replace(/[^\p{L}\p{N}]/gu, '')
  return plain(cell) !== '' && plain(cell) === plain(folder)
}
