import type { Lessons } from '../../unit/host/presets/preset-lessons.ts'
import type { Count } from '../../unit/host/trace-counts.ts'

/** Returns the reads that began during the first fault. One per client may straddle its start or its end. */
const readsDuringFault: Count = ({ events, experiment }) => {
  const { atMs, untilMs } = experiment.faults[0]!
  const reads = events.filter(
    (event) =>
      event.kind === 'invoked' &&
      event.operation.f === 'read' &&
      event.timeUs >= atMs * 1000 &&
      event.timeUs < untilMs! * 1000,
  ).length
  return [reads - experiment.workload.clients, reads + experiment.workload.clients]
}

export const lessons: Lessons = {
  'erasure-coded-degraded-reads': [
    'degradedReads',
    readsDuringFault,
    /# reads were degraded.* 1\.5 times its size.* 3 times/,
  ],
  // Two nodes rebuild 12 keys each, from four fragments of 15 bytes.
  'erasure-coded-repair': [
    'repairBytes',
    () => 2 * 12 * 4 * 15,
    /fetched # bytes .* 24 fragments of 360 bytes/,
  ],
  'erasure-coded-three-losses': [
    'unrecoverableKeys',
    ({ experiment }) => experiment.workload.keys,
    /No, \d keys lost.* # keys could not be rebuilt/,
  ],
}
