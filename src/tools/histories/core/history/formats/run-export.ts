/** Reads the histories in Faultline's own CSV and JSON reports of a run. */
import { parseError, type TextLocation } from '../history-problem.ts'
import type { Fields, Members } from '../mapping/record-fields.ts'
import type { ColumnMap } from '../reading-report.ts'
import { exportedContent } from '../../../../../core/history/recorded-operation.ts'

/**
 * The `process` column identifies clients, and changes after an unknown outcome as in Jepsen, so `client` is ignored.
 */
const commonColumns: ColumnMap = { client: 'ignore', outcome: 'outcome' }

/** The map for an export with these column names, or null for any other file. Its `value` holds the arguments by name. */
export function exportMap(names: readonly string[]): ColumnMap | null {
  const has = (...wanted: string[]): boolean => wanted.every((name) => names.includes(name))
  if (has('client', 'process', 'f', 'arguments', 'call_us', 'result'))
    return { ...commonColumns, arguments: 'value', result: 'output' }
  if (has('client', 'process', 'operation', 'callUs', 'events'))
    return { ...commonColumns, operation: 'value', value: 'output', callUs: 'call_us', returnUs: 'return_us' }
  return null
}

/** Converts the fields of an exported operation to those of any other file. Throws a HistoryParseError. */
export function withPlainArguments(fields: Fields, location: TextLocation): Fields {
  const content = exportedContent({ f: fields.f ?? null, ...(fields.value as Members) })
  if (content === null)
    throw parseError(location, 'history.found.unknownOperation', 'history.expected.exportedFormat')
  return { ...fields, f: content.f, key: content.key, value: content.input }
}

/** The workload of the run that a JSON report describes. */
export function reportedWorkload({ experiment }: Members): {
  kind: string | null
  accounts: number | undefined
} {
  const workload = (experiment as Members | null | undefined)?.['workload']
  const { kind, accounts } = (workload ?? {}) as Members
  const isCount =
    typeof accounts === 'number' && Number.isInteger(accounts) && accounts > 0 && accounts <= 1000
  return { kind: typeof kind === 'string' ? kind : null, accounts: isCount ? accounts : undefined }
}
