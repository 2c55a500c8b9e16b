/**
 * Measures a run up to a moment, as a continuation from there would. A replay on its way there can pass its events on, so
 * that the trace is read only once.
 */
import { runMeterOptions } from '../../core/experiment/run-checker.ts'
import { createMeter, type Meter } from '../../core/measure/meter.ts'
import { isBefore, type RunMoment } from '../../core/replay/segment.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import type { MeasuredPrefix } from '../replay/kept-measures.ts'
import type { WrittenRun } from '../replay/replayed-run.ts'
import { continuedExperiment } from './continue-run.ts'

const yieldEvery = 4_096

export class PrefixMeter {
  readonly #run: WrittenRun
  readonly #moment: RunMoment
  readonly #meter: Meter
  #last: Pick<TraceEvent, 'seq' | 'timeUs'> = { seq: 0, timeUs: 0 }

  constructor(run: WrittenRun, moment: RunMoment) {
    this.#run = run
    this.#moment = moment
    this.#meter = createMeter(runMeterOptions(continuedExperiment(run, moment)))
  }

  /** Ignores any event but the next one, because a replay may start from a checkpoint. */
  readonly observe = (event: TraceEvent): void => {
    if (event.seq !== this.#last.seq + 1) return
    this.#meter.observe(event)
    this.#last = event
  }

  /** Reads the events that it has not been given. */
  async finish(signal: AbortSignal): Promise<MeasuredPrefix> {
    for (const event of this.#run.after(this.#last.seq)) {
      if (!isBefore(event, this.#moment)) break
      this.observe(event)
      if (event.seq % yieldEvery === 0) await yieldOrAbort(signal)
    }
    const { seq, timeUs } = this.#last
    return { seq, timeUs, measures: this.#meter.snapshot() }
  }
}
