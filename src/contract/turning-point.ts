import type { Downtime } from '../core/measure/measures.ts'
import type { EventKind, TraceEvent } from '../core/trace/event.ts'
import type { EventWindow, WindowQuestion } from './run.ts'

/** Few in any run, and what a story hangs on. */
const lives: readonly EventKind[] = [
  'started',
  'crashed',
  'wiped',
  'damaged',
  'refused',
  'paused',
  'resumed',
  'supervised',
  'injected',
  'healed',
  'intervened',
]

/** What a story is told from, however long the run: every life and every fault, and all that was said around the longest time without service. */
export function turningPointQuestions(downtimes: readonly Downtime[]): readonly WindowQuestion[] {
  const [longest] = [...downtimes].sort((a, b) => b.untilUs - b.fromUs - (a.untilUs - a.fromUs))
  const question: WindowQuestion = {
    fromUs: 0,
    untilUs: Number.MAX_SAFE_INTEGER,
    countMax: 10_000,
    nearUs: longest?.fromUs ?? 0,
    lanes: ['story'],
    kinds: null,
    node: null,
  }
  return [{ ...question, kinds: lives }, question]
}

/** The events of several windows in order, each once. */
export function joinedWindows(windows: readonly EventWindow[]): readonly TraceEvent[] {
  const bySeq = new Map(windows.flatMap(({ events }) => events.map((event) => [event.seq, event])))
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq)
}
