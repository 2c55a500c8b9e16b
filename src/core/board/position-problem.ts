/** Verifies a lab's position: its moves are possible, and the key of a decision is what the node does. */
import { singleMoves, type BoardRules } from '../lab/board/board.ts'
import { illustrationOf, type LabPosition } from '../lab/display/illustration.ts'
import type { Lab } from '../lab/lab.ts'
import { prefixed, problemAt, textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { Play } from './play.ts'
import { impossibleAmong, notPossible } from './script-problem.ts'

/** Each problem begins with its path in the file. */
export function positionProblems(
  { steps }: Lab,
  boardOf: (position: LabPosition, step: string) => BoardRules,
): CatalogueText[] {
  return steps.flatMap((step, index) => {
    const { position } = illustrationOf(step)
    if (position === undefined) return []
    const problems = problemsAt(boardOf(position, step.id), position, 'options' in step ? step.correct : null)
    return problems.map((problem) => prefixed(`steps[${index}].`, problem))
  })
}

function problemsAt(
  board: BoardRules,
  { moves, decision }: LabPosition,
  correct: string | null,
): CatalogueText[] {
  const play = new Play(board)
  const impossible = impossibleAmong(play, moves, 'position.moves')
  if (impossible.length > 0 || decision === undefined) return impossible
  const made = play.take(decision)
  if (made === null) return [problemAt('position.decision', notPossible(decision, play))]
  const reasons = singleMoves([made]).flatMap((move) => move.reasons.map(({ id }) => id))
  if (correct !== null && reasons.includes(correct)) return []
  const values = { reasons: reasons.join(', ') || textFor('validation.none') }
  return [problemAt('correct', textFor('labFile.keyIsNoReason', values))]
}
