import type { Json } from '../../../../../core/base/json.ts'
import type { Outcome } from '../../../../../core/model/operation.ts'
import { parseError, describeValue, type TextLocation } from '../history-problem.ts'
import { eventTypeNamed } from '../mapping/field-names.ts'
import { optionsText, otherValues, skipMeaning } from '../mapping/mapping.ts'
import { isNoReply, isOutcome, outcomeFromName, normalizeWord } from '../mapping/outcome-names.ts'
import { retainCell, type Fields, type RecordFields } from '../mapping/record-fields.ts'
import { standardName } from '../mapping/standard-names.ts'
import { valueText } from '../../../../../core/history/value-text.ts'
import type { ReadingNotes } from '../reading-notes.ts'
import type { ClockTicks } from './clock-ticks.ts'
import type { TimeScale } from './time-scale.ts'

/** An invocation or a completion, as in a Jepsen history. */
export interface HistoryEvent {
  readonly location: TextLocation
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  /** Null if not recorded. `nemesis` injects faults and is not a client. */
  readonly process: string | null
  /** The operation's name. Null if the log has none, as for transactions in Elle's examples. */
  readonly f: string | null
  readonly value: Json
  /** The result, if a completion has it in a separate field; else null. */
  readonly output: Json
  /** The key, if it is recorded separately from the value, as in Porcupine's key-value logs; else undefined. */
  readonly key: Json | undefined
  /** Null where the entry has no time. */
  readonly timeUs: number | null
  /** The event's index in the file, or null. */
  readonly index: number | null
  /** Whether the outcome was inferred or translated, so that Jepsen's conventions do not apply. */
  readonly isImplied?: boolean
  readonly rest?: Fields['rest']
  readonly transaction?: Json | undefined
  readonly node?: string | undefined
  readonly isFinal?: boolean
}

export const nemesis = 'nemesis'

/** The context that the records of one file share. */
export interface RecordContext {
  readonly columns: RecordFields
  readonly times: TimeScale
  readonly ticks: ClockTicks
  readonly notes: ReadingNotes
  /** Whether the times must have a unit, as for a clock skew. */
  readonly needsUnit: boolean
  /** Whether the columns have the names of Jepsen's format or the documented one. */
  readonly isStandard: boolean
  /** The process of records that name none. */
  readonly process: string | null
  /** The node names seen so far, so that operations share one copy of each. */
  readonly nodes: Map<Json, string>
}

/** Converts a record to an event. Throws a HistoryParseError if it is not one. */
export function eventOf(fields: Fields, location: TextLocation, context: RecordContext): HistoryEvent {
  const { process = null, output = null, key, time = null, index = null } = fields
  const { columns, times } = context
  const type = typeOf(fields, location, context)
  // Jepsen's `time` counts nanoseconds from the start of the test, and its second second looks like Unix seconds.
  const mayBeJepsens =
    context.isStandard &&
    columns.columnOf('time')?.source === 'name' &&
    (index !== null || Number(time) < 1e12)
  const unitOf = (first: Json) =>
    columns.unitOf('time') ?? times.unitFor(first, 'ns', context.needsUnit || !mayBeJepsens)
  const isMappedResult =
    output !== null &&
    columns.columnOf('output')!.source === 'map' &&
    standardName(valueText(fields.f)) === 'read'
  if (index !== null && !Number.isInteger(index))
    throw parseError(location, 'history.found.index', 'history.expected.integer', {
      index: describeValue(index),
    })
  return {
    location,
    type,
    process: processName(process, location) ?? context.process,
    f: operationNameOf(fields, location),
    value: isMappedResult ? output : argumentOf(fields),
    output,
    key,
    timeUs: time === null ? null : times.read(time, unitOf(time), 'time', location),
    index: index as number | null,
    isImplied: type !== fields.type,
    rest: fields.rest,
    transaction: fields.transaction,
    node: nodeOf(fields, context),
    isFinal: isFinal(fields),
  }
}

export function isFinal({ final }: Fields): boolean {
  return final === true || final === 1
}

/** Returns the name of a record's node, if it has one. */
export function nodeOf({ node = null }: Fields, { nodes }: RecordContext): string | undefined {
  if (node === null || node === '' || typeof node === 'object') return undefined
  return nodes.get(node) ?? nodes.set(node, String(node)).get(node)
}

/** Returns the operation's name. It may be a number, since Go programs often number their operations. */
export function operationNameOf({ f = null }: Fields, location: TextLocation): string | null {
  if (f === null || typeof f === 'string') return f
  if (typeof f === 'number') return String(f)
  throw parseError(location, 'history.found.f', 'history.expected.operationName', { f: describeValue(f) })
}

/** The value, or `[from, to]` for a cas whose expected value has a column of its own. */
export function argumentOf({ f, value = null, expected }: Fields): Json {
  const isCas = expected !== undefined && typeof f === 'string' && standardName(f) === 'cas'
  return isCas && !Array.isArray(value) ? [expected, value] : value
}

function typeOf(fields: Fields, location: TextLocation, context: RecordContext): HistoryEvent['type'] {
  const { type = null } = fields
  if (type === 'invoke') return type
  if (!context.isStandard && outcomeFromName(type) === 'fail') retainFailure(fields, 'type', context)
  const phase = typeof type === 'string' && !isOutcome(type) ? eventTypeNamed(type) : null
  const stated = phase === 'return' ? 'ok' : (phase ?? parseOutcome(type, context.notes))
  if (stated !== undefined) return stated === 'ok' ? (recordedOutcome(fields, context) ?? stated) : stated
  const column = context.columns.columnOf('type')?.name
  if (column === undefined || type === null)
    throw parseError(location, 'history.found.recordWithoutType', 'history.expected.eventType')
  const isFirst = context.columns.rows.length === 1
  const names = [
    ...(isFirst ? ['invoke'] : isNoReply(valueText(type)) ? ['info'] : ['return', 'info', 'fail']),
    skipMeaning,
  ]
  const meanings = isFirst
    ? { [valueText(type)]: 'invoke', [otherValues]: 'return' }
    : { [valueText(type)]: 'info' }
  const values = { type: describeValue(type), options: optionsText({ values: { [column]: meanings } }) }
  const repairs = names.map((meaning) => ({ values: { [column]: { [valueText(type)]: meaning } } }))
  throw parseError(location, 'history.found.type', 'logFormat.expected.eventType', values).or(repairs)
}

/** Returns a record's outcome. A cell that leaves room for doubt is retained, so that its meaning can be tested. */
export function recordedOutcome(fields: Fields, context: RecordContext): Outcome | undefined {
  const { outcome = null, mappedOutcome } = fields
  const named = parseOutcome(outcome, context.notes)
  const column = context.columns.columnOf('outcome')
  if (named !== undefined && column !== undefined) (column.words ??= {})[outcome as string] = named
  if (named === 'fail' && !context.isStandard) retainFailure(fields, 'outcome', context)
  else if (named === undefined && column !== undefined && (outcome !== null || mappedOutcome === undefined))
    retainCell(fields, column, outcome ?? '')
  return named === 'fail' || (named === 'info' && mappedOutcome !== 'fail') ? named : (mappedOutcome ?? named)
}

/** Most clients log any exception as a failure. Only an abort certainly had no effect. */
function retainFailure(fields: Fields, field: 'type' | 'outcome', { columns }: RecordContext): void {
  if (normalizeWord(fields[field]!) !== 'aborted')
    retainCell(fields, columns.columnOf(field)!, fields[field]!)
}

/**
 * Returns the outcome that a word names. A synonym is reported in the notes, because `fail` asserts that the operation
 * had no effect.
 */
export function parseOutcome(word: Json, notes: ReadingNotes): Outcome | undefined {
  if (word === 'ok' || word === 'fail' || word === 'info') return word
  const outcome = outcomeFromName(word)
  if (outcome !== undefined && outcome !== normalizeWord(word))
    notes.add('history.outcomeSynonym', { word: describeValue(word), outcome }, normalizeWord(word))
  return outcome
}

/** Process names are shared by all operations of a process, because a million copies of `p3` would waste memory. */
const cachedProcessNames = Array.from({ length: 4096 }, (_, process) => `p${process}`)

/** Returns `p3` for process 3, and a name unchanged. */
export function processName(process: Json, location: TextLocation): string | null {
  if (typeof process === 'number' && Number.isInteger(process))
    return cachedProcessNames[process] ?? `p${process}`
  if (process === null || typeof process === 'string') return process
  throw parseError(location, 'history.found.process', 'history.expected.integerOrName', {
    process: describeValue(process),
  })
}
