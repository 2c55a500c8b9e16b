import { expect } from 'vitest'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { continuedRun } from '../../../src/host/branch/continue-run.ts'
import { savedRun } from '../report/saved-run.ts'
import { sampleRun } from './sample-run.ts'

export const links = { kind: 'delay', links: 'all', meanMs: 10, jitterMs: 0, atMs: 0 }
export const span = { target: 'n2', atMs: 800, untilMs: 1_600 }
export const cutUs = 1_200_000

/** A simulated run, and its file. */
export async function parentRun(settings: object) {
  const workload = { clients: 3, ratePerSecond: 40 }
  const run = await sampleRun({ seed: 1, faults: [], workload, ...settings }, { skipsBlame: true })
  return { ...run, ...savedRun(run) }
}

/** The events after the cut of a simulated run, and of its unchanged continuation from the replayed state. */
export async function futuresOf(settings: object): Promise<TraceEvent[][]> {
  const { file, experiment } = await parentRun(settings)
  const { from, completions } = await continuedRun(file, { atUs: cutUs }, cutUs, experiment, {})
  expect(completions).toEqual([])
  const continued: TraceEvent[] = []
  new Simulation({ ...runSetup(experiment), from: structuredClone(from) }, (event) =>
    continued.push(event),
  ).run()
  return [[...file.after(from.seq)], continued]
}
