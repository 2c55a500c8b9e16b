import { Simulation } from '../../simulator/simulation.ts'
import type { Injection } from '../../trace/injection.ts'
import type { Experiment } from '../experiment.ts'
import { runSetup } from '../run-setup.ts'

/** Simulates an experiment up to its last fault, and returns what each fault hit. */
export function injectionsOf(experiment: Experiment): Injection[] {
  const setup = { ...runSetup(experiment), recording: 'light', fingerprinted: false } as const
  const injections: Injection[] = []
  const simulation = new Simulation(setup, (event) => {
    if (event.kind === 'injected') injections.push(event)
  })
  try {
    while (injections.length < setup.faults.length && simulation.step());
  } catch {
    // If a node throws, the later faults hit nothing that they could be pinned to.
  }
  simulation.release()
  return injections
}
