/** A publisher's or subscriber's face: its last messages, how many it has missed, and what a publisher knows of its subscribers. */
import type { FaceRow, NodeFace } from '../../model/display/node-face.ts'
import { textFor, verbatim } from '../../text/catalogue-text.ts'
import { chipsRow, headOf, textRow } from '../_parts/face.ts'
import type { FaceContext } from '../contract.ts'
import type { PubSubNode } from './state.ts'

const messagesMax = 4

export function face(node: PubSubNode, { view, isUp }: FaceContext): NodeFace {
  const { copies } = node
  const count = view.progress.decided
  const missed = [...copies.values()].reduce((sum, replica) => sum + replica.missed, 0)
  const chips = view.log.slice(-messagesMax).map(({ index, text }) => ({
    name: index,
    text: verbatim(`${index}=${text}`),
    value: verbatim(text),
    mark: null,
  }))
  const summary = missed === 0 ? {} : { summary: textFor('face.pubSub.missed', { count: missed }) }
  return {
    ...headOf(view),
    subtitle: textFor('face.pubSub.messages', { count, missed }),
    rows: [
      chipsRow('pubSub.latest', { chips, isLog: true, omitted: count - chips.length, ...summary }, 'none'),
      ...(isUp && node.publishers.includes(node.self) ? subscriberRows(node) : []),
    ],
  }
}

/** The acknowledgements of several topics would not fit. */
function subscriberRows({ self, nodes, settings, subscribers, publications }: PubSubNode): FaceRow[] {
  if (!settings.isLog) return [textRow('pubSub.subscribers', [...subscribers].sort().join(', '))]
  if (publications.size > 1) return []
  const [publication] = publications.values()
  const numbers = nodes.flatMap((other) =>
    other === self ? [] : `${other}: ${publication?.acked.get(other) ?? 0}`,
  )
  return [textRow('pubSub.acknowledged', numbers.join(', '))]
}
