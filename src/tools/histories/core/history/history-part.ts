/** Merges the contents of one or several files into a history. */
import type { Ambiguity } from './ambiguity/ambiguity.ts'
import type { TextFormat } from './formats/history-format.ts'
import { HistoryParseError, parseError, quoted, startOf, type TextLocation } from './history-problem.ts'
import { mappedTarget } from './mapping/field-names.ts'
import { skipMeaning, type Mapping } from './mapping/mapping.ts'
import type { RecordKind } from './mapping/outcome-cells.ts'
import type { RecordFields } from './mapping/record-fields.ts'
import { namesColumn, scopeOf } from './mapping/value-translation.ts'
import type { DraftHistory, OperationDraft } from './operations/operation-draft.ts'
import type { TimeScale } from './operations/time-scale.ts'

/** The operations of one file. */
export interface HistoryPart extends DraftHistory {
  /** A name that distinguishes the files of one history. */
  readonly name: string
  readonly format: TextFormat
  readonly start: TextLocation
  readonly columns: RecordFields | null
  readonly times: TimeScale | null
  /** Whether Faultline's own format defines the meaning of the results. */
  readonly isSelfDescribing: boolean
  /** Whether the file has Jepsen's format or the documented one. */
  readonly isStandard: boolean
  /** Whether the file was read by the definition of its format, in which every other field is inert. */
  readonly isDeclared: boolean
  readonly kinds: readonly RecordKind[]
  /** For one of several files, the resolution of its timestamps. */
  readonly tick: number
  readonly orderAmbiguity: Ambiguity | null
  /** A CSV cell such as `1.10`, which was read as a number that is spelled differently. */
  readonly respelledNumber: string | null
}

/** A parse error in one of several files. */
export class PartParseError extends HistoryParseError {
  readonly part: number

  constructor(part: number, { problem }: HistoryParseError) {
    super(problem, problem.found, problem.expected)
    this.part = part
  }
}

/** Times that differ by this factor have different units. */
const unitRatioMin = 300

/**
 * Throws a HistoryParseError if the mapping names a column that no file has. A log need not have an ignored column, and
 * one in which nothing failed may lack the member for errors, unless another column may be the one that was meant.
 */
export function requireMappedColumns(
  parts: readonly HistoryPart[],
  { map = {}, values = {} }: Mapping,
): void {
  const names = [...new Set(parts.flatMap(({ columns }) => columns?.columns.map(({ name }) => name) ?? []))]
  const exists = (wanted: string): boolean =>
    names.some(
      (name) =>
        mappedTarget(name, { [wanted]: '' }) !== undefined ||
        (map[wanted] === 'members' && name.startsWith(`${wanted}.`)),
    )
  const hasUnmapped = parts.some(({ columns }) =>
    columns?.ignored.some(
      ({ name, source }) => source === null && !Object.keys(values).some((it) => namesColumn(it, name)),
    ),
  )
  const isForErrors = (name: string): boolean =>
    parts[0]!.format !== 'csv' &&
    (map[name] ?? 'outcome') === 'outcome' &&
    Object.hasOwn(values, name) &&
    Object.entries(values[name]!).every(([text, to]) => text === '' || /^(?:info|fail|absent)$/.test(to))
  const isRequired = (name: string): boolean =>
    !exists(name) && (hasUnmapped || !(map[name] === 'ignore' || isForErrors(name)))
  const absent =
    Object.keys(map).find(isRequired) ??
    // A column may occur only in the records that it skips.
    Object.keys(values).find(
      (subject) =>
        isRequired(subject) &&
        !exists(scopeOf(subject).name) &&
        !Object.values(values[subject]!).includes(skipMeaning),
    )
  if (absent === undefined) return
  throw parseError(parts[0]!.start, 'history.found.noColumnNamed', 'logFormat.expected.mappedColumns', {
    column: quoted(absent),
    names: names.slice(0, 20).join(', '),
  })
}

/** Returns the operations of all files in call order. Throws a PartParseError. */
export function mergedOperations(parts: readonly HistoryPart[]): OperationDraft[] {
  if (parts.length === 1) return parts[0]!.operations
  const contents = new Map<string, string>()
  for (const [partIndex, part] of parts.entries()) {
    const { operations, name } = part
    const error = (found: string, expected: string, file = ''): PartParseError =>
      new PartParseError(partIndex, parseError(startOf(operations[0]!), found, expected, { file }))
    if (part.times?.hasTimes !== true || part.order !== 'realtime')
      throw error('logFormat.found.untimedOperations', 'logFormat.expected.timeToMerge')
    if (hasOtherUnit(part, parts[0]!))
      throw error('logFormat.found.otherTimeScale', 'logFormat.expected.oneClock', parts[0]!.name)
    const sample = [...operations.slice(0, 50), operations.at(-1)!]
    const rows = sample.map((op) => [
      op.process !== name && op.process,
      op.f,
      op.key,
      op.input,
      op.output,
      op.call,
    ])
    const content = JSON.stringify([operations.length, rows])
    if (contents.has(content))
      throw error('logFormat.found.sameOperations', 'logFormat.expected.everyFileOnce', contents.get(content))
    contents.set(content, name)
    for (const op of operations) op.part = partIndex
  }
  separateProcesses(parts)
  return parts.flatMap(({ operations }) => operations).sort((a, b) => a.call - b.call)
}

/** The most by which a timestamp in the file with the coarsest clock lags behind one in the file with the finest. */
export function tickDifference(parts: readonly HistoryPart[]): number {
  const ticks = parts.map(({ tick }) => tick)
  return parts.length === 1 || parts[0]!.clock !== 'us' ? 0 : Math.max(...ticks) - Math.min(...ticks)
}

function hasOtherUnit(a: HistoryPart, b: HistoryPart): boolean {
  const differs = (x: number, y: number): boolean =>
    Math.min(x, y) > 0 && Math.max(x, y) >= unitRatioMin * Math.min(x, y)
  const [first, second] = [a.times!.firstTime, b.times!.firstTime]
  if (Math.min(first, second) >= 1e9) return differs(first, second)
  if (Math.min(a.operations.length, b.operations.length) < 3) return false
  const span = ({ operations }: HistoryPart): number => operations.at(-1)!.call - operations[0]!.call
  const latency = ({ operations }: HistoryPart): number =>
    operations.reduce((min, op) => Math.min(min, op.return - op.call), Infinity)
  return differs(span(a), span(b)) && differs(latency(a), latency(b))
}

/** Files often number their clients from 0, so a name that occurs in several files becomes one process per file. */
function separateProcesses(parts: readonly HistoryPart[]): void {
  const files = new Map<string, number>()
  for (const { operations } of parts)
    for (const process of new Set(operations.map((op) => op.process)))
      files.set(process, (files.get(process) ?? 0) + 1)
  for (const { name, operations } of parts)
    for (const op of operations) if (files.get(op.process)! > 1) op.process = `${name}:${op.process}`
}
