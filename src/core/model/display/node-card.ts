/** A node's card in the picture of a cluster: the part of its state that its protocol is about, as a plain value. */
import { textFor, verbatim, type CatalogueText } from '../../text/catalogue-text.ts'
import type { LogRow, NodeView } from './node-view.ts'

/** A card shows its cells if it has any, and otherwise its rows. */
export interface NodeCard {
  /** A few words after the node's epoch: `committed to 54`. */
  readonly status: CatalogueText | null
  /** The end of a sequence, oldest first. A narrow card shows only the last ones. */
  readonly cells: readonly CardItem[]
  readonly rows: readonly CardItem[]
  /** There are more rows than a card holds. */
  readonly omitsRows?: boolean
}

export interface CardItem {
  /** An index, a key, or the name of a variable. */
  readonly label: CatalogueText
  readonly text: CatalogueText
  /** The version or epoch of `text`; empty if it has none. */
  readonly version: string
  /** The long form, for a tooltip; empty if `text` says it all. */
  readonly detail: string
  readonly mark: CardMark | null
}

export interface CardMark {
  readonly kind: 'done' | 'open' | 'refused'
  /** The catalogue key of its entry in the legend. */
  readonly meaning: string
}

/** The mark of each status of a log row. A status that is not listed has none. */
export type CardMarks = { readonly [status in LogRow['status']]?: CardMark }

const cardCellsMax = 5
const cardRowsMax = 4

export const emptyCard: NodeCard = { status: null, cells: [], rows: [] }

/** `meaning` names a message below `card.mark`. */
export function cardMark(kind: CardMark['kind'], meaning: string): CardMark {
  return { kind, meaning: `card.mark.${meaning}` }
}

/** Marks a row as open while it is tentative, and as done from then on. */
export function progressMarks(done: string, open: string): CardMarks {
  return {
    tentative: cardMark('open', open),
    decided: cardMark('done', done),
    applied: cardMark('done', done),
  }
}

/** The tail of the log. `status` names a message below `card.status` that takes the decided length as `index`. */
export function logCard({ log, progress }: NodeView, marks: CardMarks, status: string | null): NodeCard {
  const cells = log.slice(-cardCellsMax).map((row) => ({
    label: verbatim(String(row.index)),
    text: verbatim(row.request?.brief ?? row.text),
    version: row.epoch,
    detail: row.text,
    mark: marks[row.status] ?? null,
  }))
  return {
    status: status === null ? null : textFor(`card.status.${status}`, { index: progress.decided }),
    cells,
    rows: [],
  }
}

/** Keys with their values and versions. Unsettled keys are chosen first, and the chosen ones are listed by name. */
export function keysCard({ log }: NodeView, marks: CardMarks = {}): NodeCard {
  const byName = (a: LogRow, b: LogRow): number => {
    const [first, second] = [String(a.index), String(b.index)]
    return first.length - second.length || (first < second ? -1 : 1)
  }
  const isOpen = ({ status }: LogRow): number => Number(marks[status]?.kind === 'open')
  const chosen = log.toSorted((a, b) => isOpen(b) - isOpen(a) || byName(a, b)).slice(0, cardRowsMax)
  const rows = chosen.sort(byName).map((row) => ({
    ...cardItem(verbatim(String(row.index)), verbatim(row.text)),
    version: row.epoch,
    mark: marks[row.status] ?? null,
  }))
  return { ...emptyCard, rows, omitsRows: log.length > rows.length }
}

/** The rows `first`, and then the latest transactions with their states, the undecided ones last. */
export function transactionsCard({ log }: NodeView, first: readonly CardItem[] = []): NodeCard {
  const marks: CardMarks = {
    tentative: cardMark('open', 'undecided'),
    decided: cardMark('refused', 'aborted'),
    applied: cardMark('done', 'committed'),
  }
  const isOpen = ({ status }: LogRow): number => Number(status === 'tentative')
  const rows = log
    .toSorted((a, b) => isOpen(a) - isOpen(b))
    .slice(first.length - cardRowsMax)
    .map((row) => ({
      ...cardItem(
        verbatim(String(row.index)),
        textFor(`card.transaction.${row.epoch.toLowerCase().replace(' ', '-')}`),
      ),
      detail: row.text,
      mark: row.isReleased === true ? null : marks[row.status]!,
    }))
  return { ...rowsCard([...first, ...rows]), omitsRows: first.length + log.length > cardRowsMax }
}

/**
 * The facts of `protocol` that this node has. `labels` maps the name of each to that of a message below `card.label`,
 * because the inspector's labels are too long for a card.
 */
export function factRows(
  { facts }: NodeView,
  protocol: string,
  labels: { readonly [fact: string]: string },
): CardItem[] {
  return Object.entries(labels).flatMap(([name, label]) => {
    const fact = facts.find((candidate) => candidate.label === `${protocol}.fact.${name}`)
    return fact === undefined ? [] : [cardItem(textFor(`card.label.${label}`), factText(fact))]
  })
}

export function rowsCard(rows: readonly CardItem[]): NodeCard {
  return { ...emptyCard, rows: rows.slice(0, cardRowsMax), omitsRows: rows.length > cardRowsMax }
}

/** A node's first facts under their own labels, such as the fields of a user's `view`. */
export function factsCard({ facts }: NodeView): NodeCard {
  return rowsCard(facts.map((fact) => cardItem(textFor(fact.label), factText(fact))))
}

export function cardItem(label: CatalogueText, text: CatalogueText): CardItem {
  return { label, text, version: '', detail: '', mark: null }
}

function factText({ value, isKey }: NodeView['facts'][number]): CatalogueText {
  return isKey === true ? textFor(value) : verbatim(value)
}
