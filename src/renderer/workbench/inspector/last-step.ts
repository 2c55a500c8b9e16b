import type { MessageMark, InFlight } from '../../../contract/session.ts'
import { sentence, type Sentence } from '../../../core/model/sentence.ts'

/**
 * What a step did, by what could have happened before and after it: the message that is no longer on its way, or the timer
 * that was due. Null: something else, or somebody's hand.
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
