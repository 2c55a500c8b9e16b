import { runMeterOptions } from '../../core/experiment/run-checker.ts'
import { createMeter } from '../../core/measure/meter.ts'
import { isBefore, type RunMoment } from '../../core/replay/segment.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import type { MeasuredPrefix } from '../replay/kept-measures.ts'
import type { WrittenRun } from '../replay/replayed-run.ts'
import { continuedExperiment } from './continue-run.ts'

const yieldEvery = 4_096

/** Measures a run up to a moment, as a continuation from there would. */
export async function measurePrefix(
  run: WrittenRun,
  moment: RunMoment,
  signal: AbortSignal,
): Promise<MeasuredPrefix> {
  const meter = createMeter(runMeterOptions(continuedExperiment(run, moment)))
  let last = { seq: 0, timeUs: 0 }
  for (const event of run.after(0)) {
    if (!isBefore(event, moment)) break
    meter.observe(event)
    last = event
    if (event.seq % yieldEvery === 0) await yieldOrAbort(signal)
  }
  return { seq: last.seq, timeUs: last.timeUs, measures: meter.snapshot() }
}
