import { groupBy } from '../../base/group-by.ts'
import type { Json } from '../../base/json.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { explain, fillMin, timing, type Explanation } from '../explanation.ts'
import { mappedTarget } from '../field-names.ts'
import { quoted } from '../history-problem.ts'
import { entryOf } from '../independent-keys.ts'
import type { HistoryPart } from '../history-part.ts'
import { optionsText, type Mapping } from '../mapping.ts'
import type { OperationDraft } from '../operation-draft.ts'
import type { HistoryField } from '../reading-report.ts'
import { standardNames } from '../standard-names.ts'
import { cellOf, hasValueMap, type Ambiguity, type ParsedLog } from './ambiguity.ts'
import { identityAmbiguity } from './identity-columns.ts'
import { outcomeAmbiguities } from './outcome-columns.ts'
import { placeholderAmbiguities, resultColumnAmbiguity, updateResultAmbiguities } from './result-columns.ts'

/**
 * Returns the questions that the mapping leaves open. The list ends with the first one that needs a rereading, because
 * the later ones depend on its answer. `hasOwnModel`: the user's model interprets the results.
 */
export function findAmbiguities(
  parts: readonly HistoryPart[],
  operations: readonly OperationDraft[],
  mapping: Mapping & { readonly hasOwnModel?: boolean },
): Ambiguity[] {
  const columns = parts.flatMap((part) => part.columns?.columns ?? [])
  const columnsOf = (field: HistoryField): string[] => [
    ...new Set(columns.flatMap((column) => (column.field === field ? [column.name] : []))),
  ]
  const retained = columns.flatMap(({ name, isRetained }) =>
    isRetained && !hasValueMap(mapping, name) ? [name] : [],
  )
  let explanation: Explanation<OperationDraft> | undefined
  const log: ParsedLog = {
    operations,
    names: standardNames(operations),
    mapping,
    isStandard: parts[0]!.isStandard,
    columnsOf,
    retained: [...new Set(retained)],
    explanation: () => (explanation ??= explain(operations)),
  }
  const unused = log.retained.filter(
    (name) => ![...columnsOf('outcome'), ...columnsOf('type')].includes(name),
  )
  const asksResults = mapping.hasOwnModel !== true && !parts.some((part) => part.isSelfDescribing)
  const found: Ambiguity[] = []
  const isDisputed = (column: string): boolean =>
    found.some(({ readings }) => readings[0]!.map?.[column] === 'ignore')
  const finders: (() => readonly (Ambiguity | null)[])[] = [
    () => [...unitAmbiguity(parts), ...numberAmbiguity(parts), ...timeAmbiguity(parts, operations)],
    () => (asksResults ? [resultColumnAmbiguity({ ...log, retained: unused })] : []),
    () =>
      asksResults ? [...updateResultAmbiguities({ ...log, retained: unused }), ...entryAmbiguity(log)] : [],
    () => outcomeAmbiguities(log).filter(({ kind }) => asksResults || kind !== 'result'),
    () => (asksResults ? placeholderAmbiguities(log) : []),
    () =>
      unused.map(
        (column) => timeColumnAmbiguity(log, column) ?? identityAmbiguity(log, column, isDisputed(column)),
      ),
    () => (parts.length === 1 ? [parts[0]!.orderAmbiguity] : []),
  ]
  for (const find of finders) {
    const more = find().filter((item) => item !== null)
    const assumed = more.find(({ needsRereading }) => needsRereading)
    if (assumed !== undefined) return [...found, assumed]
    found.push(...more)
  }
  return [...groupBy(found, ({ readings }) => optionsText(readings[0]!)).values()].map(merged)
}

/** The questions whose first reading ignores the same column are one question: what it holds. */
function merged([first, ...others]: readonly Ambiguity[]): Ambiguity {
  if (others.length === 0) return first!
  const [column] = Object.keys(first!.readings[0]!.map!)
  return {
    kind: first!.kind,
    question: textFor('logFormat.question.columnMeaning', { column: quoted(column!) }),
    readings: [first!.readings[0]!, ...[...others, first!].flatMap(({ readings }) => readings.slice(1))],
    needsRereading: false,
    isFirstBest: others.some(({ isFirstBest }) => isFirstBest),
  }
}

/**
 * Detects, in a log of events without times, a column of numbers or dates that increase within each process but not
 * from line to line.
 */
function timeColumnAmbiguity({ operations, columnsOf }: ParsedLog, column: string): Ambiguity | null {
  if (columnsOf('type').length === 0 || columnsOf('time').length > 0) return null
  const isBefore = (a: string, b: string): boolean =>
    Number.isNaN(Number(a)) ? a < b : Number(a) < Number(b)
  const latest = new Map<string, string>()
  let [last, goesBack] = ['', false]
  for (const op of operations.toSorted((a, b) => a.return - b.return || 0)) {
    const [process, cell] = [op.process, cellOf(op, column)]
    if (!/^\d[\d.:TZ+ -]*$/.test(cell) || (latest.has(process) && !isBefore(latest.get(process)!, cell)))
      return null
    goesBack ||= last !== '' && isBefore(cell, last)
    latest.set(process, (last = cell))
  }
  const question = textFor('logFormat.question.timeColumn', { column: quoted(column) })
  const readings: Mapping[] = [{ map: { [column]: 'ignore' } }, { map: { [column]: 'time' }, order: 'times' }]
  return goesBack ? { kind: 'order', question, readings, needsRereading: false } : null
}

/** Detects values that may contain their key: writes of `{"x": 1}` and `{"y": 2}` may go to one register, or to two. */
function entryAmbiguity({ operations, names, mapping, columnsOf }: ParsedLog): Ambiguity[] {
  const [column] = columnsOf('value')
  if (column === undefined || mappedTarget(column, mapping.map ?? {}) !== undefined) return []
  const keys = new Set<Json>()
  for (const { f, key, input } of operations) {
    if (key !== null) return []
    if (names.get(f) !== 'write') continue
    const entry = entryOf(input)
    if (entry === null) return []
    keys.add(entry[0])
  }
  const question = textFor('logFormat.question.keyInMap', { column: quoted(column) })
  const readings = ['value', 'entry'].map((target) => ({ map: { [column]: target } }))
  return keys.size < 2 ? [] : [{ kind: 'key', question, readings, needsRereading: false }]
}

/**
 * A logger may write its timestamp before or after the operation, and a duration without a unit need not have that of
 * the time beside it. Keeps the readings in which the durations fit the gaps between calls.
 */
function timeAmbiguity([first]: readonly HistoryPart[], operations: readonly OperationDraft[]): Ambiguity[] {
  const { columns, clock } = first!
  const [time, duration] = [columns?.columnOf('call'), columns?.columnOf('duration')]
  if (time === undefined || duration === undefined) return []
  const hasUnits = clock === 'us' || duration.source === 'map'
  const scales = [
    [1, '', ''],
    ...(hasUnits
      ? []
      : ([
          [1e-3, '_ms', '_us'],
          [1e3, '_ms', '_s'],
        ] as const)),
  ] as const
  const all = scales.flatMap(([scale, timeUnit, unit]) =>
    (time.isGuess ? ['call', 'return'] : ['call']).map((field) => ({
      map: { [time.name]: field + timeUnit, ...(!hasUnits && { [duration.name]: `duration${unit}` }) },
      ...timing(operations, field === 'return', scale),
    })),
  )
  const fitting = all.filter(({ overlaps }) => overlaps === 0)
  const fillMax = Math.max(...fitting.map(({ fill }) => fill ?? 0))
  const best = fitting.filter(({ fill }) => fillMax < fillMin || fill! > fillMax / 100)
  if (all.length === 1 || best.length === 0) return []
  const question = hasUnits
    ? textFor('logFormat.question.startOrEnd', { column: quoted(time.name) })
    : textFor('logFormat.question.layout', {
        columns: `${quoted(time.name)}, ${quoted(duration.name)}`,
        count: 2,
      })
  return [
    {
      kind: 'order',
      question,
      readings: best.map(({ map }) => ({ map })),
      needsRereading: best[0] !== all[0],
    },
  ]
}

/** Reports times that were assumed to be whole nanoseconds, although a later one has a fraction. */
function unitAmbiguity([first]: readonly HistoryPart[]): Ambiguity[] {
  const [unit, column] = [first!.times?.correctedUnit ?? null, first!.columns?.columnOf('time')?.name]
  if (unit === null || column === undefined) return []
  const question = textFor('logFormat.question.columnMeaning', { column: quoted(column) })
  return [
    { kind: 'order', question, readings: [{ map: { [column]: `time_${unit}` } }], needsRereading: true },
  ]
}

function numberAmbiguity(parts: readonly HistoryPart[]): Ambiguity[] {
  const text = parts.find(({ respelledNumber }) => respelledNumber !== null)?.respelledNumber
  if (text === undefined || text === null) return []
  const question = textFor('logFormat.question.sameValue', { first: text, second: String(Number(text)) })
  // No program prints a number as `1e10`, but a hash can look like that.
  const isHash = /^\d+e\d+$/.test(text)
  const order = isHash ? (['text', 'value'] as const) : (['value', 'text'] as const)
  return [
    { kind: 'number', question, readings: order.map((numbers) => ({ numbers })), needsRereading: isHash },
  ]
}
