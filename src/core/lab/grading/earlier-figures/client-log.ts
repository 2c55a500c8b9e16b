import type { Span } from '../../../measure/availability/spans.ts'

/**
 * A period in which a client waited: from the start of a request that failed or missed the deadline until the client's
 * next answer.
 */
export interface Wait extends Span {
  /** The time at which the client's last request failed; null if a later request missed the deadline. */
  readonly idleFromUs: number | null
  /** No request met the deadline between the previous wait and this one. */
  readonly continues: boolean
  /** One of its requests was in flight for longer than the deadline, and was not merely refused. */
  readonly isBlocked: boolean
}

/** The waits of one client, which has at most one request in flight. Timely requests take no memory. */
export class ClientLog {
  /** The time at which the request in flight was sent. */
  pendingSinceUs: number | null = null
  hasMetDeadline = false
  #waits: Wait[] = []
  /** The period that covers all requests that have failed since the last answer. */
  #failures: (Span & Pick<Wait, 'isBlocked'>) | null = null
  #wasLate = false

  failed(sentUs: number, nowUs: number, isLate: boolean): void {
    const { fromUs = sentUs, isBlocked = false } = this.#failures ?? {}
    this.#failures = { fromUs, untilUs: nowUs, isBlocked: isBlocked || isLate }
  }

  answered(sentUs: number, nowUs: number, isLate: boolean): void {
    const wait = isLate ? this.#lateWait(sentUs, nowUs) : this.#failedWait(nowUs)
    if (wait !== null) this.#waits.push(wait)
    this.#failures = null
    this.#wasLate = isLate
  }

  /** Discards the waits recorded during startup. */
  clear(): void {
    this.#waits = []
    this.#failures = null
    this.#wasLate = false
  }

  /** All waits within the measured period, including one that has not ended. */
  waits({ fromUs: startUs, untilUs: endUs }: Span, deadlineUs: number): Wait[] {
    const sentUs = Math.max(startUs, this.pendingSinceUs ?? endUs)
    const isOverdue = endUs - sentUs > deadlineUs
    const open = isOverdue ? this.#lateWait(sentUs, endUs) : this.#failedWait(endUs)
    // A client whose last two answers were late stays unserved until a request meets the deadline.
    const isStillSlow = this.#wasLate && this.#waits.at(-1)!.continues
    const last = open ?? (isStillSlow ? this.#lateWait(endUs, endUs) : null)
    return [...this.#waits, ...(last === null ? [] : [last])].map((wait) =>
      wait.fromUs < startUs ? { ...wait, fromUs: startUs } : wait,
    )
  }

  #lateWait(sentUs: number, untilUs: number): Wait {
    return {
      fromUs: this.#failures?.fromUs ?? sentUs,
      untilUs,
      idleFromUs: null,
      continues: this.#wasLate,
      isBlocked: true,
    }
  }

  #failedWait(untilUs: number): Wait | null {
    if (this.#failures === null) return null
    const { fromUs, untilUs: idleFromUs, isBlocked } = this.#failures
    return { fromUs, untilUs, idleFromUs, continues: this.#wasLate, isBlocked }
  }
}
