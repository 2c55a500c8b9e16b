import type { Json } from '../../../../../core/base/json.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { fillMin, isUnitTooSmall, timing } from '../explanation.ts'
import { mappedTarget } from '../mapping/field-names.ts'
import { quoted } from '../history-problem.ts'
import { entryOf } from '../operations/independent-keys.ts'
import type { HistoryPart } from '../history-part.ts'
import { contradicts, type Mapping } from '../mapping/mapping.ts'
import type { OperationDraft } from '../operations/operation-draft.ts'
import { namesColumn } from '../mapping/value-translation.ts'
import { cellOf, type Ambiguity, type ParsedLog } from './ambiguity.ts'
import { codeAmbiguity, columnCodes, type Code } from './outcome-columns.ts'
import { processColumnAmbiguity } from './process-column.ts'
import { placeholderAmbiguity, resultColumnAmbiguity, updateResults } from './result-columns.ts'
import { unusedColumnAmbiguity } from './unused-columns.ts'

/**
 * Returns the questions that the mapping leaves open. The list ends with the first one that needs a rereading, because
 * the later ones depend on its answer. No reading contradicts `given`, the user's own part of the mapping.
 * `hasOwnModel`: the user's model interprets the results.
 */
export function findAmbiguities(
  parts: readonly HistoryPart[],
  log: ParsedLog,
  given: Mapping & { readonly hasOwnModel?: boolean },
): Ambiguity[] {
  const { operations } = log
  const hasDefinedResults = given.hasOwnModel === true || parts.some((part) => part.isSelfDescribing)
  const results = hasDefinedResults ? [] : log.columnsOf('output', 'value').slice(0, 1)
  const updates = results.flatMap((column) => [...log.names.keys()].map((f) => updateResults(log, column, f)))
  const codes = [
    ...updates.filter((item) => Array.isArray(item)),
    ...log.retained.map((name) => columnCodes(log, name)),
  ].filter((own) => !own.some((code) => overridesOutcome(log, given, code)))
  // All that report failures form one question, because a status and its error describe the same operation.
  const failing = codes.filter((own) => own.some(({ meanings }) => meanings[0] !== 'ok'))
  const unclear = (isWanted: (subject: string) => boolean): Ambiguity[] =>
    codes
      .filter((own) => !failing.includes(own) && own.some(({ subject }) => isWanted(subject)))
      .flatMap(codeAmbiguity)
  const finders: (() => readonly (Ambiguity | null)[])[] = [
    () => [...numberAmbiguity(parts), ...timeAmbiguity(parts, operations)],
    () => results.flatMap((column) => [...resultColumnAmbiguity(log, column), ...entryAmbiguity(log)]),
    () => updates.flatMap((item) => (Array.isArray(item) ? [] : item)),
    () => [...codeAmbiguity(failing.flat()), ...unclear((subject) => !log.unused.includes(subject))],
    () => results.flatMap((column) => placeholderAmbiguity(log, column)),
    ...log.unused.map((name) => () => unusedColumnAmbiguity(log, name, unclear((it) => it === name)[0])),
    () => (parts.length === 1 ? [parts[0]!.orderAmbiguity] : []),
    () => processColumnAmbiguity(log),
  ]
  const found: Ambiguity[] = []
  for (const find of finders) {
    const more = find().flatMap((item) => (item === null ? [] : consistentWith(given, item)))
    const assumed = more.find(({ needsRereading }) => needsRereading)
    if (assumed !== undefined) return [...found, assumed]
    found.push(...more)
  }
  return found
}

/** Drops the readings that contradict the user's mapping. The question goes if the first one does, or none is left. */
function consistentWith(given: Mapping, ambiguity: Ambiguity): Ambiguity[] {
  const readings = ambiguity.readings.filter((reading) => !contradicts(given, reading))
  if (readings.length === ambiguity.readings.length) return [ambiguity]
  const isOpen = readings[0] === ambiguity.readings[0] && (readings.length > 1 || ambiguity.needsRereading)
  const { weakest: _index, ...rest } = ambiguity
  return isOpen ? [{ ...rest, readings }] : []
}

/** Whether an unused column would decide operations whose outcome the user has already put in another column. */
function overridesOutcome(log: ParsedLog, { map = {}, values = {} }: Mapping, code: Code): boolean {
  if (!log.unused.includes(code.subject) || mappedTarget(code.subject, map) !== undefined) return false
  const holders = () => log.operations.filter((op) => cellOf(op, code.subject) === code.text)
  return log.columnsOf('outcome').some((name) => {
    const hasValues = Object.keys(values).some((subject) => namesColumn(subject, name))
    if (code.meanings.every((to) => to === 'ok') || (!hasValues && mappedTarget(name, map) === undefined))
      return false
    // An operation retains its cell unless that is understood.
    return holders().some((op) => op.outcome !== 'info' && op.rest?.[name] === undefined)
  })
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
  return keys.size < 2 ? [] : [{ question, readings, needsRereading: false }]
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
  const units = hasUnits ? [''] : ['', '_us', '_s']
  const all = units.flatMap((unit, index) =>
    (time.isGuess ? ['call', 'return'] : ['call']).map((field) => ({
      map: { [time.name]: field + (unit && '_ms'), ...(!hasUnits && { [duration.name]: `duration${unit}` }) },
      unit,
      ...timing(operations, field === 'return', [1, 1e-3, 1e3][index]),
    })),
  )
  const fitting = all.filter(({ overlaps }) => overlaps === 0)
  const fillMax = Math.max(...fitting.map(({ fill }) => fill ?? 0))
  const best = fitting.filter(({ fill }) => fillMax < fillMin || fill! > fillMax / 100)
  if (all.length === 1 || best.length === 0 || (best[0]!.unit === '_us' && isUnitTooSmall(fillMax))) return []
  const [column, other] = [quoted(time.name), quoted(duration.name)]
  const question = hasUnits
    ? textFor('logFormat.question.startOrEnd', { column })
    : textFor('logFormat.question.layout', { columns: `${column}, ${other}`, count: 2 })
  return [{ question, readings: best.map(({ map }) => ({ map })), needsRereading: best[0] !== all[0] }]
}

function numberAmbiguity(parts: readonly HistoryPart[]): Ambiguity[] {
  const text = parts.find(({ respelledNumber }) => respelledNumber !== null)?.respelledNumber
  if (text === undefined || text === null) return []
  const question = textFor('logFormat.question.sameValue', { first: text, second: String(Number(text)) })
  // No program prints a number as `1e10`, but a hash can look like that.
  const isHash = /^\d+e\d+$/.test(text)
  const order = isHash ? (['text', 'value'] as const) : (['value', 'text'] as const)
  return [{ question, readings: order.map((numbers) => ({ numbers })), needsRereading: isHash }]
}
