import { runStorm, type StormSetup } from '../../core/campaign/storm.ts'
import { budgetOf } from '../../core/experiment/all-faults.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { faultProblem } from '../../core/experiment/validation/fault-problem.ts'
import { cardOf } from '../../core/protocol/card-of.ts'
import { validExperiment } from '../experiments/experiment-text.ts'

const namePrefix = 'Random fault schedule'

/**
 * A random fault schedule as an ordinary experiment. Its duration is the time for which the clients worked, which only
 * running the schedule shows. If the schedule violates liveness, the experiment has a fault budget, so that liveness counts.
 */
export function stormExperiment(setup: StormSetup): Experiment {
  const { protocol, mutant, seed, nodes, config, workload } = setup
  const { workloadEndUs, findings } = runStorm({ ...setup, fingerprinted: false }, { whole: true })
  const card = cardOf({ protocol: protocol.id })
  // The generator also draws faults that cannot apply, such as a partition of a single node. Experiments refuse those.
  const faults = setup.faults.filter((fault) => faultProblem(fault, setup, card) === null)
  const omitted = setup.faults.filter((fault) => !faults.includes(fault)).map(({ kind }) => kind)
  const experiment = validExperiment({
    name: `${namePrefix} ${seed} of ${protocol.id}`,
    protocol: protocol.id,
    mutant,
    nodes,
    config,
    workload,
    faults,
    durationSeconds: workloadEndUs / 1_000_000,
    driver: 'simulated',
    seed,
    notes:
      omitted.length === 0
        ? ''
        : `Faults that do not apply to this cluster were left out: ${omitted.join(', ')}.`,
  })
  const isStalled = findings.some(({ check }) => check === 'liveness')
  return isStalled ? { ...experiment, budget: budgetOf(experiment).kind } : experiment
}

/** Whether a file holds an earlier such experiment, which a new one may replace. */
export function isStormExperiment(text: string): boolean {
  return text.includes(`\n  "name": "${namePrefix} `)
}
