import type { TraceEvent } from '../../../core/trace/event.ts'

/** Returns the time of the first fault injected after the start of the run, in microseconds; null if there is none. */
export function firstFaultUs(faults: readonly TraceEvent[]): number | null {
  return faults.find(({ kind, timeUs }) => kind === 'injected' && timeUs > 0)?.timeUs ?? null
}
