/** Describes the last single step of a paused run. */
import type { MessageMark, InFlight } from '../../../contract/session.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'

/**
 * Compares the pending events before and after the step, to find the delivered message or the fired timer. Returns null
 * for anything else, including a drop by an intervention (outcome `hand`).
 */
export function describeLastStep(
  before: InFlight,
  after: InFlight,
  receivedMarks: readonly MessageMark[],
): CatalogueText | null {
  const remainingIds = new Set(after.messages.map(({ id }) => id))
  const removed = before.messages.find(({ id }) => !remainingIds.has(id))
  if (removed !== undefined) {
    const { id, from, to, message } = removed
    const outcome = receivedMarks.findLast((mark) => mark.id === id)?.fate ?? 'delivered'
    const values = { from, to, type: message.type }
    if (outcome === 'hand') return null
    return outcome === 'delivered'
      ? textFor('trace.delivered', values)
      : textFor('trace.dropped', { ...values, reason: textFor(`trace.dropped.${outcome}`) })
  }
  // On real threads, a timer that is due may still wait for its step.
  const isStillSet = ({ node, timer, dueUs }: InFlight['timers'][number]): boolean =>
    after.timers.some((one) => one.node === node && one.timer === timer && one.dueUs === dueUs)
  const [fired] = before.timers
    .filter((one) => one.dueUs <= after.atUs && !isStillSet(one))
    .sort((a, b) => a.dueUs - b.dueUs)
  return fired === undefined ? null : textFor('trace.fired', { node: fired.node, timer: fired.timer })
}
