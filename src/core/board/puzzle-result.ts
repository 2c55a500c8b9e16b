/** Grades a student's stored play by replaying it, for the board and for the teacher alike. */
import { missInPlay } from './play-events.ts'
import { deliverAll, type MadeMove, type Move } from '../lab/board/board.ts'
import {
  countedMoves,
  movesMax,
  type PuzzleReplay,
  type PuzzleStep,
  type PuzzleView,
  type StoredPlay,
} from '../lab/board/puzzle.ts'
import { pointsOf, predictionPointsOf, roundedPoints, type Score } from '../lab/grading/score.ts'
import type { NodeId } from '../model/identity.ts'
import { problemAt, textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { correctReplay } from './correct-replay.ts'
import { holds, isLost, isWon, violationOf } from './goal.ts'
import { Play, playMoves } from './play.ts'

export interface PuzzleResult {
  /** Won, and predicted if the puzzle asks for that. */
  readonly passed: boolean
  readonly score: Score
  /** The length of the student's shortest win. */
  readonly ownBest: number | null
  readonly replay: PuzzleReplay | null
  /** The reason why the step is not passed. */
  readonly problem: CatalogueText | null
}

/** `puzzle` is the student's own. Half of the points are for a win, and the rest for a short one and the prediction. */
export function puzzleResult(
  puzzle: PuzzleStep,
  { moves, best = moves, prediction }: StoredPlay,
): PuzzleResult {
  const pointsMax = pointsOf(puzzle)
  const score = (share: number): Score => ({
    points: roundedPoints(share * pointsMax),
    pointsMax,
    pointsPending: 0,
  })
  const lost = winProblem(puzzle, best)
  if (lost !== null) return { passed: false, score: score(0), ownBest: null, replay: null, problem: lost }
  const ownBest = best.length
  // The limit includes the solution's drops, so that no win that had full points in 0.4.0 loses any.
  const short = Number(countedMoves(best) <= puzzle.solution.length + puzzle.spareMoves)
  if (puzzle.hasHiddenGoals === true) {
    const problem = puzzle.correct && prediction === undefined ? textFor('puzzle.notPredicted') : null
    return {
      passed: problem === null,
      score: { ...score(0), pointsPending: pointsMax },
      ownBest,
      replay: null,
      problem,
    }
  }
  if (puzzle.correct === undefined)
    return { passed: true, score: score((1 + short) / 2), ownBest, replay: null, problem: null }
  const problem =
    prediction === undefined ? textFor('puzzle.notPredicted') : predictionProblem(puzzle, prediction)
  if (prediction === undefined || problem !== null)
    return { passed: false, score: score((2 + short) / 4), ownBest, replay: null, problem }
  if (puzzle.isSealed) {
    const pending = { ...score((2 + short) / 4), pointsPending: predictionPointsOf(puzzle) }
    return { passed: true, score: pending, ownBest, replay: null, problem: null }
  }
  const replay = { ...correctReplay(puzzle, puzzle.correct, prediction.moves), predicted: prediction.move }
  // If these moves show no difference, the question has no wrong answer.
  const right = Number((replay.differsAt ?? prediction.move) === prediction.move)
  return { passed: true, score: score((2 + short + right) / 4), ownBest, replay, problem: null }
}

export function puzzleView(
  puzzle: PuzzleStep,
  stored: StoredPlay,
  { score, ownBest, replay } = puzzleResult(puzzle, stored),
): PuzzleView {
  const play = playMoves(puzzle, stored.moves)
  const goal = puzzle.goal.map((condition) => holds(condition, play))
  const { opening, moves, position, budgetLeft } = play
  const won = goal.every(Boolean)
  return {
    step: { ...puzzle, solution: [] },
    opening,
    moves,
    position,
    legalMoves: won || moves.length >= movesMax ? [] : [...play.legalMoves(), ...deliveryOfAll(play)],
    budgetLeft,
    goal,
    misses: puzzle.goal.map((one, index) =>
      goal[index] || one.kind !== 'event' ? 'no' : missInPlay(one, play),
    ),
    isWon: won,
    isLost: !won && isLost(play),
    idleNodes: idleNodes(puzzle, [
      ...moves,
      ...(replay?.frames ?? []).flatMap(({ played, correct }) => [played, correct]),
    ]),
    ...(puzzle.isSealed &&
      stored.prediction?.moves.join() === stored.moves.join() && { namedMove: stored.prediction.move }),
    violation: violationOf(play),
    bestKnown: puzzle.solution.length,
    ownBest,
    countedBestKnown: countedMoves(puzzle.solution),
    countedBest: ownBest === null ? null : countedMoves(stored.best ?? stored.moves),
    replay,
    score: ownBest === null ? null : score,
    problem: impossibleMove(play, stored.moves),
  }
}

function deliveryOfAll({ rules }: Play): Move[] {
  return rules.tools?.includes('deliverAll') === true ? [{ kind: 'deliver-all', text: deliverAll }] : []
}

function idleNodes(puzzle: PuzzleStep, moves: readonly Pick<MadeMove, 'events'>[]): NodeId[] {
  if (puzzle.isSealed) return []
  const reference = new Play(puzzle)
  const { nodes, messages } = reference.position
  for (const move of puzzle.solution) reference.take(move)
  const events = [...reference.moves, ...moves]
    .flatMap((made) => made.events)
    .filter((event) => event.kind !== 'sent' || !puzzle.hidden.includes(event.message.type))
  const involved = [...messages, ...events, ...Object.values(puzzle.requests)].flatMap((item) =>
    'to' in item ? [item.from, item.to] : 'node' in item ? [item.node] : [],
  )
  const shuffled = puzzle.roles.flat().flatMap((member) => member.split(' '))
  return nodes.map(({ node }) => node).filter((node) => shuffled.includes(node) && !involved.includes(node))
}

/** Null if all moves are possible and win. */
export function winProblem(puzzle: PuzzleStep, moves: readonly string[]): CatalogueText | null {
  const play = playMoves(puzzle, moves)
  return (
    impossibleMove(play, moves) ?? (isWon(play) ? null : textFor('puzzle.notWon', { count: moves.length }))
  )
}

export function predictionProblem(
  puzzle: PuzzleStep,
  { moves, move }: NonNullable<StoredPlay['prediction']>,
): CatalogueText | null {
  const problem =
    winProblem(puzzle, moves) ??
    (move > moves.length ? textFor('puzzle.noSuchMove', { move, count: moves.length }) : null)
  return problem === null ? null : problemAt(textFor('puzzle.prediction'), problem)
}

/** Names the move at which `playMoves` stopped; null if it made them all. */
export function impossibleMove(play: Play, moves: readonly string[]): CatalogueText | null {
  const move = moves[play.moves.length]
  return move === undefined ? null : textFor('puzzle.impossibleMove', { number: play.moves.length + 1, move })
}
