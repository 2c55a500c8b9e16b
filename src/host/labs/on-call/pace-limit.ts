import type { TraceEvent } from '../../../core/trace/event.ts'

const limitMin = 1 / 16
/** The limit doubles after this much real time without a long wait. */
const calmUs = 5_000_000

/**
 * The highest speed that a busy computer can keep. A node's wait for a processor costs run time in proportion to the
 * speed, so a slower clock keeps that wait from causing timeouts and late answers.
 */
export class PaceLimit {
  #speed = Infinity
  #changedUs = 0

  /** Infinity while the computer keeps up. */
  get speed(): number {
    return this.#speed
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'starved') {
      // Several nodes report the same stall.
      if (this.#speed < 1 && event.timeUs - event.waitedUs < this.#changedUs) return
      this.#speed = Math.max(limitMin, Math.min(1, this.#speed) / 2)
      this.#changedUs = event.timeUs
    } else if (event.timeUs - this.#changedUs >= calmUs * this.#speed) {
      this.#speed = this.#speed < 0.5 ? 2 * this.#speed : Infinity
      this.#changedUs = event.timeUs
    }
  }
}
