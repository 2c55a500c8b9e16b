import { InvariantFolds } from '../check/invariant.ts'
import { judge } from '../check/check-trace.ts'
import { measure } from '../measure/measures.ts'
import { meterOptions } from '../measure/meter.ts'
import { Simulation } from '../simulator/simulation.ts'
import type { TraceEvent } from '../trace/event.ts'
import { budgetOf, writtenOut } from '../experiment/all-faults.ts'
import { baselineOf } from '../experiment/deadline.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { checkLiveness } from '../experiment/budget/liveness.ts'
import { checkSetup, runSetup } from '../experiment/run-setup.ts'

/** The same with all that happens to it written down, whatever carried it out. */
export function inVirtualTime(experiment: Experiment): Experiment {
  return { ...writtenOut(experiment), driver: 'simulated', recording: 'full', checks: null }
}

/**
 * The trace of a simulated run; `steer` may meddle with it before it goes on to its end. None where a node trips over its own assertion:
 * that is another mistake than the one that is looked for.
 */
export function traceOf(
  experiment: Experiment,
  steer: (simulation: Simulation) => void = () => undefined,
): TraceEvent[] {
  const trace: TraceEvent[] = []
  const setup = { ...runSetup(experiment), fingerprinted: false }
  const simulation = new Simulation(setup, (event) => trace.push(event))
  try {
    steer(simulation)
    simulation.run()
  } catch {
    return []
  }
  return trace
}

/** When the last of these checks failed, in microseconds; null: not all of them did. */
export function brokenUs(
  experiment: Experiment,
  checks: readonly string[],
  trace: readonly TraceEvent[],
): number | null {
  const safety = checks.filter((check) => check !== 'liveness')
  const verdicts = judge({ ...checkSetup(experiment), checks: safety }, trace)
  if (checks.includes('liveness'))
    verdicts.push(
      checkLiveness(budgetOf(experiment), measure(trace, meterOptions(experiment, baselineOf(experiment)))),
    )
  if (verdicts.some(({ answer }) => answer !== 'illegal')) return null
  return Math.max(...verdicts.map(({ atUs }) => atUs ?? experiment.durationSeconds * 1_000_000))
}

/** Between two looks at whether a run can end. */
const eventsPerLook = 64

/** Whether all these checks fail in a run that `steer` meddled with. Where they are rules of the protocol it ends as soon as they are broken. */
export function breaks(
  experiment: Experiment,
  checks: readonly string[],
  steer: (simulation: Simulation) => void,
): boolean {
  const setup = checkSetup(experiment)
  const rules = setup.invariants.filter(({ id }) => checks.includes(id))
  if (rules.length < checks.length) return brokenUs(experiment, checks, traceOf(experiment, steer)) !== null
  const folds = new InvariantFolds(setup, rules)
  const simulation = new Simulation({ ...runSetup(experiment), fingerprinted: false }, (event) =>
    folds.see(event),
  )
  try {
    steer(simulation)
    for (let events = 1; simulation.step(); events++)
      if (events % eventsPerLook === 0 && folds.areBroken) return true
  } catch {
    return false
  }
  return folds.verdicts().every(({ answer }) => answer === 'illegal')
}
