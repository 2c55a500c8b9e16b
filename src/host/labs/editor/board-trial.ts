/** The trial of a task from a board, with the goals that its author can choose from. */
import type { Trial, TrialRowView } from '../../../contract/lab-editor.ts'
import { isWon } from '../../../core/board/goal.ts'
import { Play, playMoves } from '../../../core/board/play.ts'
import { playProblem } from '../../../core/board/puzzle-problem.ts'
import { studentPuzzle, winAmong } from '../../../core/board/student-puzzle.ts'
import { movesMax, type PuzzleStep } from '../../../core/lab/board/puzzle.ts'
import type { ReachedGoal } from '../../../core/lab/editing/board-task.ts'
import { describeMove } from '../../../core/narrative/board-moves.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { located, textFor } from '../../../core/text/catalogue-text.ts'
import { puzzleStudents } from '../verification/lab-check.ts'
import { goalsReached } from './board-goals.ts'

/** The first moves that are tried with nothing but deliveries after them. */
const openersMax = 12

export function boardTrial(lab: string, step: PuzzleStep, laterMoves: readonly string[] = []): Trial {
  const rules = studentPuzzle(step)
  const { opening, solution } = rules
  const [start, end] = [new Play(rules), playMoves(rules, solution)]
  const whole = new Play({ ...rules, opening: [...opening, ...solution] })
  const info = protocolInfoOf(rules.experiment)
  const openers = start
    .legalMoves()
    .filter(({ kind }) => kind === 'fire' || kind === 'request')
    .slice(0, openersMax)
  const problem = playProblem(lab, step, puzzleStudents)
  const goals = goalsReached(rules, [...solution, ...laterMoves])
  const blind = [[], ...openers.map(({ text }) => [text])].map((first) => ({
    first,
    play: delivered(rules, ...first),
  }))
  const wins = blind.filter(({ play }) => isWon(play))
  const isHarder = ({ condition }: ReachedGoal): boolean =>
    !wins.some(({ first }) => isWon(delivered({ ...rules, goal: [...rules.goal, condition] }, ...first)))
  const row = (
    kind: string,
    expects: TrialRowView['expects'],
    play: Play<PuzzleStep>,
    title = textFor('labFile.trial.title', { kind }),
  ): TrialRowView => {
    const passed = isWon(play)
    const isWrong = expects === (passed ? 'fail' : 'pass')
    return {
      kind,
      title,
      expects,
      passedCount: Number(passed),
      count: 1,
      isWrong,
      reason: null,
      example: play.experiment,
    }
  }
  return {
    works: problem === null,
    isDone: true,
    rows: [
      row('solution', 'pass', end),
      row('nothing', 'fail', start),
      row('deliveries', null, blind[0]!.play, textFor('myLabs.deliveries')),
      ...openers.map((move, index) =>
        row(
          'deliveries',
          null,
          blind[index + 1]!.play,
          textFor('myLabs.thenDeliveries', { move: describeMove(info, move) }),
        ),
      ),
    ],
    problem: problem && located(problem).problem,
    board: {
      rules,
      start: start.position,
      moves: whole.opening.map(({ move }) => move),
      goals,
      harder: (wins.length > 0 && rules.goal.length > 0 && goals.find(isHarder)?.condition) || null,
      winCount: isWon(start) ? 0 : (winAmong(rules, solution)?.length ?? null),
    },
  }
}

/** The play of a student who makes the `first` moves, and then always delivers the oldest message. */
function delivered(rules: PuzzleStep, ...first: string[]): Play<PuzzleStep> {
  const play = playMoves(rules, first)
  while (!isWon(play) && play.moves.length < movesMax) {
    const next = play.legalMoves().find(({ kind }) => kind === 'deliver')
    if (next === undefined) break
    play.take(next.text)
  }
  return play
}
