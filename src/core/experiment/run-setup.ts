import type { RunSetup } from '../driver/setup.ts'
import type { CheckSetup } from '../check/check-setup.ts'
import type { Protocol } from '../protocol/contract.ts'
import { protocolOf } from '../protocol/protocol-of.ts'
import { withDetector } from '../protocol/with-detector.ts'
import { allFaults } from './all-faults.ts'
import { clientCheckSetup } from './client-check-setup.ts'
import { settleSeconds, type Experiment } from './experiment.ts'

/** The protocol as the experiment wants it: with a detector beside its nodes, or as it is. */
function equipped(experiment: Experiment): Protocol {
  const { detector } = experiment
  const bare = protocolOf(experiment)
  return detector === null || detector === undefined ? bare : withDetector(bare, detector)
}

/** What either driver needs to carry out an experiment: schedule and storm become one list of faults. */
export function runSetup(experiment: Experiment): RunSetup {
  return {
    protocol: equipped(experiment),
    config: experiment.config,
    mutant: experiment.mutant,
    nodes: experiment.nodes,
    workload: experiment.workload,
    faults: allFaults(experiment),
    deeds: experiment.deeds ?? [],
    durationUs: Math.round(experiment.durationSeconds * 1_000_000),
    settleUs: settleSeconds * 1_000_000,
    seed: experiment.seed,
    recording: experiment.recording,
    supervisor: experiment.supervisor ?? null,
    disk: experiment.disk,
  }
}

/** What the checkers must know of an experiment, including the invariants of its protocol. */
export function checkSetup(experiment: Experiment): CheckSetup {
  const { tables, invariants, durability } = equipped(experiment)
  return { ...clientCheckSetup(experiment), tables, invariants, durability }
}
