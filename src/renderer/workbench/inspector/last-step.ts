/** Describes the last single step of a paused run. */
import type { MessageMark, InFlight } from '../../../contract/session.ts'
import { sentence, type Sentence } from '../../../core/model/sentence.ts'

/**
 * Compares what was pending before and after the step, to find the delivered message or the fired timer. Null for
 * anything else, including an intervention.
 */
export function lastStep(before: InFlight, after: InFlight, heard: readonly MessageMark[]): Sentence | null {
  const left = new Set(after.messages.map(({ id }) => id))
  const gone = before.messages.find(({ id }) => !left.has(id))
  if (gone !== undefined) {
    const { id, from, to, message } = gone
    const fate = heard.findLast((mark) => mark.id === id)?.fate ?? 'delivered'
    const said = { from, to, type: message.type }
    if (fate === 'hand') return null
    return fate === 'delivered'
      ? sentence('trace.delivered', said)
      : sentence('trace.dropped', { ...said, reason: `trace.dropped.${fate}` })
  }
  const [fired] = before.timers.filter(({ dueUs }) => dueUs <= after.atUs).sort((a, b) => a.dueUs - b.dueUs)
  return fired === undefined ? null : sentence('trace.fired', { node: fired.node, timer: fired.timer })
}
