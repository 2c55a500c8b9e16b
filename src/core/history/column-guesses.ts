/** Suggests columns for the fields that a log has under unknown names. A suggestion is printed, never applied. */
import { eventTypeNamed } from './field-names.ts'
import type { ColumnMap, HistoryField } from './reading-report.ts'
import type { RecordFields } from './record-fields.ts'
import { standardName } from './standard-names.ts'
import { isStatement } from './statement-groups.ts'

interface Sample {
  readonly name: string
  readonly cells: readonly string[]
}

/** A column for each of the fields, judged by the first records; null if one has none. */
export function guessedColumns(fields: RecordFields, wanted: readonly HistoryField[]): ColumnMap | null {
  const { rows, columns } = fields
  const samples = columns.map(({ name, source }, at) => ({
    name,
    source,
    cells: rows.map(({ cells }) => cells[at]!).filter((cell) => cell !== '' && cell !== 'null'),
  }))
  let free: Sample[] = samples.filter(({ source, cells }) => source === null && cells.length > 0)
  const map: { [column: string]: string } = {}
  const take = (field: HistoryField, sample: Sample | undefined): boolean => {
    if (sample === undefined) return false
    map[sample.name] = field
    free = free.filter((one) => one !== sample)
    return true
  }
  const isFull = ({ cells }: Sample): boolean => cells.length === rows.length
  const all = (test: (cell: string) => boolean) => (sample: Sample) =>
    isFull(sample) && sample.cells.every(test)
  const isWord = all((cell) => /^:?\p{L}[\p{L}_ -]*$/u.test(cell))
  const times = (): Sample[] =>
    free.filter(({ cells }) => cells.every((cell) => /^\d[\d.,:TZ+ -]*$/.test(cell)))
  const hasInterval = (): boolean => times().length >= (fields.columnOf('process') === undefined ? 3 : 2)
  const finders: { readonly [field in HistoryField]?: () => Sample | undefined } = {
    type: () =>
      free.find((one) => isWord(one) && eventTypeNamed(one.cells[0]!) === 'invoke') ??
      (hasInterval() ? undefined : free.find(isWord)),
    f: () =>
      free.find((one) => isWord(one) && one.cells.some((cell) => isStatement(standardName(cell)))) ??
      free.find(isWord),
    // Times tend to come last, the return after the call.
    return: () => times().at(-1),
    call: () => times().findLast(isFull),
    process: () => free.find(isFull),
  }
  const order = (['type', 'f', 'return', 'call', 'process'] as const).filter((field) =>
    wanted.includes(field),
  )
  if (!order.every((field) => take(field, finders[field]!()))) return null
  return Object.fromEntries(
    columns.flatMap(({ name }) => (Object.hasOwn(map, name) ? [[name, map[name]!]] : [])),
  )
}
