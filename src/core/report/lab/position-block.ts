/** A position on the board, as a card for each node and client. */
import type { BoardRules, Position } from '../../lab/board.ts'
import type { Tile, TileRow } from '../../model/display/guide.ts'
import { isClient, type NodeId } from '../../model/identity.ts'
import { describeOutcome, describeRequest } from '../../narrative/board-moves.ts'
import { valueText } from '../../narrative/sequence/fields.ts'
import { element, markupText } from '../result/markup.ts'
import { table, type Block } from '../sections.ts'
import type { ReportParts } from './report-parts.ts'

/** A node or a client on the board. */
interface Card {
  readonly id: string
  readonly title: string
  readonly isDown: boolean
  readonly rows: readonly (readonly [label: string, value: string])[]
}

export function positionBlock(
  { rules, position }: { readonly rules: BoardRules; readonly position: Position },
  title: string,
  parts: ReportParts,
  isShown: (node: NodeId) => boolean = () => true,
): Block {
  return cardsBlock(cardsOf(rules, position, isShown, parts), title, parts)
}

function cardsOf(
  { requests }: BoardRules,
  { nodes, clients, tiles }: Position,
  isShown: (node: NodeId) => boolean,
  parts: ReportParts,
): Card[] {
  const named = Object.values(requests).flatMap(({ operation }): unknown[] => Object.values(operation))
  const nodeCards = nodes
    .filter(({ node }) => isShown(node))
    .map(({ node, up, view }): Card => {
      // A cluster of one node stands for a plain server, whose role and log would only distract.
      const tile = nodes.length === 1 ? undefined : tiles[node]
      const stored = Object.entries(view?.store ?? {}).filter(([key]) => named.includes(key))
      const role = nodes.length === 1 || view === null ? 'board.server' : view.role
      return {
        id: node,
        title: !up
          ? parts.say(tile === undefined ? 'topology.crashed' : 'board.crashed')
          : tile === undefined
            ? parts.say(role)
            : tileTitle(tile, parts),
        isDown: !up,
        rows:
          tile?.rows.map((row) => [parts.format(row.label), rowText(row, parts)]) ??
          stored.map(([key, value]) => [key, valueText(value)]),
      }
    })
  const clientCards = clients
    .filter(({ operations }) => operations.length > 0)
    .map(({ client, operations }): Card => ({
      id: client,
      title: parts.say('board.client'),
      isDown: false,
      rows: operations.map((entry) => [
        parts.format(describeRequest(entry.operation)),
        parts.format(describeOutcome(entry)),
      ]),
    }))
  return [...nodeCards, ...clientCards]
}

function tileTitle({ title, subtitle }: Tile, parts: ReportParts): string {
  return [title, ...(subtitle === null ? [] : [subtitle])].map((text) => parts.format(text)).join(' · ')
}

function rowText(row: TileRow, parts: ReportParts): string {
  if (row.kind === 'text') return parts.format(row.text)
  if (row.kind === 'tally') return `${row.count}\u00a0/\u00a0${row.total}`
  const marks = { done: '\u00a0✓', open: '', refused: '\u00a0✗' }
  return row.chips
    .map(({ text, mark }) => parts.format(text) + (mark === null ? '' : marks[mark]))
    .join(parts.say('text.listSeparator'))
}

function cardsBlock(cards: readonly Card[], title: string, parts: ReportParts): Block {
  const markup = ({ id, title: role, isDown, rows }: Card) =>
    element(
      'div',
      { class: isDown ? 'picture-card down tone-fault' : 'picture-card' },
      element(
        'div',
        { class: 'picture-card-head' },
        element('span', { class: 'picture-id' }, id),
        element('span', { class: isDown ? 'toned' : undefined }, role),
      ),
      rows.map(([label, value]) =>
        element('div', {}, parts.say('text.setting', { title: label, value: '' }), element('b', {}, value)),
      ),
    )
  const clientMarkup = (card: Card) =>
    element('span', {}, element('b', { class: 'picture-id' }, card.id), rowsText(card))
  const rowsText = ({ rows }: Card): string =>
    rows.map(([label, value]) => parts.say('text.setting', { title: label, value })).join(' · ')
  return {
    kind: 'figure',
    html: () =>
      markupText(
        element(
          'figure',
          { class: 'picture position' },
          element('figcaption', {}, title),
          element('div', { class: 'picture-sides' }, cards.filter(({ id }) => !isClient(id)).map(markup)),
          element(
            'div',
            { class: 'picture-notes' },
            cards.filter(({ id }) => isClient(id)).map(clientMarkup),
          ),
        ),
      ),
    text: () =>
      table(
        ['', '', title],
        cards.map((card) => [card.id, card.title, rowsText(card)]),
      ),
  }
}
