/** A puzzle step: the student's own moves, the position that they led to, and the prediction about them. */
import { termsOfGoal } from '../../lab/events/goal-terms.ts'
import { verbatim } from '../../text/catalogue-text.ts'
import { holds } from '../../board/goal.ts'
import { playMoves } from '../../board/play.ts'
import { puzzleResult } from '../../board/puzzle-result.ts'
import type { MadeMove } from '../../lab/board/board.ts'
import { countedMoves, type PuzzleReplay, type PuzzleStep } from '../../lab/board/puzzle.ts'
import { describeMove } from '../../narrative/board-moves.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { caption } from '../outline/outline.ts'
import { element, markupText } from '../result/markup.ts'
import { list, type Block } from '../sections.ts'
import { hidesKeys, type ReportedStep } from './lab-work.ts'
import { positionBlock } from './position-block.ts'
import type { Entry, ReportParts } from './report-parts.ts'

/** In a larger cluster, only the nodes that took part in a move are shown. */
const cardsMax = 5

/** `step` is the student's own version of the puzzle. */
export function playBlocks({ step, graded }: ReportedStep<PuzzleStep>, parts: ReportParts): Block[] {
  const stored = parts.work.submission.plays![step.id]!
  const { replay, ownBest } = puzzleResult(step, stored)
  const isKeyHidden = hidesKeys(parts.work)
  const best = stored.best ?? stored.moves
  // The prediction names a move by its number, so it decides which win is listed.
  const listed = replay === null && !step.isSealed ? best : (stored.prediction?.moves ?? best)
  const play = playMoves(step, listed)
  const involved = play.moves.flatMap(({ move }) =>
    'message' in move ? [move.message.from, move.message.to] : 'node' in move ? [move.node] : [],
  )
  const goal = step.goal.map((condition) => {
    const [event, terms] = [condition.label[parts.language], termsOfGoal(condition, step.goal)]
    const text = terms === null ? event : parts.say('eventGoal.withTerms', { event: verbatim(event), terms })
    return { text, isRight: holds(condition, play) }
  })
  const notes = [
    ...(ownBest === null
      ? []
      : [
          parts.say('labReport.shortestWin', {
            count: countedMoves(best),
            max: step.solution.length + step.spareMoves,
          }),
        ]),
    ...(ownBest !== null && countedMoves(best) < ownBest ? [parts.say('board.dropsFree')] : []),
    ...graded.items.map(({ sentence }) => parts.sentence(sentence)),
  ]
  return [
    parts.labText(step.text, 'task'),
    movesBlock(step, play.moves, isKeyHidden ? null : (replay?.differsAt ?? null), parts),
    positionBlock(
      play,
      parts.language,
      (node) => step.experiment.nodes <= cardsMax || involved.includes(node),
    ),
    caption('figure', { text: parts.say('labReport.finalPosition') }, parts.language),
    ...parts.entries(goal),
    parts.note(notes.join(parts.say('text.sentenceSeparator'))),
    ...(step.isSealed && step.correct && stored.prediction
      ? [
          parts.labText(step.correct.question, 'question'),
          parts.note(parts.say('labs.homework.namedMove', { number: stored.prediction.move })),
        ]
      : []),
    ...(replay === null
      ? []
      : [
          parts.labText(step.correct!.question, 'question'),
          ...parts.entries(
            predictionEntries(step, replay, parts).slice(0, isKeyHidden ? 1 : 2),
            isKeyHidden ? 'lines' : 'pair',
          ),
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
