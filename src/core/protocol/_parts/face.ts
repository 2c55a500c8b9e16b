/** The parts from which a protocol's `face.ts` builds a node's face. Labels name messages below `face`. */
import { plainFace } from '../../model/display/node-face.ts'
import type { Chip, Chips, FaceRow, Mark, NodeFace, Tally } from '../../model/display/node-face.ts'
import type { LogRow, NodeView } from '../../model/display/node-view.ts'
import { textFor, verbatim, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Protocol } from '../contract.ts'

/** A face is sent about 20 times a second, so it has only the end of a log and a few keys. */
export const entriesMax = 12
const keysMax = 4

/** The view of a running node with its face. */
export function withFace(protocol: Protocol, state: unknown, view: NodeView, nowUs?: number): NodeView {
  if (protocol.face === undefined) return view
  try {
    return { ...view, face: protocol.face(state, { view, isUp: true, nowUs }) }
  } catch {
    // A Byzantine peer or undetected disk damage can give a state any shape, and watching must not stop the node.
    return { ...view, face: plainFace(view) }
  }
}

/** The role and the epoch, without a tally or a timer. */
export function headOf({ role, shape, epochText }: NodeView): Omit<NodeFace, 'rows'> {
  return { title: textFor(role), shape, subtitle: epochText, tally: null, timer: null }
}

/** For null or an empty string, the row shows the message `ifEmpty`. */
export function textRow(
  label: string,
  text: string | number | CatalogueText | null,
  ifEmpty = 'none',
): FaceRow {
  const row = { kind: 'text', label: textFor(`face.${label}`) } as const
  if (text === null || text === '') return { ...row, text: textFor(`face.${ifEmpty}`), isBlank: true }
  return { ...row, text: verbatim(typeof text === 'number' ? String(text) : text) }
}

export function chipsRow(label: string, chips: Chips, ifEmpty = 'empty'): FaceRow {
  if (chips.chips.length === 0) return textRow(label, null, ifEmpty)
  return { kind: 'chips', label: textFor(`face.${label}`), ...chips }
}

export function tallyOf(label: string, count: number, needed: number, total: number): Tally {
  return { label: textFor(`face.${label}`, { needed }), count, needed, total }
}

export function tallyRows(tally: Tally | null): FaceRow[] {
  return tally === null ? [] : [{ kind: 'tally', ...tally }]
}

export function markOf({ status }: LogRow): Mark {
  return status === 'tentative' ? 'open' : 'done'
}

/** The end of a log. `prefix` stands before an entry's epoch: `t` for a term. */
export function entryChips(
  { log }: NodeView,
  prefix: string,
  mark: (row: LogRow) => Mark | null = markOf,
): Chips {
  const chips = log.slice(-entriesMax).map((row): Chip => ({
    name: row.index,
    text: verbatim(row.request?.brief ?? (row.text || '–')),
    ...(row.epoch !== '' && { version: prefix + row.epoch }),
    mark: mark(row),
  }))
  const first = chips[0]?.name
  return { chips, isLog: true, omitted: typeof first === 'number' ? first - 1 : 0 }
}

/** Some of a node's `total` keys, by name. Those in doubt and the latest ones are chosen first. */
export function keyChips({ log }: NodeView, total: number, openMeaning?: string): Chips {
  const isOpen = ({ status }: LogRow): boolean => openMeaning !== undefined && status === 'tentative'
  const chosen = log.toSorted((a, b) => Number(isOpen(a)) - Number(isOpen(b))).slice(-keysMax)
  const chips = chosen
    .sort((a, b) => compareNames(String(a.index), String(b.index)))
    .map((row): Chip => ({
      name: row.index,
      text: verbatim(`${row.index}=${row.text}`),
      value: verbatim(row.text),
      version: row.epoch,
      mark: isOpen(row) ? 'open' : null,
    }))
  return {
    chips,
    omitted: total - chips.length,
    ...(openMeaning !== undefined && { openMeaning: textFor(`face.open.${openMeaning}`) }),
  }
}

/** A transaction, with a state that names a message below `face.commit.state`. */
export function transactionChip(name: string, state: string, mark: Mark | null): Chip {
  const value = textFor(`face.commit.state.${state}`)
  return { name, text: textFor('text.spaced', { first: name, second: value }), value, mark }
}

/** The first keys of the application's data: `x=1, y=2`. */
export function dataText({ store }: NodeView): string {
  const pairs = Object.entries(store)
  const shown = pairs.slice(0, keysMax).map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  return [...shown, ...(pairs.length > keysMax ? ['…'] : [])].join(', ')
}

/** Puts `k2` before `k10`. */
export function compareNames(a: string, b: string): number {
  return a.length - b.length || Number(a > b) - Number(a < b)
}
