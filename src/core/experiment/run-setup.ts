import { nodeIds } from '../model/identity.ts'
import type { CheckSetup } from '../check/check-setup.ts'
import { clientChecks } from '../check/check-names.ts'
import { completeConfig, type Protocol } from '../protocol/contract.ts'
import { protocolOf } from '../protocol/protocol-of.ts'
import { withDetector } from '../protocol/with-detector.ts'
import type { SimulationSetup } from '../simulator/simulation.ts'
import { allFaults } from './all-faults.ts'
import { settleSeconds, type Experiment } from './experiment.ts'

/** The protocol as the experiment wants it: with a detector beside its nodes, or as it is. */
function equipped(experiment: Experiment): Protocol {
  const { detector } = experiment
  const bare = protocolOf(experiment)
  return detector === null || detector === undefined ? bare : withDetector(bare, detector)
}

/** What either driver needs to carry out an experiment: schedule and storm become one list of faults. */
export function runSetup(experiment: Experiment): SimulationSetup {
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

/** What the judges must know of an experiment besides its trace. */
export function checkSetup(experiment: Experiment): CheckSetup {
  const protocol = equipped(experiment)
  const workload = experiment.workload.kind
  const config = completeConfig(protocol.configFields, experiment.config)
  const copies = protocol.restMs !== undefined
  return {
    nodes: nodeIds(experiment.nodes),
    config,
    workload,
    accounts: experiment.workload.accounts,
    copies,
    promises: protocol.promises?.(config, workload) ?? null,
    tables: protocol.tables,
    invariants: protocol.invariants,
    durability: protocol.durability,
    // A light recording cannot answer what rests on messages and disks; who asks for it by name hears `unknown`.
    checks:
      experiment.checks ?? (experiment.recording === 'light' ? clientChecks({ workload, copies }) : null),
  }
}
