/**
 * The weakest check for an eventually consistent register or counter: a read may be stale, but the updates invoked so
 * far must be able to produce its value. A register must also not return a value that has been overwritten for good.
 */
import { SettledWrites } from './code-settled-writes.ts'
import { mapKeyOf, type MapKey } from '../../base/map-key.ts'
import type { WorkloadId } from '../../model/operation.ts'
import type { Violation } from '../../model/verdict.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { InvariantFold } from '../../trace/invariant.ts'

/** The updates of one key that have been invoked. */
interface Updates {
  readonly written: Set<MapKey>
  /** The sums of the negative and of the positive increments. */
  low: number
  high: number
}

export function validityFold(workload: WorkloadId, recoveryMs: number): InvariantFold {
  const overwrites = workload === 'register' ? new SettledWrites(recoveryMs * 1000) : null
  const keys = new Map<string, Updates>()
  const pending = new Map<string, EventOf<'invoked'>>()
  let count = 0
  function updatesOf(key: string): Updates {
    return keys.getOrInsertComputed(key, () => ({ written: new Set([mapKeyOf(null)]), low: 0, high: 0 }))
  }
  return {
    observe(event) {
      const lost = overwrites?.observe(event) ?? null
      if (lost !== null) return lost
      if (event.kind === 'invoked') {
        const { operation } = event
        pending.set(event.client, event)
        if (operation.f === 'write') updatesOf(operation.key).written.add(mapKeyOf(operation.value))
        if (operation.f === 'cas') updatesOf(operation.key).written.add(mapKeyOf(operation.to))
        // Rounding outwards keeps the bounds exact.
        if (operation.f === 'increment')
          updatesOf(operation.key)[operation.by < 0 ? 'low' : 'high'] +=
            Math.sign(operation.by) * Math.ceil(Math.abs(operation.by))
      }
      if (event.kind !== 'completed' || event.outcome !== 'ok') return null
      const { client, value } = event
      const { operation, seq } = pending.get(client)!
      if (operation.f !== 'read') return null
      count++
      const { written, low, high } = updatesOf(operation.key)
      if (
        workload === 'counter'
          ? typeof value === 'number' && value >= low && value <= high
          : written.has(mapKeyOf(value))
      )
        return null
      const values = { client, key: operation.key, value: JSON.stringify(value) }
      return { sentence: textFor('code.validity.broken', values), events: [seq, event.seq] }
    },
    end: () => null,
    conclusion: () => ({ answer: 'ok', sentence: textFor('code.validity.ok', { count }) }),
  }
}

/** The first read of a register that no lag explains, however long. */
export function firstInvalidRead(events: Iterable<TraceEvent>): Violation | null {
  const fold = validityFold('register', Infinity)
  for (const event of events) {
    const violation = fold.observe(event)
    if (violation !== null) return violation
  }
  return null
}
