/** A checker's sentence cites times, which the board does not show. This words them as the moves in which they fall. */
import type { ListedMove } from '../../../contract/code-board.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { localize } from '../../kit/text/text.ts'

export interface Citation {
  readonly text: string
  /** The numbers of the cited moves, by their words in the text. */
  readonly moves: ReadonlyMap<string, number>
}

export function citeMoves(sentence: CatalogueText, listed: readonly Pick<ListedMove, 'endUs'>[]): Citation {
  const moves = new Map<string, number>()
  const nameTime = (timeUs: number): CatalogueText | null => {
    const number = listed.findIndex(({ endUs }) => timeUs <= endUs) + 1
    if (number === 0) return null
    const name = textFor('codeBoard.citedMove', { number })
    moves.set(localize(name), number)
    return name
  }
  return { text: localize(sentence, { shortTimes: true, nameTime }), moves }
}

/** Splits a text so that each cited move is a piece of its own. */
export function linkedPieces({ text, moves }: Citation): { text: string; move: number | undefined }[] {
  const pieces = moves.size === 0 ? [text] : text.split(new RegExp(`(${[...moves.keys()].join('|')})(?!\\d)`))
  return pieces.map((piece) => ({ text: piece, move: moves.get(piece) }))
}
