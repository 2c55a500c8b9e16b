/** Lays out the nodes' logs as a matrix. */
import type { NodeFrame } from '../../../contract/session.ts'
import type { LogKind, LogRow } from '../../../core/model/display/node-view.ts'

/** A key counts as committed when all replicas agree on it. Only a transaction can be aborted or released. */
export type CellStatus = 'committed' | 'durable' | 'volatile' | 'aborted' | 'released'

export interface MatrixCell {
  readonly status: CellStatus
  /** A different entry is decided at this index, so this one will be overwritten. */
  readonly isSuperseded: boolean
  /** The operation of an entry or a transaction in a few characters, or the value of a key. */
  readonly label: string
  /** Null for a committed entry that is older than the log tail that the node reports. */
  readonly row: LogRow | null
}

export type Column = LogRow['index']

export interface Matrix {
  readonly columns: readonly Column[]
  /** One cell per column; null where the node has nothing. */
  readonly rows: readonly { readonly node: string; readonly cells: readonly (MatrixCell | null)[] }[]
  /** All reported columns, in order. Those up to `end` are shown. */
  readonly allColumns: readonly Column[]
  readonly end: number
}

const compareNatural = new Intl.Collator('en', { numeric: true }).compare

/** Builds one row per node, with the newest `columnCount` columns or those up to `last`. */
export function logMatrix(
  kind: LogKind,
  frames: readonly NodeFrame[],
  columnCount: number,
  last: Column | null = null,
): Matrix {
  const logs = frames.map(({ view }) => {
    // Skip holes in the log.
    const rows = (view?.log ?? []).filter(({ text }) => text !== '')
    return new Map(rows.map((row) => [row.index, row]))
  })
  const allColumns = [...new Set(logs.flatMap((log) => [...log.keys()]))].sort((a, b) =>
    compareNatural(String(a), String(b)),
  )
  const end = last === null || !allColumns.includes(last) ? allColumns.length : allColumns.indexOf(last) + 1
  const columns = allColumns.slice(Math.max(0, end - columnCount), end)
  const decided = decidedValues(kind, frames, logs)
  const isUndecided = (row: LogRow): boolean =>
    row.status === 'tentative' || isReplaced(kind, row, decided.get(row.index))
  if (last === null) includeLaggingTails(columns, logs, isUndecided)
  return {
    columns,
    allColumns,
    end,
    rows: frames.map((frame, i) => ({
      node: frame.node,
      cells: columns.map((column) => {
        const row = logs[i]!.get(column)
        if (row === undefined) return isBeforeReportedTail(kind, frame, column) ? compactedCell : null
        return {
          status: statusOf(kind, row, decided.get(column)),
          isSuperseded: isReplaced(kind, row, decided.get(column)),
          label: cellLabel(kind, row),
          row,
        }
      }),
    })),
  }
}

/** The locale key for a cell's status. */
export function statusKey({ holds }: LogKind, { isSuperseded, status }: MatrixCell): string {
  if (status === 'volatile' && !isSuperseded) return 'logs.volatile'
  return `logs.${isSuperseded ? 'superseded' : status}-${holds}`
}

const compactedCell: MatrixCell = { status: 'committed', isSuperseded: false, label: '', row: null }

/** The most entries shown from the end of a lagging log. */
const laggingTailMax = 5

/**
 * If a node lags behind all visible columns, replaces the first columns with the end of its log: its uncommitted
 * entries, or else its last entry.
 */
function includeLaggingTails(
  columns: Column[],
  logs: readonly ReadonlyMap<Column, LogRow>[],
  isUndecided: (row: LogRow) => boolean,
): void {
  const tails = logs.flatMap((log) => {
    const rows = [...log.values()]
    if (rows.some(({ index }) => columns.includes(index))) return []
    const undecided = rows.slice(-laggingTailMax).filter(isUndecided)
    return (undecided.length > 0 ? undecided : rows.slice(-1)).map(({ index }) => index)
  })
  const tailColumns = [...new Set(tails)]
    .sort((a, b) => compareNatural(String(a), String(b)))
    .slice(-columns.length / 2)
  columns.splice(0, tailColumns.length, ...tailColumns)
}

/**
 * Returns the decided value of each column. For log entries, it is the leader's committed entry, or else any node's
 * committed entry, or else the leader's uncommitted entry. For keys, it is the version that all replicas share, or
 * null.
 */
function decidedValues(
  { holds }: LogKind,
  frames: readonly NodeFrame[],
  logs: readonly ReadonlyMap<Column, LogRow>[],
): ReadonlyMap<Column, string | null> {
  const found = new Map<Column, string | null>()
  if (holds === 'keys') {
    for (const { index, epoch } of logs.flatMap((log) => [...log.values()]))
      found.set(index, (found.has(index) ? found.get(index) : epoch) === epoch ? epoch : null)
    return found
  }
  const epochs = frames.map(({ view }) => (view?.leads === true ? view.epoch : -1))
  const highest = Math.max(...epochs)
  const leaderRows = highest < 0 ? [] : [...logs[epochs.indexOf(highest)]!.values()]
  const isDecided = ({ status }: LogRow): boolean => status !== 'tentative'
  const rows = [...leaderRows, ...logs.flatMap((log) => [...log.values()])]
  for (const { index, text } of [...rows.filter(isDecided), ...leaderRows])
    if (!found.has(index)) found.set(index, text)
  return found
}

function statusOf({ holds }: LogKind, row: LogRow, decided: string | null | undefined): CellStatus {
  if (row.isVolatile === true) return 'volatile'
  if (holds === 'keys') return decided === row.epoch ? 'committed' : 'durable'
  if (row.isReleased === true) return 'released'
  if (holds === 'transactions' && row.status === 'decided') return 'aborted'
  return row.status === 'tentative' ? 'durable' : 'committed'
}

/** Even a committed entry can be replaced if the protocol is unsafe. */
function isReplaced({ holds }: LogKind, { text }: LogRow, decided: string | null | undefined): boolean {
  return holds === 'entries' && decided !== undefined && decided !== text
}

/** Nodes report only the tail of their logs, and are assumed to have the decided entries before it. */
function isBeforeReportedTail({ holds }: LogKind, { view }: NodeFrame, column: Column): boolean {
  return holds === 'entries' && typeof column === 'number' && column <= (view?.progress.decided ?? 0)
}

/** Returns the epoch label of a row, such as `t3`. */
export function epochOf({ epoch = '' }: LogKind, row: LogRow): string {
  return row.epoch === '' ? '' : `${epoch}${row.epoch}`
}

function cellLabel({ holds }: LogKind, row: LogRow): string {
  if (holds === 'keys') return row.text
  return row.request?.brief ?? (holds === 'entries' ? row.text : '')
}
