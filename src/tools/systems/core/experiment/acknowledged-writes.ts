/** The acknowledged writes of a run so far, against which the replicas of a real system are compared. */
import type { Json } from '../../../../core/base/json.ts'
import type { ClientId } from '../../../../core/model/identity.ts'
import { isAcknowledgedWrite, writesOf } from '../../../../core/model/operation.ts'
import type { EventOf, TraceEvent } from '../../../../core/trace/event.ts'

/** The value of a key at one node, reduced to what every replica must have. */
export interface ReplicaView {
  /** Equal for replicas that agree. */
  readonly text: string
  readonly lacksWrite: boolean
}

interface Write {
  readonly invokedSeq: number
  readonly acknowledgedSeq: number
}

export class AcknowledgedWrites {
  /** The `seq` of the latest acknowledgement. */
  lastSeq = 0
  /** Whether a read has missed a write that was acknowledged before it began. Transactions are not examined. */
  hasStaleRead = false
  readonly #pending = new Map<ClientId, EventOf<'invoked'>>()
  /** By key and value. No value is written twice. */
  readonly #writes = new Map<string, Map<Json, Write>>()

  readonly #examinesReads: boolean

  /** Examining a read takes time in proportion to the writes of its key, so `hasStaleRead` is kept only on request. */
  constructor(examinesReads = false) {
    this.#examinesReads = examinesReads
  }

  /** Returns whether the event acknowledges a write. */
  observe(event: TraceEvent): boolean {
    if (event.kind === 'invoked') this.#pending.set(event.client, event)
    if (event.kind !== 'completed' || event.outcome !== 'ok') return false
    const { operation, seq } = this.#pending.get(event.client)!
    if (this.#examinesReads && (operation.f === 'read' || operation.f === 'read-set'))
      this.hasStaleRead ||= this.viewOf(operation.key, event.value, seq, true)?.lacksWrite === true
    if (!isAcknowledgedWrite(operation, event.value)) return false
    for (const [key, value] of writesOf(operation)) {
      const writes = this.#writes.get(key) ?? new Map<Json, Write>()
      this.#writes.set(key, writes.set(value, { invokedSeq: seq, acknowledgedSeq: event.seq }))
    }
    this.lastSeq = event.seq
    return true
  }

  /**
   * Considers only the writes that were acknowledged by `untilSeq`: replicas may differ in later ones, and for ever in
   * those of unknown outcome. Returns null for a register that holds such a value. With `isOrdered`, the system promises
   * that a write replaces those that were acknowledged before it began.
   */
  viewOf(key: string, value: Json, untilSeq: number, isOrdered: boolean): ReplicaView | null {
    const all = [...(this.#writes.get(key) ?? [])]
    const due = new Map(all.filter(([, { acknowledgedSeq }]) => acknowledgedSeq <= untilSeq))
    if (Array.isArray(value)) {
      const elements = (value as readonly number[]).filter((element) => due.has(element))
      return { text: elements.join(), lacksWrite: new Set(elements).size < due.size }
    }
    if (value === null) return { text: '', lacksWrite: due.size > 0 }
    const own = due.get(value)
    if (own === undefined) return null
    const isReplaced = [...due.values()].some(({ invokedSeq }) => invokedSeq > own.acknowledgedSeq)
    return { text: JSON.stringify(value), lacksWrite: isOrdered && isReplaced }
  }
}
