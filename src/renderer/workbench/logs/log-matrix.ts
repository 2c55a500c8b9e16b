import type { NodeFrame } from '../../../contract/session.ts'
import type { LogKind, LogRow } from '../../../core/model/node-view.ts'

/** `settled`: committed, or a key that all who have it hold alike; `kept`: on disk; `void`: an aborted transaction. */
export type CellLook = 'settled' | 'kept' | 'volatile' | 'void'

export interface MatrixCell {
  readonly look: CellLook
  /** Another entry has taken its place: it will be struck out. */
  readonly isDoomed: boolean
  /** The first entry of a term says its name; a key says its value. */
  readonly mark: string
  /** Null: it is known to be committed there, and too old to be told. */
  readonly row: LogRow | null
}

export type Column = LogRow['index']

export interface Matrix {
  readonly columns: readonly Column[]
  /** A cell a column, null where the node has nothing. */
  readonly rows: readonly { readonly node: string; readonly cells: readonly (MatrixCell | null)[] }[]
  /** All that nodes tell of, in order; those up to `end` are shown. */
  readonly known: readonly Column[]
  readonly end: number
}

const inOrder = new Intl.Collator('en', { numeric: true }).compare

/** Who has what: a row a node, the newest columns on the right, `room` of them, or those up to `last`. */
export function logMatrix(
  kind: LogKind,
  frames: readonly NodeFrame[],
  room: number,
  last: Column | null = null,
): Matrix {
  const logs = frames.map(({ view }) => {
    // A place in the log for which nothing has come yet.
    const rows = (view?.log ?? []).filter(({ text }) => text !== '')
    return new Map(rows.map((row) => [row.index, row]))
  })
  const known = [...new Set(logs.flatMap((log) => [...log.keys()]))].sort((a, b) =>
    inOrder(String(a), String(b)),
  )
  const end = last === null || !known.includes(last) ? known.length : known.indexOf(last) + 1
  const columns = known.slice(Math.max(0, end - room), end)
  const settled = settledTexts(kind, frames, logs)
  const isOpen = (row: LogRow): boolean =>
    row.status === 'tentative' || isReplaced(kind, row, settled.get(row.index))
  if (last === null) recallEnds(columns, logs, isOpen)
  return {
    columns,
    known,
    end,
    rows: frames.map((frame, i) => ({
      node: frame.node,
      cells: columns.map((column, place) => {
        const row = logs[i]!.get(column)
        if (row === undefined) return isOld(kind, frame, column) ? old : null
        const before = place === 0 ? undefined : logs[i]!.get(columns[place - 1]!)
        return {
          look: lookOf(kind, row, settled.get(column)),
          isDoomed: isReplaced(kind, row, settled.get(column)),
          mark: markOf(kind, row, before),
          row,
        }
      }),
    })),
  }
}

/** Key of the words for how a node has something. */
export function lookWord({ holds }: LogKind, { isDoomed, look }: MatrixCell): string {
  if (look === 'volatile' && !isDoomed) return 'logs.volatile'
  return `logs.${isDoomed ? 'doomed' : look}-${holds}`
}

const old: MatrixCell = { look: 'settled', isDoomed: false, mark: '', row: null }

/** So much of the end of a log is recalled. */
const recalledMax = 5

/**
 * Whoever has fallen behind all that is shown has the end of its log shown in place of the first columns: what is not for
 * good there, and at least one entry.
 */
function recallEnds(
  columns: Column[],
  logs: readonly ReadonlyMap<Column, LogRow>[],
  isOpen: (row: LogRow) => boolean,
): void {
  const ends = logs.flatMap((log) => {
    const rows = [...log.values()]
    if (rows.some(({ index }) => columns.includes(index))) return []
    const open = rows.slice(-recalledMax).filter(isOpen)
    return (open.length > 0 ? open : rows.slice(-1)).map(({ index }) => index)
  })
  const recalled = [...new Set(ends)].sort((a, b) => inOrder(String(a), String(b))).slice(-columns.length / 2)
  columns.splice(0, recalled.length, ...recalled)
}

/**
 * What is decided for each column. Entries: what the leader has committed, else anybody, else what the leader has. Keys: the
 * version of everybody; null: they differ.
 */
function settledTexts(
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
  const leaders = highest < 0 ? [] : [...logs[epochs.indexOf(highest)]!.values()]
  const isSettled = ({ status }: LogRow): boolean => status !== 'tentative'
  const rows = [...leaders, ...logs.flatMap((log) => [...log.values()])]
  for (const { index, text } of [...rows.filter(isSettled), ...leaders])
    if (!found.has(index)) found.set(index, text)
  return found
}

function lookOf({ holds }: LogKind, row: LogRow, settled: string | null | undefined): CellLook {
  if (row.isVolatile === true) return 'volatile'
  if (holds === 'keys') return settled === row.epoch ? 'settled' : 'kept'
  if (holds === 'transactions' && row.status === 'decided') return 'void'
  return row.status === 'tentative' ? 'kept' : 'settled'
}

/** Also what was committed may have to go, where a system promises too much. */
function isReplaced({ holds }: LogKind, { text }: LogRow, settled: string | null | undefined): boolean {
  return holds === 'entries' && settled !== undefined && settled !== text
}

/** Nodes tell the ends of their logs only; what lies before them and is decided they have. */
function isOld({ holds }: LogKind, { view }: NodeFrame, column: Column): boolean {
  return holds === 'entries' && typeof column === 'number' && column <= (view?.progress.decided ?? 0)
}

/** `3 · prepared` is epoch 3. */
export function epochOf({ holds, epoch = '' }: LogKind, row: LogRow): string {
  const [name = ''] = holds === 'entries' ? row.epoch.split(' ') : [row.epoch]
  return name === '' ? '' : `${epoch}${name}`
}

function markOf(kind: LogKind, row: LogRow, before: LogRow | undefined): string {
  if (kind.holds === 'keys') return row.text
  if (kind.holds === 'transactions') return ''
  const epoch = epochOf(kind, row)
  return before !== undefined && epochOf(kind, before) === epoch ? '' : epoch
}
