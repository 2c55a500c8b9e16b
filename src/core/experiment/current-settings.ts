/** The settings of a run after its interventions before some time. */
import {
  addedNodesOf,
  initialNodesOf,
  interventionsBefore,
  type Intervention,
} from '../model/intervention.ts'
import type { Config } from '../protocol/contract.ts'
import type { Experiment } from './experiment.ts'

/** The clients' operations per second; 0 if the traffic is off, and null if they never pause. */
export function rateAt({ workload, deeds = [] }: Experiment, atMs: number): number | null {
  return (interventionsBefore(deeds, atMs).findLast((one) => one.kind === 'traffic') ?? workload)
    .ratePerSecond
}

/** The settings that differ from the protocol's defaults. */
export function configAt({ config, deeds = [] }: Experiment, atMs: number): Config {
  const changes = interventionsBefore(deeds, atMs).filter((one) => one.kind === 'configure')
  return changes.reduce((earlier, change) => ({ ...earlier, ...change.config }), config)
}

/** The experiment with the nodes and the settings that it has after `deeds`, the first of its interventions. */
export function experimentAfter(experiment: Experiment, deeds: readonly Intervention[]): Experiment {
  const nodes = initialNodesOf(experiment).length + addedNodesOf({ deeds }).length
  const mutant = deeds.reduce(
    (earlier, one) => (one.kind === 'configure' && one.mutant !== undefined ? one.mutant : earlier),
    experiment.mutant,
  )
  return { ...experiment, nodes, deeds, mutant, config: configAt({ ...experiment, deeds }, Infinity) }
}
