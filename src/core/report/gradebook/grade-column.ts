/** Chooses the gradebook column of a lab, and the maximum to which its points are scaled. */
import { titleOf } from '../../lab/lab-names.ts'
import type { Lab } from '../../lab/lab.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { languages } from '../../text/language.ts'
import { withoutFormula } from '../csv.ts'
import { cellNumber, cellValue, setCell } from './csv-document.ts'
import type { Gradebook } from './gradebook.ts'
import { derivedHeading, itemName } from './platform-words.ts'

export interface ColumnRequest {
  readonly lab: string
  readonly title: string
  /** The lab's own maximum, which a new column gets. */
  readonly pointsMax: number
  /** The heading that the teacher gave, or a part of it. */
  readonly column?: string | undefined
  /** The maximum that the teacher gave, for a gradebook that states none. */
  readonly outOf?: number | undefined
}

export interface GradeColumn {
  readonly index: number
  /** The value of full marks. */
  readonly pointsMax: number
  readonly decimalSeparator: string
  /** The heading only contains the lab's title, so its grades may be those of another assignment. */
  readonly isInferred: boolean
  readonly note: CatalogueText
}

/** Adds a column to `gradebook` if the lab has none and the teacher named none. */
export function gradeColumn(
  gradebook: Gradebook,
  request: ColumnRequest,
  labs: readonly Lab[],
): GradeColumn | { readonly problem: CatalogueText } {
  const { header, worksheet } = gradebook
  const { title, column: name } = request
  if (worksheet !== null) return existingColumn(gradebook, worksheet.grade, request, false)
  const { exact, partial } =
    name === undefined ? columnsOfLab(gradebook, request.lab, labs) : columnsNamed(gradebook, name)
  const found = exact.length > 0 ? exact : partial
  const list = (columns: readonly number[]): string =>
    columns.map((index) => `“${cellValue(header, index)}”`).join(', ')
  if (found.length > 1)
    return {
      problem: textFor('grades.ambiguousColumn', { title, count: found.length, headers: list(found) }),
    }
  if (found.length === 1)
    return existingColumn(gradebook, found[0]!, request, name === undefined && exact.length === 0)
  // Moodle gives an imported column a maximum of its own choice.
  if (name === undefined && gradebook.isMoodleExport && request.outOf === undefined)
    return { problem: textFor('grades.unknownMaximum', { title, header: title }) }
  if (name === undefined) return addColumn(gradebook, request)
  return {
    problem: textFor('grades.noSuchColumn', { title, name, headers: list(pointColumns(gradebook)) || '–' }),
  }
}

interface Matches {
  readonly exact: readonly number[]
  readonly partial: readonly number[]
}

function columnsNamed(gradebook: Gradebook, name: string): Matches {
  const heading = (index: number): string => fold(cellValue(gradebook.header, index))
  const columns = pointColumns(gradebook)
  const whole = columns.filter((index) => heading(index) === fold(name))
  return {
    exact: whole.length > 0 ? whole : columns.filter((index) => itemName(heading(index)) === fold(name)),
    partial: columns.filter((index) => containsWords(heading(index), fold(name))),
  }
}

function columnsOfLab(gradebook: Gradebook, lab: string, labs: readonly Lab[]): Matches {
  const titlesOf = (id: string): string[] => languages.map((language) => fold(titleOf(id, labs, language)))
  const titles = [...new Set(labs.flatMap(({ id, title }) => (id === lab ? Object.values(title) : [])))].map(
    fold,
  )
  const names = [fold(lab), ...titles].map((name) => fold(withoutFormula(name)))
  const otherTitles = labs
    .flatMap(({ id }) => (id === lab ? [] : titlesOf(id)))
    .filter((other) => !titles.some((title) => title.includes(other)))
  const heading = (index: number): string => fold(cellValue(gradebook.header, index))
  const containsAny = (index: number, parts: readonly string[]): boolean =>
    parts.some((part) => containsWords(heading(index), part))
  const columns = pointColumns(gradebook)
  return {
    exact: columns.filter((index) =>
      [heading(index), itemName(heading(index))].some((name) => names.includes(name)),
    ),
    partial: columns.filter((index) => containsAny(index, titles) && !containsAny(index, otherTitles)),
  }
}

/** The columns that can hold points. */
function pointColumns({ header, students, studentColumns }: Gradebook): number[] {
  return header.cells
    .map((_, index) => index)
    .filter(
      (index) =>
        !studentColumns.includes(index) &&
        !derivedHeading.test(fold(cellValue(header, index))) &&
        !students.some(({ row }) => cellValue(row, index).endsWith('%')),
    )
}

function fold(text: string): string {
  return text.normalize('NFKC').toLowerCase().replaceAll('’', "'").replace(/\s+/g, ' ').trim()
}

/** "Lab 1" is not a part of "Lab 12". Chinese has no word boundaries. */
function containsWords(text: string, part: string): boolean {
  const escaped = RegExp.escape(part)
  return part !== '' && new RegExp(`(?<![a-z\\d](?=[a-z\\d]))${escaped}(?!(?<=[a-z\\d])[a-z\\d])`).test(text)
}

function addColumn(gradebook: Gradebook, { title, pointsMax: labMax, outOf }: ColumnRequest): GradeColumn {
  const { document, header, pointsPossible } = gradebook
  const [index, pointsMax, decimalSeparator] = [
    header.cells.length,
    outOf ?? labMax,
    decimalSeparatorOf(gradebook),
  ]
  for (const row of document.rows.slice(document.rows.indexOf(header)))
    if (row.cells.length === index) setCell(row, index, '')
  setCell(header, index, withoutFormula(title))
  if (pointsPossible !== undefined)
    setCell(pointsPossible, index, String(pointsMax).replace('.', decimalSeparator))
  const note = textFor('grades.addedColumn', { title, pointsMax })
  return { index, pointsMax, decimalSeparator, isInferred: false, note }
}

function existingColumn(
  gradebook: Gradebook,
  index: number,
  { title, outOf }: ColumnRequest,
  isInferred: boolean,
): GradeColumn | { readonly problem: CatalogueText } {
  const { pointsPossible, worksheet, students } = gradebook
  const header = cellValue(gradebook.header, index)
  const maximumRow = worksheet === null ? pointsPossible : students[0]?.row
  const written = maximumRow === undefined ? '' : cellValue(maximumRow, worksheet?.maximum ?? index)
  if (written !== '' && cellNumber(written) === null)
    return { problem: textFor('grades.invalidColumnMaximum', { title, line: maximumRow!.line, written }) }
  const pointsMax = cellNumber(written) || outOf
  if (pointsMax === undefined) return { problem: textFor('grades.unknownMaximum', { title, header }) }
  const note = textFor('grades.filledColumn', { header, pointsMax })
  return { index, pointsMax, decimalSeparator: decimalSeparatorOf(gradebook), isInferred, note }
}

function decimalSeparatorOf({ document, worksheet, students }: Gradebook): string {
  const maximum =
    worksheet === null || students.length === 0 ? '' : cellValue(students[0]!.row, worksheet.maximum)
  const hasCell = (pattern: RegExp): boolean =>
    document.rows.some((row) => row.cells.some((_, index) => pattern.test(cellValue(row, index))))
  // A cell such as 1,2 may also be a list of sections, so a decimal point anywhere decides.
  return /[.,]/.exec(maximum)?.[0] ?? (hasCell(/^\d+,\d\d?$/) && !hasCell(/^\d+\.\d\d?$/) ? ',' : '.')
}
