/** Lists columns for the fields that a log has under unknown names. Trying a candidate shows whether it explains the log. */
import type { HistoryField, ReadColumn, ReadingReport } from '../reading-report.ts'
import { isAnnotation, namesDuration } from './field-names.ts'
import { skipMeaning, withMapping, type Mapping } from './mapping.ts'
import { isHttpStatus } from './outcome-names.ts'
import { isKnownOperation, operationInName } from './standard-names.ts'

/** The cells of one column in the first records. */
interface Sample extends ReadColumn {
  readonly isFree: boolean
  readonly cells: readonly string[]
}

const candidatesMax = 60

/** Returns mappings that supply the fields that a rejected log lacks, the most likely first. */
export function columnCandidates(report: ReadingReport, isOneOfSeveral: boolean): Mapping[] {
  const { columns, rows, missing, layout } = report
  const samples = columns.map((column, index): Sample => {
    const cells = rows.map((row) => (row.cells[index] === 'null' ? '' : row.cells[index]!))
    return { ...column, cells, isFree: column.source !== 'map' && (column.field ?? 'node') === 'node' }
  })
  const free = samples.filter(({ isFree, cells }) => isFree && !/^(?:true|false)+$/i.test(cells.join('')))
  const having = (pattern: RegExp): Sample[] =>
    free.filter(({ cells }) => cells.every((cell) => pattern.test(cell)))
  const columnFor = (field: HistoryField): Sample | undefined => samples.find((item) => item.field === field)
  const lacking = missing.find((field) => field === 'value' || field === 'output')
  // A value tends to follow the columns that name its object.
  const named = free.filter(({ name }) => !isAnnotation(name))
  if (lacking !== undefined) return named.toReversed().map(as(lacking))
  const words = having(/^:?\p{L}[\p{L}_ .-]*$/u)
  const verbs = words.filter(({ cells }) => cells.some((f) => isKnownOperation(f) || operationInName(f)))
  const type = missing.includes('call') ? undefined : columnFor('type')
  const [call, end] = [columnFor('call') ?? columnFor('time'), columnFor('return')]
  const timeCount = [call, end, columnFor('duration')].filter(Boolean).length
  const numbers = having(/^(?:\d[\d.,:TZ+ /-]*(?:[nuµm]?s)?)?$/).filter(({ cells }) => cells.some(Boolean))
  const events = end === undefined ? words.filter(mayHoldEventTypes).map(as('type')) : []
  const choices: Mapping[][] = []
  if (type === undefined && (timeCount < 2 || layout === 'events'))
    choices.push([...events, ...intervalMappings(numbers, timeCount, call, end)])
  if (type !== undefined && isOneOfSeveral && call === undefined) choices.push(numbers.map(as('time')))
  if (!columnFor('f') && !columnFor('txn')) choices.push((verbs.length > 0 ? verbs : words).map(as('f')))
  const hasProcess = columns.some(({ field, isAlsoProcess }) => field === 'process' || isAlsoProcess)
  if (!hasProcess && !isOneOfSeveral) choices.push(processMappings(having(/./), samples))
  const candidates = choices.length === 0 ? [] : choices.reduce(combinations)
  // A start-up line, unlike the first operation, has a name that no other record has.
  const { name, cells: [first = '', ...others] = [] } = columnFor('f') ?? type ?? {}
  const isStartUp = first !== '' && others.length > 0 && !others.includes(first) && !isKnownOperation(first)
  return isStartUp ? [...candidates, { values: { [name!]: { [first]: skipMeaning } } }] : candidates
}

function as(field: HistoryField, unit: string | null = null): (column: Sample) => Mapping {
  return ({ name, isFree }) => (isFree ? { map: { [name]: unit === null ? field : `${field}_${unit}` } } : {})
}

/** If no column is free, one whose values the user has mapped to outcomes may serve as the process too. */
function processMappings(free: Sample[], all: Sample[]): Mapping[] {
  const outcomes = all.filter(({ field, source }) => field === 'outcome' && source === 'map')
  return (free.length > 0 ? free : outcomes).map(({ name }) => ({ map: { [name]: 'process' } }))
}

/** Returns the combinations of one mapping from each list in which no column is used twice. */
function combinations(first: Mapping[], second: Mapping[]): Mapping[] {
  const isDisjoint = (a: Mapping, b: Mapping): boolean =>
    Object.keys(b.map ?? {}).every((name) => !a.map?.[name])
  const all = first.flatMap((a) => second.filter((b) => isDisjoint(a, b)).map((b) => withMapping(a, b)))
  return all.slice(0, candidatesMax)
}

/** An invocation comes first, there are up to three kinds of completion, and no prefix has more of them. */
function mayHoldEventTypes({ cells }: Sample): boolean {
  const { size } = new Set(cells)
  let pendingCount = 0
  const isBalanced = cells.every((cell) => (pendingCount += cell === cells[0] ? 1 : -1) >= 0)
  return isBalanced && size > 1 && size <= 4 && !cells.some(isKnownOperation)
}

/** Pairs of a call and a return, then pairs of a time and a duration. Times have more digits than other numbers. */
function intervalMappings(numbers: Sample[], timeCount: number, call?: Sample, end?: Sample): Mapping[] {
  const digits = ({ cells }: Sample): number => Math.round(Math.max(...cells.map((cell) => cell.length)) / 3)
  const times = numbers.filter(({ cells }) => new Set(cells).size > cells.filter(Boolean).length / 2)
  const calls = call === undefined ? times.sort((a, b) => digits(b) - digits(a)) : [call]
  // A single time may be either end of its operation.
  const anchors = (all: Sample[]): Mapping[] => [...all.map(as('call')), ...all.map(as('return'))]
  if (call === undefined && end === undefined && timeCount === 1) return anchors(calls)
  const numberIn = (cell: string): number =>
    /^\d{4}[-/]/.test(cell) ? Date.parse(cell) : Number(cell.replace(',', '.'))
  const follows = (a: Sample, b: Sample): boolean =>
    a !== b && b.cells.every((cell, row) => cell === '' || numberIn(cell) >= numberIn(a.cells[row]!))
  const ends = (a: Sample): Mapping[] =>
    (end ? [end] : times).filter((b) => follows(a, b)).map(as('return', a.unit))
  // A logger's level and a status are small numbers too, and so is a count that starts at 0.
  const isMeasured = ({ cells }: Sample): boolean =>
    new Set(cells).size > 1 && !cells.includes('0') && !cells.every(isHttpStatus)
  const durations = numbers.filter((column) => namesDuration(column.name) || isMeasured(column))
  return [
    ...calls.flatMap((a) => combinations([as('call', end?.unit)(a)], ends(a))),
    ...combinations(anchors(end ? [end] : calls.slice(0, 1)), durations.map(as('duration'))),
  ]
}
