/** A position on the board: each node's face, and each client's requests. */
import type { BoardRules, Position } from '../../lab/board/board.ts'
import type { NodeId } from '../../model/identity.ts'
import { boardFace } from '../../narrative/board-face.ts'
import { describeOutcome, describeRequest } from '../../narrative/board-moves.ts'
import { ringClients, ringDrawing } from './board-ring.ts'
import { drawnFace, faceMarkup, rowText, type DrawnFace } from '../result/face-markup.ts'
import { element, markupText } from '../result/markup.ts'
import { ringMarkup } from '../result/ring-markup.ts'
import { table, type Block } from '../sections.ts'
import type { ReportParts } from './report-parts.ts'

export function positionBlock(
  { rules, position }: { readonly rules: BoardRules; readonly position: Position },
  title: string,
  parts: ReportParts,
  isShown: (node: NodeId) => boolean = () => true,
): Block {
  const { language } = parts
  const settings = (pairs: readonly (readonly [string, string])[]): string =>
    pairs.map(([label, value]) => parts.say('text.setting', { title: label, value })).join(' · ')
  const faces = position.nodes
    .filter(({ node }) => isShown(node))
    .map(({ node, up }) => drawnFace(node, boardFace(rules, position, node), up))
  const clients = ringClients(rules, position)
    .filter(({ operations }) => operations.length > 0)
    .map(({ client, operations }) => ({
      client,
      requests: settings(
        operations.map((entry) => [
          parts.format(describeRequest(entry.operation)),
          parts.format(describeOutcome(entry)),
        ]),
      ),
    }))
  const tableRow = ({ node, title: role, lines, rows }: DrawnFace): string[] => [
    node,
    [role ?? [], lines]
      .flat()
      .map((text) => parts.format(text))
      .join(' · '),
    settings(rows.map((row) => [parts.format(row.label), rowText(row, language)])),
  ]
  return {
    kind: 'figure',
    isDrawing: true,
    html: () =>
      markupText(
        element(
          'figure',
          { class: 'picture position' },
          element('figcaption', {}, title),
          position.ring &&
            element(
              'svg',
              { viewBox: '-400 -150 800 300', width: '100%' },
              ringMarkup({ ...ringDrawing(position.ring), radius: 114, namePx: 60 }, language),
            ),
          element(
            'div',
            { class: 'picture-sides' },
            faces.map((face) => faceMarkup(face, 'small', language)),
          ),
          element(
            'div',
            { class: 'picture-notes' },
            clients.map(({ client, requests }) =>
              element('span', {}, element('b', { class: 'face-id' }, client), requests),
            ),
          ),
        ),
      ),
    text: () =>
      table(
        ['', '', title],
        [
          ...faces.map(tableRow),
          ...clients.map(({ client, requests }) => [client, parts.say('board.client'), requests]),
        ],
      ),
  }
}
