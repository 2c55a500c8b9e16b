/** A learner's place in a play as a link holds it: `step;switches;answer;moves;checksum`, with commas in the lists. */
import { hashOf } from '../../../core/base/hash.ts'
import { freeMovesMax, startOfPlay, type PlayState } from '../../../core/lab/board/saved-play.ts'

const checksumLength = 4

/** Undefined at the start of a play, so that its address is short. */
export function formatPlayState({ step, switched, answer, moves }: PlayState): string | undefined {
  if (step + switched.length + moves.length === 0 && answer === null) return undefined
  const body = [step, switched.join(), answer ?? '', moves.map(encodeMove).join()].join(';')
  return `${body};${checksumOf(body)}`
}

/** Reads as much as it can of a damaged text. Without its checksum, the last move may be cut short, and is left out. */
export function parsePlayState(text: string | undefined): { state: PlayState; isDamaged: boolean } {
  if (text === undefined) return { state: startOfPlay, isDamaged: false }
  const parts = text.split(';')
  const [step = '', switched = '', answer = '', moves = '', checksum] = parts
  const namesIn = (list: string): string[] => list.split(',').filter((name) => /^.{1,100}$/.test(name))
  const state = {
    step: /^\d\d?$/.test(step) ? Number(step) : 0,
    switched: namesIn(switched).slice(0, 50),
    answer: namesIn(answer)[0] ?? null,
    moves: namesIn(moves)
      .slice(0, checksum === undefined ? -1 : undefined)
      .slice(0, freeMovesMax)
      .map(decodeMove),
  }
  return { state, isDamaged: formatPlayState(state) !== text }
}

/** A request's name is the author's, and may contain a separator. */
function encodeMove(move: string): string {
  return move.replace(/[%,;]/g, encodeURIComponent)
}

function decodeMove(text: string): string {
  return text.replace(/%(25|2C|3B)/g, decodeURIComponent)
}

function checksumOf(body: string): string {
  return hashOf(body).slice(0, checksumLength)
}
