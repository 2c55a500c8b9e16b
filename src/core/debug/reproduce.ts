/**
 * Reruns an experiment in the simulator to test whether a violation recurs. Used by shrinking and the turning-point
 * search.
 */
import { InvariantFolds } from '../check/run/invariant.ts'
import { checkTrace } from '../check/run/check-trace.ts'
import { measure } from '../measure/measures.ts'
import { meterOptions } from '../measure/meter.ts'
import { isLivenessCheck } from '../model/results/check-table.ts'
import type { Verdict } from '../model/verdict.ts'
import { Simulation } from '../simulator/simulation.ts'
import type { TraceEvent } from '../trace/event.ts'
import { historyOf, type HistoryOperation } from '../trace/history.ts'
import { budgetOf, withExplicitFaults } from '../experiment/all-faults.ts'
import { baselineOf } from '../experiment/deadline.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { checkLiveness } from '../experiment/budget/liveness.ts'
import { monitoredLiveness } from '../experiment/liveness-collector.ts'
import { checkSetup, runSetup } from '../experiment/run-setup.ts'

/** The experiment on the simulated driver, with full recording. */
export function inVirtualTime(experiment: Experiment): Experiment {
  return { ...withExplicitFaults(experiment), driver: 'simulated', recording: 'full', checks: null }
}

/**
 * Returns the trace of a simulated run. `prepare` can manipulate the simulation before it runs to the end. The trace is
 * empty if a node fails an assertion, since that is a different bug from the one being reproduced.
 */
export function traceOf(
  experiment: Experiment,
  prepare: (simulation: Simulation) => void = () => undefined,
): TraceEvent[] {
  const trace: TraceEvent[] = []
  const setup = { ...runSetup(experiment), fingerprinted: false }
  const simulation = new Simulation(setup, (event) => trace.push(event))
  try {
    prepare(simulation)
    simulation.run()
  } catch {
    return []
  }
  return trace
}

/** The time at which the last of these checks failed, in microseconds; null unless all failed. */
export function violationTimeUs(
  experiment: Experiment,
  checks: readonly string[],
  trace: readonly TraceEvent[],
): number | null {
  const safety = checks.filter((check) => !isLivenessCheck(check))
  const verdicts = checkTrace({ ...checkSetup(experiment), checks: safety }, trace)
  if (checks.some(isLivenessCheck)) {
    const liveness = checkRunLiveness(experiment, trace)
    if (liveness === null) return null
    verdicts.push(liveness)
  }
  if (verdicts.some(({ answer }) => answer !== 'illegal')) return null
  return Math.max(...verdicts.map(({ atUs }) => atUs ?? experiment.durationSeconds * 1_000_000))
}

/**
 * The time of the last event that proves these safety violations; null if they name no event. A check that is decided
 * at the end of a run reports a much later time than this.
 */
export function proofTimeUs(
  experiment: Experiment,
  checks: readonly string[],
  trace: readonly TraceEvent[],
): number | null {
  if (checks.some(isLivenessCheck)) return null
  const verdicts = checkTrace({ ...checkSetup(experiment), checks }, trace)
  const seqs = new Set(verdicts.flatMap(({ witness }) => witness.events))
  return trace.findLast(({ seq }) => seqs.has(seq))?.timeUs ?? null
}

/**
 * Returns the client operations that prove the violation of these checks, in order of invocation. Violated invariants
 * contribute no operations.
 */
export function counterexampleOperations(
  experiment: Experiment,
  checks: readonly string[],
  trace: readonly TraceEvent[],
): HistoryOperation[] {
  const safety = checks.filter((check) => !isLivenessCheck(check))
  const verdicts = checkTrace({ ...checkSetup(experiment), checks: safety }, trace)
  const indices = new Set(verdicts.flatMap(({ witness }) => witness.operations))
  return historyOf(trace).filter(({ index }) => indices.has(index))
}

function checkRunLiveness(experiment: Experiment, trace: readonly TraceEvent[]): Verdict | null {
  if (experiment.liveness !== undefined) return monitoredLiveness(trace.at(-1))
  return checkLiveness(budgetOf(experiment), measure(trace, meterOptions(experiment, baselineOf(experiment))))
}

/** Events between two tests for early termination. */
const eventsPerPoll = 64

/**
 * Whether all these checks fail in a run that `prepare` manipulated. If they are invariants, the run stops once they
 * are violated.
 */
export function reproducesViolation(
  experiment: Experiment,
  checks: readonly string[],
  prepare: (simulation: Simulation) => void,
): boolean {
  const setup = checkSetup(experiment)
  const invariants = setup.invariants.filter(({ id }) => checks.includes(id))
  if (invariants.length < checks.length)
    return violationTimeUs(experiment, checks, traceOf(experiment, prepare)) !== null
  const folds = new InvariantFolds(setup, invariants)
  const simulation = new Simulation({ ...runSetup(experiment), fingerprinted: false }, (event) =>
    folds.observe(event),
  )
  try {
    prepare(simulation)
    for (let events = 1; simulation.step(); events++)
      if (events % eventsPerPoll === 0 && folds.areAllViolated) return true
  } catch {
    return false
  }
  return folds.verdicts().every(({ answer }) => answer === 'illegal')
}
