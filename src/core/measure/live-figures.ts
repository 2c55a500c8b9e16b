/** The figures that only a live run measures. They are on the wall clock, whatever the speed of the run. */
import type { EventOf } from '../trace/event.ts'
import { Histogram } from './histogram.ts'

export interface LiveFigures {
  /** The commits of all nodes' databases, including those after the workload. A light recording has none. */
  readonly syncs: number
  /** Their median duration; null without any. */
  readonly syncMs: number | null
  /** Without those after the workload, which only prepare the final reads. */
  readonly restarts: number
  /** The median time in which a restarted node's thread started and read its database; null without a restart. */
  readonly restartMs: number | null
}

export class LiveMeter {
  readonly #syncs = new Histogram()
  readonly #restarts = new Histogram()
  #isLive = false

  observe(event: EventOf<'started' | 'synced'>): void {
    if (event.tookUs === undefined) return
    this.#isLive = true
    if (event.kind === 'synced') this.#syncs.add(event.tookUs)
    else if (event.incarnation > 1) this.#restarts.add(event.tookUs)
  }

  /** Null if the trace has no such durations: it is simulated, or of release 0.5.0 or earlier. */
  get figures(): LiveFigures | null {
    if (!this.#isLive) return null
    return {
      syncs: this.#syncs.count,
      syncMs: medianMs(this.#syncs),
      restarts: this.#restarts.count,
      restartMs: medianMs(this.#restarts),
    }
  }
}

function medianMs(histogram: Histogram): number | null {
  const us = histogram.percentile(0.5)
  return us === null ? null : us / 1000
}
