/** The edits of the list of plays that is kept with a user's code. */
import {
  keptPlaysMax,
  type CodeReplay,
  type FoundPlay,
  type KeptPlay,
  type KeptPlays,
} from '../../../contract/code-board.ts'
import type { Answer } from '../../../core/model/verdict.ts'

export const emptyPlay: KeptPlay = {
  id: 'empty',
  name: null,
  board: null,
  requirements: null,
  moves: [],
  branch: null,
  at: 0,
  found: null,
}
export const noPlays: KeptPlays = { plays: [emptyPlay], current: emptyPlay.id, before: null }

/** Every failed test adds a play, so the oldest ones make way. */
const foundPlaysMax = 5
export const namedPlaysMax = keptPlaysMax - foundPlaysMax - 1

export function currentPlay({ plays, current }: KeptPlays): KeptPlay {
  return plays.find(({ id }) => id === current) ?? emptyPlay
}

export function withPlay(kept: KeptPlays, play: KeptPlay): KeptPlays {
  const isNew = !kept.plays.some(({ id }) => id === play.id)
  const plays = isNew ? [...kept.plays, play] : kept.plays.map((old) => (old.id === play.id ? play : old))
  return { ...kept, plays }
}

/** The play with these moves on the board. */
export function withMoves(play: KeptPlay, moves: readonly string[], at: number): KeptPlay {
  return { ...play, branch: isSame(moves, play.moves) ? null : moves, at }
}

/** The end of the search for fewer moves replaces a play by an equal one, so identity does not tell. */
export function isSamePosition(first: KeptPlay | null, second: KeptPlay | null): boolean {
  return first === second || isSame({ ...first, found: null }, { ...second, found: null })
}

/** Takes one move back. Taking back the first move of a branch returns to the play's own moves. */
export function undone(play: KeptPlay): KeptPlay {
  const { moves, branch } = play
  const at = Math.max(0, play.at - 1)
  const returns = branch !== null && moves.length > 0 && isSame(branch.slice(0, at), moves.slice(0, at))
  return { ...play, at, branch: returns ? null : branch }
}

export function playOf(found: FoundPlay): KeptPlay {
  const { run, check, kind, hasFaults, recurs, sentence, isMinimal, board, requirements, moves } = found
  return {
    ...emptyPlay,
    id: `found-${run}`.slice(0, 100),
    board,
    requirements,
    moves,
    at: found.opensAt,
    found: { run, check, kind, hasFaults, recurs, sentence, isMinimal },
  }
}

/** Puts a failure on the board. It replaces an earlier one with the same moves. */
export function withFailure(kept: KeptPlays, found: FoundPlay): KeptPlays {
  const play = playOf(found)
  const others = kept.plays.filter(
    (old) =>
      old.found === null || (old.id !== play.id && !isSame([old.board, old.moves], [play.board, play.moves])),
  )
  const oldest = others.filter((old) => old.found !== null).slice(0, 1 - foundPlaysMax)
  return {
    plays: [...others.filter((old) => !oldest.includes(old)), play],
    current: play.id,
    before: found.source,
  }
}

/** Moves that are skipped prove nothing, and neither do those of a failure that no list of moves shows. */
export function answerOf({ found }: KeptPlay, { violation, skippedCount }: CodeReplay): Answer {
  if (violation !== null) return 'illegal'
  return skippedCount > 0 || found?.kind === 'liveness' || found?.recurs === false ? 'unknown' : 'ok'
}

function isSame(first: unknown, second: unknown): boolean {
  return JSON.stringify(first) === JSON.stringify(second)
}
