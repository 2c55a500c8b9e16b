/** Recognizes the CSV export of a Canvas or Moodle gradebook, Moodle's grading worksheet or a class list, and finds its students. */
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { classListColumns } from './class-list.ts'
import {
  cellNumber,
  cellValue,
  isWellQuoted,
  parseCsvDocument,
  type CsvDocument,
  type CsvRow,
} from './csv-document.ts'
import { hasWorksheetHeading, isLocked, worksheetColumns, type WorksheetColumns } from './moodle-worksheet.ts'

export interface GradebookStudent {
  readonly row: CsvRow
  readonly givenName: string
  readonly familyName: string
  /** The institution's id for the student; often empty. */
  readonly number: string
  /** Every cell that identifies the student: that number, login, email address. */
  readonly ids: readonly string[]
  /** The number in the names of the student's uploads; empty in Moodle's gradebook export. */
  readonly platformId: string
  /** The cells that may name the student's group. */
  readonly groups: readonly string[]
  /** Whether the platform would ignore a new grade. */
  readonly isLocked: boolean
}

export interface Gradebook {
  /** A class list is like Moodle's gradebook export: neither has the numbers that uploads are named by. */
  readonly platform: 'canvas' | 'moodle'
  /** Whether it has, like Moodle's export, the two parts of a name in two columns, and no row of maxima. */
  readonly isMoodleExport: boolean
  readonly document: CsvDocument
  readonly header: CsvRow
  /** Canvas's row with the maximum of each assignment. */
  readonly pointsPossible: CsvRow | undefined
  readonly worksheet: WorksheetColumns | null
  /** The columns that identify a student. */
  readonly studentColumns: readonly number[]
  readonly students: readonly GradebookStudent[]
}

/** The column indexes, with -1 for a missing column. `given` is -1 if a single cell holds "Family, Given". */
interface Layout {
  readonly given: number
  readonly family: number
  readonly number: number
  readonly ids: readonly number[]
  /** Canvas's user id, or the participant in a worksheet. */
  readonly platformId: number
  readonly groups: readonly number[]
  readonly worksheet: WorksheetColumns | null
}

/** Rows above the header, such as Excel's `sep=;`, are kept. */
const headerRowMax = 10

export function readGradebook(text: string): Gradebook | { readonly problem: CatalogueText } {
  const documents = ([',', ';', '\t'] as const).map((delimiter) => parseCsvDocument(text, delimiter))
  // Headings that are recognized, in any row, outrank a guess from the cells.
  for (const layoutOf of [namedLayout, headedLayout, worksheetLayout, translatedMoodleLayout])
    for (const document of documents)
      for (const [index, header] of document.rows.slice(0, headerRowMax).entries()) {
        const body = document.rows.slice(index + 1)
        const layout = layoutOf(header, body)
        if (layout !== null) return gradebookOf(document, header, body, layout)
      }
  const names = documents
    .flatMap(({ rows }) => rows.slice(0, headerRowMax))
    .find((row) => classListColumns(row).name !== -1)
  return {
    problem: names ? textFor('grades.listWithoutIds', { line: names.line }) : textFor('grades.notGradebook'),
  }
}

function namedLayout(header: CsvRow): Layout | null {
  const names = header.cells.map((_, index) => cellValue(header, index).toLowerCase().replace(/[\s_]/g, ''))
  const column = (...candidates: string[]): number => names.findIndex((name) => candidates.includes(name))
  const given = column('firstname')
  const family = given === -1 ? column('student') : column('lastname', 'surname')
  const idNames = ['sisuserid', 'idnumber', 'sisloginid', 'integrationid', 'emailaddress', 'username', 'id']
  const known = idNames.map((name) => column(name)).filter((index) => index !== -1)
  if (family === -1 || known.length === 0) return null
  const ids = [...new Set([...known, classListColumns(header).number])].filter((index) => index !== -1)
  const platformId = given === -1 || column('section', 'sisuserid', 'sisloginid') !== -1 ? column('id') : -1
  const number = column('sisuserid', 'idnumber')
  return { given, family, number, ids, platformId, groups: [column('group', 'groups')], worksheet: null }
}

/** A header with names and ids is that of a class list, unless it also has a worksheet's own columns. */
function headedLayout(header: CsvRow, body: readonly CsvRow[]): Layout | null {
  const list = classListLayout(header)
  if (list === null) return null
  const layout = worksheetLayout(header, body)
  if (!layout?.worksheet) return list
  const { participant, maximum } = layout.worksheet
  const hasGradeAndMaximum = maximum !== -1 && !list.ids.includes(participant)
  return hasWorksheetHeading(header) || hasGradeAndMaximum ? layout : list
}

function worksheetLayout(header: CsvRow, body: readonly CsvRow[]): Layout | null {
  const worksheet = worksheetColumns(header, body)
  if (worksheet === null) return null
  const { name, ids, participant, groups } = worksheet
  const number = ids.find((id) => !body.some((row) => cellValue(row, id).includes('@'))) ?? -1
  return { given: -1, family: name, number, ids, platformId: participant, groups, worksheet }
}

function classListLayout(header: CsvRow): Layout | null {
  const { name, given, family, number, email } = classListColumns(header)
  const names = given !== -1 && family !== -1 ? { given, family } : { given: -1, family: name }
  const ids = [number, email].filter((index) => index !== -1)
  // Under the wrong delimiter, all headings are in one cell.
  if (names.family === -1 || ids.length === 0 || ids.includes(names.family)) return null
  return { ...names, number, ids, platformId: -1, groups: [], worksheet: null }
}

/** Moodle translates its header, but by default keeps the order: the two names, the ID number, and later the address. */
function translatedMoodleLayout(header: CsvRow, [first]: readonly CsvRow[]): Layout | null {
  const addressIn = (row: CsvRow): number =>
    row.cells.findIndex((_, index) => /^[^\s@,;]+@[^\s@,;]+$/.test(cellValue(row, index)))
  const address = first === undefined || addressIn(header) !== -1 ? -1 : addressIn(first)
  if (address < 2) return null
  const number = address === 2 ? -1 : 2
  return { given: 0, family: 1, number, ids: [2, address], platformId: -1, groups: [], worksheet: null }
}

function gradebookOf(
  document: CsvDocument,
  header: CsvRow,
  body: readonly CsvRow[],
  layout: Layout,
): Gradebook | { readonly problem: CatalogueText } {
  const pointsPossible = body.find((row) =>
    row.cells.some((_, index) => /^points\spossible$/i.test(cellValue(row, index))),
  )
  const students = body
    .filter((row) => row !== pointsPossible)
    .map((row) => studentOf(row, layout))
    .filter(({ platformId }) => layout.worksheet === null || platformId !== '')
    // Blank lines and Canvas's row of posting policies name nobody.
    .filter(
      ({ givenName, familyName, platformId, ids }) =>
        givenName + familyName + platformId !== '' || ids.length > 0,
    )
  for (const { cells, line } of [header, ...students.map(({ row }) => row)]) {
    if (!cells.every(isWellQuoted)) return { problem: textFor('grades.unclosedQuote', { line }) }
    if (cells.length !== header.cells.length)
      return {
        problem: textFor('grades.wrongCellCount', {
          line,
          count: cells.length,
          expected: header.cells.length,
        }),
      }
  }
  const { given, family, ids, platformId, worksheet } = layout
  if (worksheet !== null) {
    const maxima = new Set(students.map(({ row }) => cellNumber(cellValue(row, worksheet.maximum)) ?? 0))
    if (maxima.size > 1 || maxima.has(0)) return { problem: textFor('grades.worksheetWithoutMaximum') }
  }
  const platform = worksheet === null && platformId !== -1 ? 'canvas' : 'moodle'
  return {
    platform,
    isMoodleExport: given !== -1 && pointsPossible === undefined,
    document,
    header,
    pointsPossible,
    worksheet,
    studentColumns: [given, family, ...ids],
    students,
  }
}

function studentOf(row: CsvRow, layout: Layout): GradebookStudent {
  const { given, family, number, ids, platformId, groups, worksheet } = layout
  const values = (columns: readonly number[]): string[] =>
    columns.map((column) => cellValue(row, column)).filter((value) => value !== '')
  const [familyName = '', ...rest] =
    given === -1 ? cellValue(row, family).split(',') : [cellValue(row, family), cellValue(row, given)]
  return {
    row,
    givenName: rest.join(',').trim(),
    familyName,
    number: cellValue(row, number),
    ids: values(ids).flatMap((cell) => [cell, ...plainId(cell)]),
    platformId: cellValue(row, platformId).replace(/\.0$|\D/g, ''),
    groups: values(groups),
    isLocked: worksheet !== null && isLocked(row, worksheet),
  }
}

/** The id in a cell that marks it as text, such as `="007"` or `'007`, or that formats all its digits as a number. */
function plainId(cell: string): string[] {
  const text = /^="(.*)"$|^'(.*)$|^(\d+)[.,]00?$/.exec(cell)
  if (text !== null) return [text[1] ?? text[2] ?? text[3]!]
  const [, whole, fraction = '', exponent] = /^(\d)[.,](\d+)e\+?(\d+)$/i.exec(cell) ?? []
  if (fraction.length === Number(exponent)) return [whole + fraction]
  return /^\d{1,3}(\.\d{3})+$/.test(cell) ? [cell.replaceAll('.', '')] : []
}
