/** A puzzle step: the student's own moves, the position that they led to, and the prediction about them. */
import type { MadeMove, Position } from '../../lab/board.ts'
import { countedMoves, type PuzzleReplay, type PuzzleStep } from '../../lab/puzzle.ts'
import type { Tile, TileRow } from '../../model/guide.ts'
import { describeMove, describeOutcome, describeRequest } from '../../narrative/board-moves.ts'
import { valueText } from '../../narrative/sequence/fields.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { holds } from '../../puzzle/goal.ts'
import { playMoves } from '../../puzzle/play.ts'
import { puzzleResult } from '../../puzzle/puzzle-result.ts'
import { element, markupText } from '../result/markup.ts'
import { list, table, type Block } from '../sections.ts'
import type { ReportedStep } from './lab-work.ts'
import type { Entry, ReportParts } from './report-parts.ts'

/** In a larger cluster, only the nodes that took part in a move are shown. */
const cardsMax = 5

/** A node or a client after the last move. */
interface Card {
  readonly id: string
  readonly title: string
  readonly isDown: boolean
  readonly rows: readonly (readonly [label: string, value: string])[]
}

/** `step` is the student's own version of the puzzle. */
export function playBlocks({ step, graded }: ReportedStep<PuzzleStep>, parts: ReportParts): Block[] {
  const stored = parts.work.submission.plays![step.id]!
  const { replay, ownBest } = puzzleResult(step, stored)
  const best = stored.best ?? stored.moves
  // The prediction names a move by its number, so it decides which win is listed.
  const listed = replay === null ? best : stored.prediction!.moves
  const play = playMoves(step, listed)
  const goal = step.goal.map((condition) => ({
    text: condition.label[parts.language],
    isRight: holds(condition, play),
  }))
  const notes = [
    ...(ownBest === null
      ? []
      : [
          parts.say('labReport.shortestWin', {
            count: countedMoves(best),
            max: step.solution.length + step.spareMoves,
          }),
        ]),
    ...graded.items.map(({ sentence }) => parts.sentence(sentence)),
  ]
  return [
    parts.labText(step.text, 'task'),
    movesBlock(step, play.moves, replay?.differsAt ?? null, parts),
    cardsBlock(cardsOf(step, play.position, play.moves, parts), parts),
    ...parts.entries(goal),
    parts.note(notes.join(parts.say('text.sentenceSeparator'))),
    ...(replay === null
      ? []
      : [
          parts.labText(step.correct!.question, 'question'),
          ...parts.entries(predictionEntries(step, replay, parts), 'pair'),
        ]),
  ]
}

function movesBlock(
  step: PuzzleStep,
  moves: readonly MadeMove[],
  differsAt: number | null,
  parts: ReportParts,
): Block {
  const protocol = protocolInfoOf(step.experiment)
  const texts = moves.map(({ move }) => parts.format(describeMove(protocol, move)))
  const items = texts.map((text, i) =>
    element('li', { class: i + 1 === differsAt ? 'differs' : undefined }, text),
  )
  return {
    kind: 'figure',
    html: () => markupText(element('ol', { class: 'moves' }, items)),
    text: () =>
      list(
        texts.map((text) => ({ text })),
        1,
      ),
  }
}

function predictionEntries(
  step: PuzzleStep,
  { predicted, differsAt, frames, differingNodes }: PuzzleReplay,
  parts: ReportParts,
): Entry[] {
  const protocol = protocolInfoOf(step.experiment)
  const moveText = (number: number): string =>
    parts.say('labReport.move', { number, move: describeMove(protocol, frames[number - 1]!.played.move) })
  const resultText = (number: number): string => {
    const reasons = frames[number - 1]!.correct.reasons.filter(({ node }) => differingNodes.includes(node))
    const reason = reasons.at(-1)
    const lead = number === predicted ? parts.say('labReport.asPredicted') : moveText(number)
    if (reason === undefined || step.experiment.nodes === 1) return lead
    const instead = parts.say('labReport.instead', { node: reason.node, reason: reason.text })
    return [lead, instead].join(parts.say('text.sentenceSeparator'))
  }
  return [
    {
      label: parts.say('labReport.predicted'),
      text: moveText(predicted),
      isRight: (differsAt ?? predicted) === predicted,
    },
    {
      label: parts.say('labReport.result'),
      text: differsAt === null ? parts.say('board.noDifference') : resultText(differsAt),
      isRight: null,
    },
  ]
}

function cardsOf(
  step: PuzzleStep,
  { nodes, clients, tiles }: Position,
  moves: readonly MadeMove[],
  parts: ReportParts,
): Card[] {
  const involved = moves.flatMap(({ move }) =>
    'message' in move ? [move.message.from, move.message.to] : 'node' in move ? [move.node] : [],
  )
  const named = Object.values(step.requests).flatMap(({ operation }): unknown[] => Object.values(operation))
  const nodeCards = nodes
    .filter(({ node }) => nodes.length <= cardsMax || involved.includes(node))
    .map(({ node, up, view }): Card => {
      // A cluster of one node stands for a plain server, whose role and log would only distract.
      const tile = nodes.length === 1 ? undefined : tiles[node]
      const stored = Object.entries(view?.store ?? {}).filter(([key]) => named.includes(key))
      const role = nodes.length === 1 || view === null ? 'board.server' : view.role
      return {
        id: node,
        title: !up
          ? parts.say('topology.crashed')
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
  const marks = { done: '\u00a0✓', open: '\u00a0?', refused: '\u00a0✗' }
  return row.chips
    .map(({ text, mark }) => parts.format(text) + (mark === null ? '' : marks[mark]))
    .join(parts.say('text.listSeparator'))
}

function cardsBlock(cards: readonly Card[], parts: ReportParts): Block {
  const title = parts.say('labReport.finalPosition')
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
      rows.map(([label, value]) => element('div', {}, label, ' ', element('b', {}, value))),
    )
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
          element('div', { class: 'picture-sides' }, cards.map(markup)),
        ),
      ),
    text: () =>
      table(
        ['', '', title],
        cards.map((card) => [card.id, card.title, rowsText(card)]),
      ),
  }
}
