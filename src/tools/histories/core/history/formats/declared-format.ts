/**
 * The formats that are read by their definition: Jepsen's, `history/1`, and the documented fields with `outcome`. In
 * these, a field that the definition does not name is inert.
 */
import { layoutOf, recogniseColumn } from '../mapping/field-names.ts'
import { isDefinedWord, parseFlag } from '../mapping/outcome-names.ts'
import type { Members, RecordFields } from '../mapping/record-fields.ts'
import { standardNames } from '../mapping/standard-names.ts'
import type { OperationDraft } from '../operations/operation-draft.ts'
import { isRead } from '../operations/operation-repairs.ts'
import type { ColumnMap, HistoryField, RecordLayout } from '../reading-report.ts'

/** Returns the layout of the declared format that a table's header or a log's first record has, or null. */
export function declaredLayoutOf(
  names: readonly string[],
  map: ColumnMap,
  first: Members | null,
): RecordLayout | null {
  const nameOf = (layout: RecordLayout, field: HistoryField): string | undefined =>
    names.find((name) => {
      const own = recogniseColumn(name, layout, {})
      return (
        own.source === 'name' && own.field === field && recogniseColumn(name, layout, map).field === field
      )
    })
  const has = (...fields: HistoryField[]): boolean =>
    fields.some((it) => nameOf('operations', it) !== undefined)
  if (has('process') && has('f', 'txn') && has('outcome') && has('call', 'return')) return 'operations'
  const type = nameOf('events', 'type')
  if (type === undefined) return null
  if (first === null ? layoutOf(names, map) !== 'events' : !isDefinedWord(first[type] ?? null)) return null
  // Elle's examples may leave out `f` and `process`.
  const isComplete = has('process') && (has('f') || Array.isArray(first?.['value']))
  return isComplete || names.every((name) => /^(?:type|process|f|value|index|time)$/.test(name))
    ? 'events'
    : null
}

/**
 * Whether the log lacks a field and has a synonym of it, or keeps fields inside its values. It then has a format of its
 * own, and the definition would lose its keys, results or times. `operations` is null before the first record.
 */
export function hasOwnFieldNames(
  fields: RecordFields,
  operations: readonly OperationDraft[] | null,
): boolean {
  const lacks = (field: HistoryField): boolean => fields.columnOf(field) === undefined
  const isNeeded = (field: HistoryField): boolean => {
    if (field === 'duration') return lacks('call') || lacks('return')
    if (field === 'output') return operations !== null && !hasResultsInValues(operations, fields)
    if (fields.layout === 'operations') return field !== 'call' || lacks('return') || lacks('duration')
    // Jepsen has the outcome in `type`.
    return field !== 'outcome'
  }
  return fields.columns.some(({ name, source, synonymOf }) =>
    source !== 'map' && /^(?:value|output)\./i.test(name)
      ? true
      : synonymOf !== undefined && lacks(synonymOf) && isNeeded(synonymOf),
  )
}

/**
 * Whether no operation needs a further column for its result. A completion may have any result under `value`, but that
 * of a cas or a lock usually repeats the argument, so flags beside it may say whether it succeeded.
 */
function hasResultsInValues(
  operations: readonly OperationDraft[],
  { layout, columns }: RecordFields,
): boolean {
  const names = [...standardNames(operations).values()]
  const hasFlags = columns.some(
    (it) => it.synonymOf === 'output' && parseFlag(it.firstCell.text ?? '') !== null,
  )
  const needsOutput = (name: string): boolean =>
    layout === 'events'
      ? hasFlags && /^(?:cas|acquire|try-acquire)$/.test(name)
      : name !== 'read' && name !== 'write'
  return (
    !names.some(needsOutput) && operations.some((op) => op.output !== null && (isRead(op) || op.f === 'txn'))
  )
}
