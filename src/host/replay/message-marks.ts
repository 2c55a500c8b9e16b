/** Reads the messages of a recorded run for display. */
import type { MessageQuery } from '../../contract/run.ts'
import type { MessageMark, MessageSample } from '../../contract/session.ts'
import { downsample } from '../../core/base/downsample.ts'
import { driverCapabilities } from '../../core/experiment/experiment.ts'
import { findProtocolInfo } from '../../core/protocol/protocol-info-of.ts'
import type { EventOf, TraceEvent } from '../../core/trace/event.ts'
import { messageMark } from '../../core/narrative/message-mark.ts'
import { withTimestamps } from './message-timestamps.ts'
import type { WrittenRun } from './replayed-run.ts'

/** The number of events before and after a time span that are searched for the other ends of its messages. */
const marginEvents = 8_000
/** A message has one send event and usually one end event, but some have two. */
const eventsPerMessage = 3

/** The messages that match the query, sampled if there are too many. */
export function messageMarks(file: WrittenRun, query: MessageQuery): MessageSample {
  const result = query.node === null ? marksWithin(file, query) : marksOfNode(file, query.node, query)
  return query.timestamps === true ? { ...result, sample: withTimestamps(file, result.sample) } : result
}

function marksWithin(
  file: WrittenRun,
  { fromUs, untilUs, countMax, words, afterSeq }: MessageQuery,
): MessageSample {
  const speaker = words === true ? findProtocolInfo(file.record.experiment) : null
  const margin = { node: null, countMax: marginEvents }
  const within = readWindow(file, { fromUs, untilUs, node: null, countMax: Infinity }, null)
  const events = [
    ...(fromUs === 0
      ? []
      : readWindow(file, { ...margin, fromUs: 0, untilUs: fromUs - 1 }, fromUs - 1).events),
    ...within.events,
    ...readWindow(file, { ...margin, fromUs: untilUs + 1, untilUs: Number.MAX_SAFE_INTEGER }, untilUs + 1)
      .events,
  ]
  // If the events were sampled, a message's end may have been skipped.
  const isComplete = within.events.length === within.of
  const marks = (
    afterSeq === undefined ? sentMessages(events, file) : inFlightAfter(afterSeq, events, file)
  ).filter(({ sent, endUs }) => sent.timeUs <= untilUs && (endUs === null ? isComplete : endUs >= fromUs))
  return {
    sample: downsample(marks, countMax).map(({ sent, ...end }) => messageMark(sent, end, speaker)),
    of: isComplete ? marks.length : Math.round((marks.length * within.of) / within.events.length),
  }
}

/** The next event may be a move that ends a message at once, so only a later end is reported. */
function inFlightAfter(seq: number, events: readonly TraceEvent[], file: WrittenRun): SentMessage[] {
  const open = sentMessages(
    events.filter((event) => event.seq <= seq),
    file,
  ).filter(({ fate }) => fate === null)
  const nextUs = file.events(seq, 1)[0]?.timeUs ?? Infinity
  const later = sentMessages(events, file).filter(({ endUs }) => (endUs ?? 0) > nextUs)
  return open.map((message) => later.find(({ sent }) => sent === message.sent) ?? message)
}

/** A node's latest messages in both directions, newest first, with their status at the end of the span. */
function marksOfNode(
  file: WrittenRun,
  node: string,
  { fromUs, untilUs, countMax }: MessageQuery,
): MessageSample {
  const query = { fromUs, untilUs, node, countMax: countMax * eventsPerMessage }
  const marks = sentMessages(readWindow(file, query, untilUs).events, file)
  return { sample: marks.slice(-countMax).reverse().map(toMark), of: marks.length }
}

function readWindow(
  file: WrittenRun,
  query: MessageQuery,
  nearUs: number | null,
): ReturnType<WrittenRun['window']> {
  const kinds = ['sent', 'delivered', 'dropped', 'crashed'] as const
  return file.window({ ...query, nearUs, kinds, lanes: ['story', 'details'] })
}

interface SentMessage {
  readonly id: number
  readonly sent: EventOf<'sent'>
  endUs: number | null
  fate: MessageMark['fate']
}

const toMark = ({ sent, ...end }: SentMessage): MessageMark => messageMark(sent, end)

/** The messages sent in these events, in send order. */
function sentMessages(events: readonly TraceEvent[], { record }: WrittenRun): readonly SentMessage[] {
  const all: SentMessage[] = []
  const inFlight = new Map<number, SentMessage>()
  const end = (id: number, endUs: number, outcome: MessageMark['fate']): void => {
    Object.assign(inFlight.get(id) ?? {}, { endUs, fate: outcome })
    inFlight.delete(id)
  }
  for (const event of events) {
    const { timeUs } = event
    if (event.kind === 'sent') {
      const entry = { id: event.id, sent: event, endUs: null, fate: null }
      all.push(entry)
      inFlight.set(event.id, entry)
    } else if (event.kind === 'delivered') end(event.id, timeUs, 'delivered')
    else if (event.kind === 'dropped') end(event.id, timeUs, event.reason)
    else if (event.kind === 'crashed' && !driverCapabilities[record.experiment.driver].recordsEveryDrop) {
      // On the live driver a crash of either end loses the message, and no event records that.
      for (const { id, from, to } of [...inFlight.values()].map(({ sent }) => sent))
        if (from === event.node || to === event.node) end(id, timeUs, 'down')
    }
  }
  return all
}
