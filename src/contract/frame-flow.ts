/** The flow control of a run's frames, as far as the host and the renderer share it. */
import type { MessageMark, SessionFrame } from './session.ts'

/**
 * The host sends this many frames ahead of the latest acknowledgement. A busy page receives only one or two per redraw,
 * so each further frame in flight adds to its lag. With one, the host would wait even for a page that keeps up.
 */
export const framesInFlightMax = 2

type MessageDelta = Pick<SessionFrame, 'messages' | 'updatedMessages'>

/**
 * Merges the message deltas of consecutive frames. `updatedMessages` holds updates to earlier messages, and `of` is the message
 * count before sampling. A message that is both sent and updated within these frames appears once, in its updated form.
 */
export function messageBatch(frames: readonly MessageDelta[]): MessageDelta {
  const sent = new Map<number, MessageMark>()
  const updated = new Map<number, MessageMark>()
  let total = 0
  for (const { messages, updatedMessages: updates } of frames) {
    total += messages.of
    for (const mark of messages.sample) sent.set(mark.id, mark)
    for (const mark of updates) (sent.has(mark.id) ? sent : updated).set(mark.id, mark)
  }
  return { messages: { sample: [...sent.values()], of: total }, updatedMessages: [...updated.values()] }
}
