/** Queries a stored trace for the events in a time window. */
import type { EventWindow, WindowQuery } from '../../contract/run.ts'
import type { NodeId } from '../../core/model/identity.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { isTargeted } from '../../core/trace/injection.ts'
import type { Lane } from '../../core/trace/lane.ts'
import type { Part } from './trace-part.ts'

/** The limit on events read for one query: about half a second of work. */
const readMax = 200_000

/**
 * Answers a window query from the parts that overlap it. If they hold too many events, it reads only those around
 * `nearUs` or every n-th part, and estimates the total number.
 */
export function eventsWithin(
  query: WindowQuery,
  parts: readonly Part[],
  read: (part: Part, lanes: readonly Lane[]) => readonly TraceEvent[],
): Pick<EventWindow, 'events' | 'of'> {
  const { fromUs, untilUs, countMax, nearUs, lanes } = query
  const sizeOf = (part: Part): number => lanes.reduce((count, lane) => count + part.counts[lane], 0)
  const sizeOfAll = (subset: readonly Part[]): number => subset.reduce((size, part) => size + sizeOf(part), 0)
  const overlapping = parts.filter(
    (part) => part.fromUs <= untilUs && part.untilUs >= fromUs && sizeOf(part) > 0,
  )
  const matches = filterOf(query)
  const scanned = new Map<Part, readonly TraceEvent[]>()
  const scan = (part: Part): readonly TraceEvent[] => {
    return scanned.getOrInsertComputed(part, () => read(part, lanes).filter(matches))
  }
  if (nearUs === null) {
    const stride = Math.max(1, Math.ceil(sizeOfAll(overlapping) / readMax))
    for (let i = 0; i < overlapping.length; i += stride) scan(overlapping[i]!)
  } else {
    const nearIndex = Math.max(
      0,
      overlapping.findLastIndex((part) => part.fromUs <= nearUs),
    )
    for (const isBefore of [true, false]) {
      let [found, seen] = [0, 0]
      for (const part of isBefore
        ? overlapping.slice(0, nearIndex + 1).reverse()
        : overlapping.slice(nearIndex)) {
        if (found >= countMax || seen >= readMax / 2) break
        found += scan(part).filter(({ timeUs }) => timeUs <= nearUs === isBefore).length
        seen += sizeOf(part)
      }
    }
  }
  const found = overlapping.flatMap((part) => scanned.get(part) ?? [])
  const scannedFraction = sizeOfAll([...scanned.keys()]) / sizeOfAll(overlapping)
  return {
    events: nearUs === null ? sampleEvenly(found, countMax) : eventsAround(found, nearUs, countMax),
    of: scannedFraction < 1 ? Math.round(found.length / scannedFraction) : found.length,
  }
}

function sampleEvenly(events: readonly TraceEvent[], countMax: number): readonly TraceEvent[] {
  const stride = Math.max(1, Math.ceil(events.length / countMax))
  return events.filter((_, i) => i % stride === 0)
}

/** Selects events around `nearUs`: equally many before and after, if there are enough. */
function eventsAround(
  events: readonly TraceEvent[],
  nearUs: number,
  countMax: number,
): readonly TraceEvent[] {
  const before = events.findLastIndex(({ timeUs }) => timeUs <= nearUs) + 1
  const from = Math.min(before - Math.ceil(countMax / 2), events.length - countMax)
  return events.slice(Math.max(0, from), Math.max(0, from) + countMax)
}

function filterOf({ fromUs, untilUs, kinds, node }: WindowQuery): (event: TraceEvent) => boolean {
  return (event) =>
    event.timeUs >= fromUs &&
    event.timeUs <= untilUs &&
    (kinds === null || kinds.includes(event.kind)) &&
    (node === null || involvesNode(event, node))
}

/** Whether an event concerns that node: its own events, its messages, and the faults that target it. */
function involvesNode(event: TraceEvent, node: NodeId): boolean {
  if ('node' in event) return event.node === node
  if ('from' in event) return event.from === node || event.to === node
  return event.kind === 'injected' && isTargeted(node, event)
}
