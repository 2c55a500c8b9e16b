/** The messages received so far from a run in progress. */
import type { MessageMark, MessageSample, SessionFrame } from '../../../../contract/session.ts'
import { downsample } from '../../../../core/base/downsample.ts'

/** The number of recent messages kept for looking back. */
const receivedMax = 10_000

/** `samplingRatio` is the sampling ratio of the message's frame; absent if the frame had all messages. */
export type ReceivedMark = MessageMark & { readonly samplingRatio?: number }

/** Adds one frame's new and updated messages to the list, newest last. */
export function appendReceived(
  received: readonly ReceivedMark[],
  {
    messages: { sample, of: total },
    updatedMessages: updates,
  }: Pick<SessionFrame, 'messages' | 'updatedMessages'>,
): readonly ReceivedMark[] {
  if (sample.length + updates.length === 0) return received
  const samplingRatio = total / sample.length
  const all = [
    ...received,
    ...(samplingRatio > 1 ? sample.map((mark) => ({ ...mark, samplingRatio })) : sample),
  ]
  for (const mark of updates) {
    // Searches from the end, because an updated message is usually recent.
    const index = all.findLastIndex(({ id }) => id === mark.id)
    if (index >= 0) all[index] = { ...all[index], ...mark }
  }
  return all.length > receivedMax ? all.slice(-receivedMax) : all
}

export function receivedWithin(
  received: readonly ReceivedMark[],
  { fromUs, untilUs }: { readonly fromUs: number; readonly untilUs: number },
  countMax: number,
): MessageSample {
  const inSpan = received.filter(({ sentUs, endUs }) => sentUs <= untilUs && (endUs ?? Infinity) >= fromUs)
  const total = Math.round(inSpan.reduce((sum, { samplingRatio = 1 }) => sum + samplingRatio, 0))
  return { sample: downsample(inSpan, countMax), of: total }
}
