/** "You are the node": the engine is the key, and a wrong answer that an injected bug gives is played out. */
import { deliverAll, singleMoves, type BoardRules, type Position } from '../lab/board/board.ts'
import type { PlayQuestion, SavedPlay } from '../lab/board/saved-play.ts'
import type { Choice, Question } from '../model/display/guide.ts'
import type { NodeId } from '../model/identity.ts'
import { questionOf } from '../protocol/_parts/guide.ts'
import { protocolOf } from '../protocol/protocol-of.ts'
import { outcomeOf, replay, scriptMoves, shownMessage, withExperiment, withSwitches } from './replay.ts'

/** The question before the step with that index; null if it asks none. */
export function questionBefore(play: SavedPlay, step: number): PlayQuestion | null {
  if (play.script[step]?.ask === undefined) return null
  const question = questionAt(play, movesToAnswer(play, step))
  if (question === null) return null
  const isPlayable = (choice: Choice): boolean =>
    choice.id !== question.key && boardThatAnswers(play, step, choice) !== null
  return { ...question, playable: question.choices.filter(isPlayable).map(({ id }) => id) }
}

/**
 * The board on which the node makes a playable choice, and moves that lead to damage if there are any: the script as
 * far as needed, or else the delivery of every message. `isScripted`: they are those that `ruleOff` describes.
 */
export function playedOut(
  play: SavedPlay,
  step: number,
  choice: Choice,
): { readonly board: BoardRules; readonly moves: readonly string[]; readonly isScripted: boolean } {
  const board = boardThatAnswers(play, step, choice)!
  const whole = scriptMoves(play)
  const scripted = play.ruleOff === undefined ? null : withSwitches(play, [play.ruleOff.rule])
  // The script may go on to repair the damage.
  const endsBadly = isBad(replay(board, whole).play.position)
  if (endsBadly && scripted?.experiment.mutant === board.experiment.mutant)
    return { board, moves: whole, isScripted: true }
  const continuations = [
    ...play.script.slice(step).map((_, index) => scriptMoves(play, step + index)),
    [...movesToAnswer(play, step), deliverAll],
    [...whole, deliverAll],
  ]
  const outcomes = continuations.map((moves) => ({ moves, ...outcomeOf(replay(board, moves)) }))
  // A check may object to the answer itself, before the damage is there to see.
  const damaged =
    outcomes.find(({ position }) => isBad(position)) ??
    outcomes.find(({ violations }) => violations.length > 0)
  return { board, moves: damaged?.moves ?? whole, isScripted: false }
}

function isBad({ facts }: Position): boolean {
  return facts.some(({ tone }) => tone === 'bad')
}

/** A bug that has changed an earlier message does not count, since its damage would not be that of this answer. */
function boardThatAnswers(play: SavedPlay, step: number, { id, bugs }: Choice): BoardRules | null {
  const sentBefore = (board: BoardRules): string => {
    const { trace } = replay(board, scriptMoves(play, step - 1)).play
    return JSON.stringify(
      trace.flatMap((event) => (event.kind === 'sent' ? [shownMessage(board, event)] : [])),
    )
  }
  const matches = (board: BoardRules): boolean =>
    questionAt(board, movesToAnswer(play, step))?.key === id && sentBefore(board) === sentBefore(play)
  return bugs.map((mutant) => withExperiment(play, { mutant })).find(matches) ?? null
}

function movesToAnswer(play: SavedPlay, step: number): string[] {
  return [...scriptMoves(play, step - 1), ...play.script[step]!.moves.slice(0, 1)]
}

/** The question that the last of the moves answers. */
function questionAt(board: BoardRules, moves: readonly string[]): (Question & { node: NodeId }) | null {
  const made = replay(board, moves).made.at(-1) ?? null
  const all = made === null ? [] : singleMoves([made]).flatMap(({ reasons }) => reasons)
  const node = all[0]?.node
  if (node === undefined) return null
  const own = all.filter((reason) => reason.node === node)
  const question = questionOf(protocolOf(board.experiment), own)
  return question === null ? null : { ...question, node }
}
