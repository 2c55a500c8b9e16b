/** The operations of Maelstrom's kafka workload, in the proportions of Jepsen's Kafka test. */
import type { Prng } from '../../../../core/base/prng.ts'
import { polledIn, sentOffsetIn } from '../../../../core/model/clients/kafka-result.ts'
import type { Offsets, Operation } from '../../../../core/model/operation.ts'
import type { KeyPool } from './key-pool.ts'
import type { OperationSource } from '../../../../core/workload/workload.ts'

/** Maelstrom's releases before August 2024 have 1 / 8, so their messages per operation differ. */
const assignProbability = 1 / 64
/** The probability that an assignment also takes every key with unpolled messages. */
const catchUpProbability = 1 / 3
const finalPollUsMin = 1_000_000
/** The pause after a final poll that failed or brought nothing new. */
const retryUs = 200_000

/** The highest offsets that any client has seen, by key. */
class OffsetTracker {
  /** The highest offset that was acknowledged or polled. */
  readonly known = new Map<string, number>()
  /** The keys whose highest acknowledged offset has not been polled. */
  readonly unpolled = new Set<string>()
  readonly #polled = new Map<string, number>()

  record(kind: 'send' | 'poll', key: string, offset: number): void {
    const known = Math.max(offset, this.known.get(key) ?? offset)
    this.known.set(key, known)
    if (kind === 'poll') this.#polled.set(key, Math.max(offset, this.#polled.get(key) ?? offset))
    if (this.#polled.get(key) === known) this.unpolled.delete(key)
    else this.unpolled.add(key)
  }
}

/**
 * Creates the clients' sources. Each client produces and consumes, and starts a newly assigned key at offset 0. At the
 * end it rewinds every key with a known offset, and polls until it has reached all of these offsets. After a second
 * quiet period's worth of time, it stops at the first poll that returns nothing new.
 */
export function kafkaSources(keys: KeyPool, random: Prng, recoveryMs: number): () => OperationSource {
  const finalPollUs = Math.max(finalPollUsMin, recoveryMs * 1000)
  const progress = new OffsetTracker()
  return () => {
    let offsets: Offsets = {}
    let isNew = true
    let finalPoll: 'none' | 'first' | 'advanced' | 'stalled' = 'none'
    return {
      next() {
        if (isNew || random.chance(assignProbability)) {
          isNew = false
          const behind = random.chance(catchUpProbability) ? progress.unpolled : []
          return { f: 'assign', keys: [...new Set([keys.pick(), ...behind])] }
        }
        if (random.chance(0.5)) return { f: 'poll', offsets }
        const [key, value] = keys.write()
        return { f: 'send', key, value }
      },
      finalReads: () => [],
      onResult(operation, value) {
        if (operation.f === 'send') progress.record('send', operation.key, sentOffsetIn(value))
        if (operation.f === 'assign') {
          const from = operation.rewind === true ? {} : offsets
          offsets = Object.fromEntries(operation.keys.map((key) => [key, from[key] ?? 0]))
        }
        if (operation.f !== 'poll') return
        const polled = polledIn(value)
        const next = { ...offsets }
        for (const key of Object.keys(offsets))
          for (const [offset] of polled[key] ?? []) {
            progress.record('poll', key, offset)
            if (offset < next[key]!) continue
            next[key] = offset + 1
            if (finalPoll === 'stalled') finalPoll = 'advanced'
          }
        offsets = next
      },
      nextFinalRead(elapsedUs) {
        if (elapsedUs >= finalPollUs && finalPoll === 'stalled') return null
        const known = [...progress.known]
        if (finalPoll === 'none') {
          finalPoll = 'first'
          return known.length === 0 ? null : { operation: rewind(known), afterUs: Math.max(0, -elapsedUs) }
        }
        if (known.every(([key, offset]) => (offsets[key] ?? Infinity) > offset)) return null
        const afterUs = finalPoll === 'stalled' ? retryUs : 0
        finalPoll = 'stalled'
        return { operation: { f: 'poll', offsets }, afterUs }
      },
    }
  }
}

function rewind(known: readonly (readonly [key: string, offset: number])[]): Operation {
  return { f: 'assign', keys: known.map(([key]) => key), rewind: true }
}
