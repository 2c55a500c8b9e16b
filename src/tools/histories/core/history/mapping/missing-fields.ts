/** A missing field whose default value would affect the verdict. */
import { textFor, type CatalogueText } from '../../../../../core/text/catalogue-text.ts'
import type { DraftHistory } from '../operations/operation-draft.ts'
import { isRead } from '../operations/operation-repairs.ts'
import type { HistoryField } from '../reading-report.ts'
import { namesOf, type Column, type RecordFields } from './record-fields.ts'
import { standardNames } from './standard-names.ts'

/**
 * Returns the required fields that no column holds. In a history of several files, the process may be omitted and
 * defaults to the file's name.
 */
export function absentFields(fields: RecordFields, isOneOfSeveral: boolean): HistoryField[] {
  const lacks = (field: HistoryField): boolean => fields.columnOf(field) === undefined
  if (fields.layout === 'events') return lacks('type') ? ['type'] : []
  const times = (['call', 'return'] as const).filter(lacks)
  return [
    ...(lacks('process') && !isOneOfSeveral ? (['process'] as const) : []),
    ...(lacks('f') && lacks('txn') ? (['f'] as const) : []),
    ...(times.length === 1 && !lacks('duration') ? [] : times),
  ]
}

/** Operations that need no value. */
const valuelessOperations = new Set(['acquire', 'release', 'delete'])

/**
 * Returns a missing field that an unrecognised column may hold, or null. An extra column or a missing field is harmless
 * by itself: a lock has no values, and a single register has no key.
 */
export function findMissingField(
  fields: RecordFields,
  { operations, order }: DraftHistory,
  isOneOfSeveral: boolean,
): [field: HistoryField, found: string, expected: string] | null {
  const lacks = (field: HistoryField): boolean => fields.columnOf(field) === undefined
  const { unrecognised, layout } = fields
  const isOperationLayout = layout === 'operations'
  const lacksValues = lacks('value') && lacks('txn')
  const lacksOutputs =
    isOperationLayout &&
    !isOneOfSeveral &&
    lacks('output') &&
    operations.some((op) => isRead(op) && op.outputKnown) &&
    operations.every((op) => !isRead(op) || op.output === null)
  const isTimed = isOperationLayout && order === 'realtime' && lacks('duration')
  // Whole operations whose times have unknown names look like completions without invocations.
  const hasOnlyStatus = order === 'completions' && !/^:?type$/.test(fields.columnOf('type')?.name ?? 'type')
  const needsValues =
    lacksValues &&
    ![...standardNames(operations).values()].every(
      (f) => valuelessOperations.has(f) || (f === 'read' && (isOneOfSeveral || !lacks('output'))),
    )
  const absent = Object.entries({
    process: lacks('process') && !isOneOfSeveral,
    f: lacks('f') && operations.some(({ f }) => f === 'unnamed'),
    value: needsValues,
    output: lacksOutputs,
    call: (isTimed && lacks('call')) || hasOnlyStatus,
    return: isTimed && lacks('return'),
  })
  const field = absent.find(([, isAbsent]) => isAbsent)?.[0] as HistoryField | undefined
  // `history/1` may leave out any field, but one end of an interval without the other is a mistake.
  const isOptional = fields.definition === 'collection' && lacks('call') === lacks('return')
  if (field !== undefined && unrecognised.length > 0 && !isOptional)
    return [field, 'history.found.noColumnButCandidates', 'logFormat.expected.mapOrIgnore']
  const hasWrites = lacksValues && operations.some(({ f }) => /^(write|put)$/i.test(f))
  return hasWrites ? ['value', 'history.found.noValueColumn', 'history.expected.writtenValues'] : null
}

/** A `--map` template for the error message, used when no mapping is known to work. */
export function mappingTemplate(fields: readonly HistoryField[], columns: readonly Column[]): CatalogueText {
  const template = fields.map((field) => `COLUMN=${field}`).join(',')
  if (fields.includes('return'))
    return textFor('logFormat.expected.columnsOrMapWithDuration', { template, names: namesOf(columns) })
  return textFor('logFormat.expected.columnsOrMap', { template, names: namesOf(columns) })
}
