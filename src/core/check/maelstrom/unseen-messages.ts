import { canonicalJson } from '../../base/canonical-json.ts'
import { homeOf } from '../../model/identity.ts'
import { polledIn, sentOffsetIn } from '../../model/clients/kafka-result.ts'
import { literal, textFor } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import { withEvents } from '../workload/workload-check.ts'
import { type MaelstromInput } from './maelstrom-input.ts'

/**
 * Jepsen's `unseen` check: reports an acknowledged message that was never polled, although a final poll requested its
 * offset. Returns null if there is none.
 */
export function checkUnseen(
  { history, nodes, finalReadsUs }: MaelstromInput,
  data: Verdict['witness']['data'],
): Verdict | null {
  const highest = new Map<string, number>()
  /** Per key, the last final poll that returned no messages for it. */
  const emptyPolls = new Map<string, { readonly poll: HistoryOperation; readonly from: number }>()
  for (const poll of history) {
    if (poll.operation.f !== 'poll' || poll.outcome !== 'ok') continue
    const polled = polledIn(poll.value)
    for (const [key, from] of Object.entries(poll.operation.offsets)) {
      for (const [offset] of polled[key] ?? []) highest.set(key, Math.max(offset, highest.get(key) ?? offset))
      if (poll.callUs >= finalReadsUs && (polled[key] ?? []).length === 0) emptyPolls.set(key, { poll, from })
    }
  }
  const unseen = history.flatMap((send) => {
    if (send.operation.f !== 'send' || send.outcome !== 'ok') return []
    const { key, value } = send.operation
    const offset = sentOffsetIn(send.value)
    const emptyPoll = emptyPolls.get(key)
    const isUnseen =
      offset > (highest.get(key) ?? -Infinity) && emptyPoll !== undefined && emptyPoll.from <= offset
    return isUnseen ? [{ send, key, value, offset, ...emptyPoll }] : []
  })
  if (unseen.length === 0) return null
  const { send, poll, key, value, offset, from } = unseen[0]!
  const message = textFor('offset-log.lost-unseen', {
    count: unseen.length,
    key,
    value: literal(canonicalJson(value)),
    offset,
    from,
    writer: homeOf(send.client, nodes),
    reader: homeOf(poll.client, nodes),
  })
  const witness = { ...noWitness, operations: [send.index, poll.index], data }
  return withEvents(
    { check: 'log', answer: 'illegal', kind: 'lost-message', sentence: message, witness },
    history,
  )
}
