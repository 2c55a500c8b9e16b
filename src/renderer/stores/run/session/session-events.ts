/** The events that the renderer holds of the run in progress. */
import { shallowRef, type ShallowRef } from 'vue'
import type { Experiment } from '../../../../core/experiment/experiment.ts'
import { isOpenEnded } from '../../../../core/experiment/sandbox.ts'
import { findProtocolInfo } from '../../../../core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../../../core/trace/event.ts'
import { narrate, type Explain } from '../../../../core/narrative/narration.ts'
import { expiredCount, withRecentNotes } from './retention.ts'

export interface SessionEvents {
  /** The events of the feed: starts, crashes, role changes, faults and protocol notes. */
  readonly feedEvents: ShallowRef<readonly TraceEvent[]>
  /** Invocations and completions. */
  readonly operations: ShallowRef<readonly TraceEvent[]>
  /** How many operations were dropped from the front of `operations`, and the time of the last dropped event. */
  readonly expired: ShallowRef<{ readonly count: number; readonly untilUs: number }>
  readonly add: (events: readonly TraceEvent[], experiment: Experiment) => void
  readonly clear: () => void
}

/** Only the newest events of a long run are retained here; the run file has them all. */
const feedEventsMax = 20_000
const operationEventsMax = 100_000
const noneExpired = { count: 0, untilUs: -Infinity }

export function createSessionEvents(): SessionEvents {
  const feedEvents = shallowRef<readonly TraceEvent[]>([])
  const operations = shallowRef<readonly TraceEvent[]>([])
  const expired: SessionEvents['expired'] = shallowRef(noneExpired)

  function add(events: readonly TraceEvent[], experiment: Experiment): void {
    const isSandbox = isOpenEnded(experiment)
    const protocol = findProtocolInfo(experiment)
    const explain: Explain = (note, node) => protocol?.explain(note, node) ?? null
    const narratedEvents = events.filter((event) => narrate(event, explain).length > 0)
    if (narratedEvents.length > 0) {
      const all = mergeEvents(feedEvents.value, narratedEvents)
      feedEvents.value = (isSandbox ? withRecentNotes(all) : all).slice(-feedEventsMax)
    }
    const operationEvents = events.filter((event) => event.kind === 'invoked' || event.kind === 'completed')
    if (operationEvents.length === 0) return
    const all = mergeEvents(operations.value, operationEvents)
    const first = Math.max(all.length - operationEventsMax, isSandbox ? expiredCount(all) : 0)
    operations.value = all.slice(first)
    if (first === 0) return
    const count = all.slice(0, first).filter(({ kind }) => kind === 'invoked').length
    expired.value = { count: expired.value.count + count, untilUs: all[first - 1]!.timeUs }
  }

  function clear(): void {
    feedEvents.value = []
    operations.value = []
    expired.value = noneExpired
  }

  return { feedEvents, operations, expired, add, clear }
}

/** Keeps the order and removes duplicates: a catch-up frame arrives after newer frames and repeats known events. */
function mergeEvents(existing: readonly TraceEvent[], added: readonly TraceEvent[]): readonly TraceEvent[] {
  if ((existing.at(-1)?.seq ?? 0) < added[0]!.seq) return [...existing, ...added]
  const bySeq = new Map([...existing, ...added].map((event) => [event.seq, event]))
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq)
}
