import type { Reason } from '../../model/display/guide.ts'
import { isClient } from '../../model/identity.ts'
import { isRoleNote } from '../../model/note.ts'
import { singleMoves, type MadeMove } from './board.ts'
import type { ScriptStep } from './saved-play.ts'

/**
 * The one reason to show for these moves; null if no node gave any. It is the last that the step's claims name, since
 * they assert what its caption says. Otherwise it is the last that cites one of the step's rules. Failing that, it is the
 * rule by which a client got its answer or a node became the leader, or else the last rule of all.
 */
export function decidingReason(
  moves: readonly MadeMove[],
  { claims, rules }: Pick<ScriptStep, 'claims' | 'rules'> = { claims: {}, rules: [] },
): Reason | null {
  const reasons = singleMoves(moves).flatMap((made) => made.reasons)
  return (
    reasons.findLast(({ node, id }) => claims[`${node}.reason`] === id) ??
    reasons.findLast((reason) => reason.rules.some((rule) => rules.includes(rule))) ??
    singleMoves(moves).findLast(hasResult)?.reasons.find(citesRule) ??
    reasons.findLast(citesRule) ??
    reasons.at(-1) ??
    null
  )
}

function citesRule({ rules }: Reason): boolean {
  return rules.length > 0
}

function hasResult({ events }: MadeMove): boolean {
  return events.some((event) =>
    event.kind === 'noted'
      ? isRoleNote(event.note) && event.note.leads
      : event.kind === 'sent' && isClient(event.to),
  )
}
