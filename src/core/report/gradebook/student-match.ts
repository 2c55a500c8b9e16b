/** Finds a gradebook row by the name and id in a file. If the match is ambiguous, it returns no row and a reason. */
import type { RosterEntry } from '../../lab/grading/canvas-download.ts'
import { isSameName, normalizeId } from '../../lab/grading/student-name.ts'
import type { Author } from '../../lab/grading/uploader.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { cellNumber } from './csv-document.ts'
import type { Gradebook, GradebookStudent } from './gradebook.ts'

export type StudentMatch =
  | { readonly student: GradebookStudent; readonly note: CatalogueText | null }
  | { readonly student: null; readonly note: CatalogueText }

export function matchStudent(
  { student: name, studentId }: Author,
  students: readonly GradebookStudent[],
): StudentMatch {
  const nameMatches = students.filter((student) => hasName(student, name))
  if (studentId === null) {
    if (nameMatches.length === 1) return { student: nameMatches[0]!, note: null }
    return unmatched(
      nameMatches.length === 0
        ? textFor('grades.noIdAndUnknownName')
        : textFor('grades.noIdAndAmbiguousName', { lines: linesOf(nameMatches) }),
    )
  }
  const idMatches = students.filter((student) => hasId(student, studentId))
  const both = idMatches.filter((student) => nameMatches.includes(student))
  if (both.length === 1) return { student: both[0]!, note: null }
  if (idMatches.length > 1)
    return unmatched(textFor('grades.idOnSeveralLines', { lines: linesOf(idMatches) }))
  const [owner] = idMatches
  if (owner !== undefined)
    return nameMatches.length === 0
      ? { student: owner, note: textFor('grades.matchedById', { owner: fullName(owner) }) }
      : unmatched(
          textFor('grades.idAndNameDisagree', { owner: fullName(owner), lines: linesOf(nameMatches) }),
        )
  const [rewritten] = [...nameMatches, ...students].flatMap(
    (student) => rewrittenIdProblem(student, studentId) ?? [],
  )
  if (rewritten !== undefined) return unmatched(rewritten)
  if (nameMatches.length === 0) return unmatched(textFor('grades.notInGradebook'))
  if (nameMatches.length === 1 && nameMatches[0]!.number === '')
    return {
      student: nameMatches[0]!,
      note: textFor('grades.matchedByName'),
    }
  return unmatched(textFor('grades.onlyNameInGradebook', { lines: linesOf(nameMatches) }))
}

/** A spreadsheet shows a long number as `2.0263E+11`, drops leading zeros, and saves what it shows. */
function rewrittenIdProblem({ ids, row: { line } }: GradebookStudent, typedId: string): CatalogueText | null {
  const id = normalizeId(typedId)
  if (!/^\d+$/.test(id)) return null
  for (const written of ids) {
    const digits = /^\d[.,]?(\d{0,20})e\+?\d+$/i.exec(written)?.[1]
    if (digits !== undefined && Number(Number(id).toExponential(digits.length)) === cellNumber(written))
      return textFor('grades.idRounded', { line, written })
    if (written === id.replace(/^0+/, '')) return textFor('grades.idWithoutZeros', { line, written })
  }
  return null
}

export function rosterOf({ platform, students }: Gradebook): RosterEntry[] {
  return students.map((student) => ({
    name: fullName(student),
    canvasId: platform === 'canvas' ? student.platformId : '',
    ids: student.ids,
  }))
}

export function fullName({ givenName, familyName }: GradebookStudent): string {
  return `${givenName} ${familyName}`.trim()
}

function unmatched(note: CatalogueText): StudentMatch {
  return { student: null, note }
}

export function hasName(student: GradebookStudent, name: string): boolean {
  return isSameName(fullName(student), name)
}

export function hasId({ ids }: GradebookStudent, id: string | null): boolean {
  return id !== null && ids.map(normalizeId).includes(normalizeId(id))
}

export function linesOf(students: readonly GradebookStudent[]): string {
  return students.map(({ row }) => row.line).join(', ')
}
