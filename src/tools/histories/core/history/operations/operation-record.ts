/**
 * Parses records that hold a whole operation: a CSV row, a line of `history/1`, or a JSON or EDN map with a call and a
 * return.
 */
import type { Json } from '../../../../../core/base/json.ts'
import type { Outcome } from '../../../../../core/model/operation.ts'
import type { CollectionHeader } from '../formats/collection-line.ts'
import { parseError, quoted, describeValue, type TextLocation } from '../history-problem.ts'
import { optionsText } from '../mapping/mapping.ts'
import type { Fields } from '../mapping/record-fields.ts'
import { valueText } from '../../../../../core/history/value-text.ts'
import type { TimeUnit } from '../reading-report.ts'
import { withoutColons, withoutReadResults, withReadPlaceholders } from './event-pairing.ts'
import {
  argumentOf,
  nodeOf,
  parseOutcome,
  operationNameOf,
  processName,
  recordedOutcome,
  type RecordContext,
} from './history-event.ts'
import type { OperationDraft } from './operation-draft.ts'

/**
 * Converts a record to an operation. `position` is its index among the operations, which orders a `history/1` without
 * times. Throws a HistoryParseError.
 */
export function operationOf(
  fields: Fields,
  location: TextLocation,
  position: number,
  header: CollectionHeader | null,
  context: RecordContext,
): OperationDraft {
  const { call, end } = intervalOf(fields, location, header, context)
  const recorded = header === null ? recordedOutcome(fields, context) : outcomeOf(fields, location, context)
  const outcome =
    end === null && header === null && fields.mappedOutcome !== undefined
      ? 'info'
      : (recorded ?? (end === null ? 'info' : 'ok'))
  const process = processName(fields.process ?? null, location) ?? context.process
  if (process === null)
    throw parseError(location, 'history.found.noProcess', 'history.expected.integerOrName')
  const lacksTime = call === null || (end === null && outcome !== 'info')
  if (lacksTime && header === null)
    throw call === null
      ? parseError(location, 'history.found.noCall', 'history.expected.invocationTime')
      : parseError(location, 'history.found.outcomeWithoutReturn', 'history.expected.completionTime', {
          outcome,
        })
  if (lacksTime && header?.order === 'realtime')
    context.notes.count('history.untimedAreInstantaneous', location.line)
  const isTransaction = header === null ? fields.txn !== undefined : header.kind === 'txn'
  const contentOf = isTransaction ? transactionContent : operationContent
  const { f, key, input, output, outputKnown } = contentOf(fields, outcome, location)
  const start = call ?? end ?? (header?.unit === 'ns' ? position / 1000 : position)
  const returned = outcome === 'info' ? Infinity : (end ?? start)
  const operation: OperationDraft = {
    index: 0,
    process,
    f,
    key,
    input,
    output,
    outputKnown,
    call: start,
    return: returned,
    outcome,
    node: nodeOf(fields, context),
    line: location.line,
    rest: fields.rest,
    // A client that logs the time of its timeout may continue afterwards, so that outcome counts as implied.
    isImplied:
      header === null &&
      (outcome === 'info' ? end !== null || fields.outcome !== outcome : recorded === undefined),
  }
  if (outcome === 'info' && operation.isImplied) operation.gaveUpAt = Math.max(start, end ?? start)
  if (fields.duration !== undefined) operation.asWritten = { call: start, return: end ?? returned }
  return operation
}

/** Returns the call and return times. One of them may be derived from the other and a duration. */
function intervalOf(
  fields: Fields,
  location: TextLocation,
  header: CollectionHeader | null,
  context: RecordContext,
): { readonly call: number | null; readonly end: number | null } {
  const { columns, times, ticks } = context
  const call = timeOf('call', fields.call, location, header, context)
  const end = timeOf('return', fields.return, location, header, context)
  const { duration = null } = fields
  if (duration === null || (call === null) === (end === null)) return { call, end }
  const [, digits, suffix] = /^(\d*\.?\d+(?:e[+-]?\d+)?) ?(ns|[uµμ]s|ms|s)?$/i.exec(valueText(duration)) ?? []
  if (digits === undefined)
    throw parseError(location, 'logFormat.found.duration', 'history.syntax.number', {
      duration: describeValue(duration),
    })
  const durationColumn = columns.columnOf('duration')!
  const time = columns.columnOf(call === null ? 'return' : 'call')!
  const unit = (suffix?.toLowerCase().replace(/[µμ]/, 'u') as TimeUnit | undefined) ?? durationColumn.unit
  const span = times.scaleDuration(Number(digits), unit)
  if (span !== null) {
    ticks.observe(
      valueText(fields.call ?? fields.return),
      times.unitLength,
      digits,
      times.scaleDuration(1, unit)!,
    )
    return call === null ? { call: end! - span, end } : { call, end: call + span }
  }
  const { name, field } = unit === null ? durationColumn : time
  const repairs = ['s', 'ms', 'us', 'ns'].map((guess) => ({ map: { [name]: `${field!}_${guess}` } }))
  const values = { name: quoted(name), options: optionsText(repairs[1]!) }
  throw parseError(location, 'logFormat.found.noUnit', 'logFormat.expected.timeUnit', values).or(repairs)
}

function timeOf(
  field: 'call' | 'return',
  time: Json | undefined,
  location: TextLocation,
  header: CollectionHeader | null,
  { columns, times }: RecordContext,
): number | null {
  if (time === undefined || time === null) return null
  const unit = columns.unitOf(field) ?? header?.unit ?? times.unitFor(time, null, header === null)
  return times.read(time, unit, field, location)
}

function outcomeOf(fields: Fields, location: TextLocation, { notes }: RecordContext): Outcome {
  const { outcome = null, mappedOutcome } = fields
  const named = mappedOutcome ?? parseOutcome(outcome, notes)
  if (named === undefined)
    throw parseError(location, 'history.found.outcome', 'history.expected.outcome', {
      outcome: describeValue(outcome),
    })
  return named
}

type OperationContent = Pick<OperationDraft, 'f' | 'key' | 'input' | 'output' | 'outputKnown'>

function operationContent(fields: Fields, outcome: Outcome, location: TextLocation): OperationContent {
  const { key = null, output = null, outputKnown = true } = fields
  const f = operationNameOf(fields, location)
  const value = argumentOf(fields)
  if (f === null) throw parseError(location, 'history.found.noF', 'history.expected.operationName')
  const isKnown = outcome === 'ok' && outputKnown !== false
  const input = f === 'txn' ? withReadPlaceholders(value) : value
  return { f, key, input, output: isKnown ? output : null, outputKnown: isKnown }
}

function transactionContent(fields: Fields, outcome: Outcome, location: TextLocation): OperationContent {
  const { txn = null, outputKnown } = fields
  if (!Array.isArray(txn))
    throw parseError(location, 'history.found.txn', 'history.expected.stepList', { txn: describeValue(txn) })
  const isKnown = outcome === 'ok' && outputKnown !== false
  const [input, output] = [withoutReadResults(withoutColons(txn)), isKnown ? withoutColons(txn) : null]
  return { f: 'txn', key: null, input, output, outputKnown: isKnown }
}
