/** The terms that a board shows, each with the key of its explanation. */
import {
  singleMoves,
  type HeldMessage,
  type MadeMove,
  type Move,
  type Position,
} from '../../../core/lab/board/board.ts'
import type { NodeFace } from '../../../core/model/display/node-face.ts'
import { isClient } from '../../../core/model/identity.ts'
import { messageName } from '../../../core/model/display/message-names.ts'
import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import { timerId } from '../../../core/narrative/board-moves.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { localize, t } from '../../kit/text/text.ts'
import { timerText } from './board-text.ts'

export interface Term {
  /** As the board writes it. */
  readonly name: string
  readonly meaningKey: string
}

/** Message types, then roles and fields, then buttons. The messages of the `latest` moves are named below the board. */
export function termsOn(
  protocol: ProtocolInfo,
  position: Position,
  legalMoves: readonly Move[],
  latest: readonly MadeMove[],
): Term[] {
  const handled = singleMoves(latest).flatMap(({ move }) => ('message' in move ? move.message : []))
  const terms = [
    ...[...handled, ...position.messages].map((held) => messageTerm(protocol, held)),
    ...position.nodes.flatMap(({ node, up }) => {
      const face = position.tiles[node]
      return face === undefined ? [] : faceTerms(face, up)
    }),
    ...position.clients.map(() => ({ name: t('board.client'), meaningKey: 'meaning.client' })),
    ...legalMoves.flatMap((move) => buttonTerms(protocol, move)),
  ]
  return terms.filter(
    (term, index) => terms.findIndex(({ meaningKey }) => meaningKey === term.meaningKey) === index,
  )
}

function messageTerm(protocol: ProtocolInfo, { from, to, message: { type } }: HeldMessage): Term {
  const area = isClient(from) || isClient(to) ? 'meaning' : protocol.id
  // A protocol whose legend needs terms that the board has yet to teach has plainer words for the board.
  const plainKey = `meaning.${area}.message.${type}`
  const meaningKey = hasMessage(plainKey) ? plainKey : `${area}.message.${type}`
  return { name: messageName(protocol, type), meaningKey }
}

function faceTerms({ title, subtitle, detail = subtitle, rows }: NodeFace, isUp: boolean): Term[] {
  const termOf = (text: CatalogueText): Term => ({ name: localize(text), meaningKey: `meaning.${text.key}` })
  const names = [isUp ? title : null, detail, ...rows.map(({ label }) => label)]
  const chips = rows.flatMap((row) => (row.kind === 'chips' ? row.chips : []))
  return [
    ...names.filter((name) => name !== null).map(termOf),
    // Most chips are values, which their row explains.
    ...chips
      .map(({ text, value = text }) => ({ ...termOf(value), name: localize(text) }))
      .filter(({ meaningKey }) => hasMessage(meaningKey)),
  ]
}

function buttonTerms(protocol: ProtocolInfo, move: Move): Term[] {
  if (move.kind === 'lie') return [{ name: t('lie.button'), meaningKey: 'lie.about' }]
  if (move.kind === 'fire')
    return [
      { name: timerText(protocol, move.timer), meaningKey: `meaning.timer.${timerId(protocol, move.timer)}` },
    ]
  return ['crash', 'isolate', 'reconnect', 'join', 'leave'].includes(move.kind)
    ? [{ name: t(`board.button.${move.kind}`), meaningKey: `board.about.${move.kind}` }]
    : []
}
