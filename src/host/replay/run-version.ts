/** Handles runs that were recorded by another build. */
import { appVersion, buildId } from '#platform/shipped.ts'
import { UserError } from '../../contract/user-error.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import type { ReplayDifference } from '../../core/replay/difference.ts'
import { Simulation } from '../../core/simulator/simulation.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import type { RunHead, RunRecord } from '../recording/recorded-run.ts'
import { repetitionSetup } from './replay-setup.ts'
import { loadCode } from '../../drivers/code/load-code.ts'

/** Simulation steps between two checks for cancellation. */
const stepsPerSlice = 5_000

/**
 * Returns a text that names both builds if another build recorded the run, otherwise null. Such a run may still replay
 * exactly.
 */
export function versionMismatchOf(record: RunHead): CatalogueText | null {
  const { protocolVersion: recorded = '?' } = record
  if (recorded === buildId()) return null
  return textFor('version.buildMismatch', {
    recordedVersion: record.appVersion,
    recordedBuild: recorded,
    version: appVersion(),
    build: buildId(),
  })
}

/** Refuses a simulated run that this build does not reproduce: an analysis that simulates it again would describe another run. */
export async function requireReproducible(record: RunRecord, signal: AbortSignal | undefined): Promise<void> {
  await loadCode(record.experiment)
  const mismatch = versionMismatchOf(record)
  if (mismatch === null) return
  const simulation = new Simulation(repetitionSetup(record), () => undefined)
  while (!simulation.isFinished) {
    for (let i = 0; i < stepsPerSlice && simulation.step(); i++);
    await yieldOrAbort(signal)
  }
  if (simulation.fingerprint === record.fingerprint) return
  throw new UserError(textFor('version.traceDiffers', { mismatch }))
}

/** The error for work that needs the nodes' exact state after the point where the replay differs. */
export function divergenceError(
  record: RunHead,
  { timeUs, sentence: difference }: ReplayDifference,
): UserError {
  const mismatch = versionMismatchOf(record)
  const problem = textFor('version.stateNotReconstructible', {
    seconds: timeUs / 1_000_000,
    reason: difference,
  })
  const message = mismatch === null ? problem : textFor('version.chooseEarlierMoment', { problem, mismatch })
  return new UserError(message)
}
