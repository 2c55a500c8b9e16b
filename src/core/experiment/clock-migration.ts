/**
 * In release c4898be6, `offsetMs` of a `clock` fault moved the monotonic clock too, and with it timeouts and leases.
 * Since 6c409736 it moves only the wall clock, and `leapMs` has the former meaning. Both releases wrote `format: 1`.
 */
import type { Fault } from '../model/fault.ts'
import { problemAt, textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { Experiment } from './experiment.ts'

/** Restores the meaning of an experiment that is known to come from c4898be6. */
export function migrateClockFaults(experiment: Experiment): Experiment {
  const faults = experiment.faults.map((fault) =>
    fault.kind === 'clock' && isAmbiguous(fault) ? { ...fault, offsetMs: 0, leapMs: fault.offsetMs } : fault,
  )
  return { ...experiment, faults }
}

/** Returns a warning if a clock fault in the experiment could have either meaning, and otherwise null. */
export function clockFaultWarning({ format, faults }: Experiment): CatalogueText | null {
  const index = format === 1 ? faults.findIndex(isAmbiguous) : -1
  if (index === -1) return null
  return problemAt(`faults[${index}].offsetMs`, textFor('version.clockJumpChanged'))
}

function isAmbiguous(fault: Fault): boolean {
  return fault.kind === 'clock' && fault.offsetMs > 0 && fault.leapMs === undefined
}
