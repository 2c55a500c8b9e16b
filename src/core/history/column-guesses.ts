/** Guesses columns for the fields that a log has under unknown names. A candidate is tried before it is suggested. */
import { isAnnotation } from './field-names.ts'
import { skipMeaning, withMapping, type Mapping } from './mapping.ts'
import { operationInName } from './mapping-candidates.ts'
import type { HistoryField, ReadingReport } from './reading-report.ts'
import { isKnownOperation } from './standard-names.ts'

/** The cells of one column in the first records. */
interface ColumnSample {
  readonly name: string
  readonly field: HistoryField | null
  readonly isUnmapped: boolean
  readonly cells: readonly string[]
  readonly filled: readonly string[]
}

const candidatesMax = 60
/** The maximum number of event types: an invocation, and up to three kinds of completion. */
const eventTypesMax = 4

/** Returns mappings that supply the fields that a rejected log lacks, the most likely first. */
export function columnCandidates(report: ReadingReport, isOneOfSeveral: boolean): Mapping[] {
  const { columns, rows, missing, layout } = report
  const samples = columns.map(({ name, field, source }, index): ColumnSample => {
    const cells = rows.map((row) => (row.cells[index] === 'null' ? '' : row.cells[index]!))
    const isUnmapped = source === null || (field === 'node' && source !== 'map')
    return { name, field, isUnmapped, cells, filled: cells.filter((cell) => cell !== '') }
  })
  const unmapped = samples.filter(({ isUnmapped }) => isUnmapped)
  const columnFor = (field: HistoryField): ColumnSample | undefined =>
    samples.find((item) => item.field === field)
  const mappingsFor = (field: HistoryField, candidates: readonly ColumnSample[]): Mapping[] =>
    candidates.map(({ name }) => ({ map: { [name]: field } }))
  const missingField = missing.find((field) => field === 'value' || field === 'output')
  if (missingField !== undefined) {
    const named = unmapped.filter(
      ({ name, filled }) => !isAnnotation(name) && !(filled.length > 0 && filled.every(isBoolean)),
    )
    // The choice of key decides whether reads are stale, so a key is suggested only if the cells are paths or URLs.
    const paths = named.filter(({ cells }) => cells.every((cell) => /^(?:\w+:\/)?\/[^\s?]*$/.test(cell)))
    const keys = missingField === 'value' && columnFor('key') === undefined ? mappingsFor('key', paths) : []
    // A value tends to follow the columns that name its object.
    return combinations([[...keys, {}], mappingsFor(missingField, named.toReversed())])
  }
  const complete = unmapped.filter(({ cells, filled }) => filled.length === cells.length && cells.length > 0)
  const words = complete.filter(({ cells }) => cells.every((cell) => /^:?\p{L}[\p{L}_ .-]*$/u.test(cell)))
  const verbs = words.filter(({ cells }) =>
    cells.some((cell) => isKnownOperation(cell) || operationInName(cell) !== null),
  )
  const choices: Mapping[][] = []
  const type = missing.includes('call') ? undefined : columnFor('type')
  if (type === undefined) {
    const [call, end] = [columnFor('call') ?? columnFor('time'), columnFor('return')]
    const timeFieldCount = [call, end, columnFor('duration')].filter((item) => item !== undefined).length
    const events = end === undefined ? words.flatMap(eventTypeMappings) : []
    if (timeFieldCount < 2 || layout === 'events')
      choices.push([...events, ...intervalMappings(unmapped, call, end, timeFieldCount)])
  }
  if (type !== undefined && isOneOfSeveral && columnFor('time') === undefined)
    choices.push(
      mappingsFor(
        'time',
        complete.filter(({ cells }) => cells.every((cell) => numberIn(cell) > 0)),
      ),
    )
  if ((columnFor('f') ?? columnFor('txn')) === undefined)
    choices.push(mappingsFor('f', verbs.length > 0 ? verbs : words))
  const names = complete.filter(({ cells }) => !cells.every(isBoolean))
  if (columnFor('process') === undefined && !isOneOfSeveral) choices.push(mappingsFor('process', names))
  const candidates = choices.length === 0 ? [] : combinations(choices).slice(0, candidatesMax)
  // A start-up line, unlike the first operation, has a name that no other record has.
  const { name, cells: [first = '', ...others] = [] } = columnFor('f') ?? type ?? {}
  const isStartUp = first !== '' && others.length > 0 && !others.includes(first) && !isKnownOperation(first)
  return isStartUp ? [...candidates, { values: { [name!]: { [first]: skipMeaning } } }] : candidates
}

function isBoolean(cell: string): boolean {
  return /^(?:true|false)$/i.test(cell)
}

/** Returns all combinations of one mapping from each list in which no column is used twice. */
function combinations(choices: readonly (readonly Mapping[])[]): Mapping[] {
  const isDisjoint = (a: Mapping, b: Mapping): boolean =>
    Object.keys(b.map ?? {}).every((name) => !Object.hasOwn(a.map ?? {}, name))
  return choices.reduce<Mapping[]>(
    (all, candidates) =>
      all
        .slice(0, candidatesMax)
        .flatMap((item) =>
          candidates.filter((next) => isDisjoint(item, next)).map((next) => withMapping(item, next)),
        ),
    [{}],
  )
}

/**
 * Returns the mapping that treats the column as the event type, if it fits. A log of events begins with an invocation,
 * and no prefix of the log has more completions than invocations.
 */
function eventTypeMappings({ name, filled }: ColumnSample): Mapping[] {
  const distinct = [...new Set(filled)]
  let pendingCount = 0
  const isBalanced = filled.every((cell) => (pendingCount += cell === filled[0] ? 1 : -1) >= 0)
  const fits =
    isBalanced && distinct.length > 1 && distinct.length <= eventTypesMax && !distinct.some(isKnownOperation)
  return fits ? [{ map: { [name]: 'type' } }] : []
}

/** Pairs of a call and a return, the closest first; then pairs of a time and a duration. */
function intervalMappings(
  unmapped: readonly ColumnSample[],
  call: ColumnSample | undefined,
  end: ColumnSample | undefined,
  timeFieldCount: number,
): Mapping[] {
  const numeric = unmapped.filter(
    ({ filled }) => filled.length > 0 && filled.every((cell) => /^\d[\d.,:TZ+ /-]*(?:[nuµm]?s)?$/.test(cell)),
  )
  const times = numeric.filter(({ filled }) => new Set(filled).size > filled.length / 2)
  const calls = call === undefined ? times.filter(({ cells }) => !cells.includes('')) : [call]
  const named = (item: ColumnSample, field: string): Mapping =>
    item.isUnmapped ? { map: { [item.name]: field } } : {}
  const pairs = calls
    .flatMap((a) => (end === undefined ? times : [end]).map((b) => ({ a, b, gap: meanGap(a, b) })))
    .filter(({ a, b, gap }) => a !== b && gap >= 0)
    .sort((x, y) => magnitude(y.a) - magnitude(x.a) || x.gap - y.gap)
    .map(({ a, b }) => withMapping(named(a, 'call'), named(b, 'return')))
  const latest = calls.toSorted((a, b) => magnitude(b) - magnitude(a))
  if (call === undefined && end === undefined && timeFieldCount === 1)
    return latest.map((item) => named(item, 'call'))
  const durationMappings = (end === undefined ? latest.slice(0, 1) : [end]).flatMap((time) =>
    numeric
      .filter((item) => item !== time)
      .map((item) => withMapping(named(time, 'call'), named(item, 'duration'))),
  )
  return [...pairs, ...durationMappings]
}

function numberIn(cell: string): number {
  return /^\d{4}[-/]/.test(cell) ? Date.parse(cell) : Number(cell.replace(',', '.'))
}

/** Returns the order of magnitude of a column. Timestamps have more digits than ids, values and durations. */
function magnitude({ filled }: ColumnSample): number {
  return Math.round(Math.log10(1 + Math.max(...filled.map(numberIn))) / 3)
}

/** Returns the mean time from call to return; negative if some return is before its call. */
function meanGap(call: ColumnSample, end: ColumnSample): number {
  const gaps = end.cells.flatMap((cell, index) =>
    cell === '' ? [] : [numberIn(cell) - numberIn(call.cells[index]!)],
  )
  return gaps.every((gap) => gap >= 0) ? gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length : -1
}
