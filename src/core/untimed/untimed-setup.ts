/** The parts of an experiment that all its untimed runs share. */
import { clientChecks } from '../check/run/check-names.ts'
import type { CheckSetup } from '../check/run/check-setup.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { checkSetup, runSetup } from '../experiment/run-setup.ts'
import type { ClientContract } from '../model/clients/client-contract.ts'
import { nodeIdsOf, type NodeId } from '../model/identity.ts'
import { clientContractOf, completeConfig, type NodeContext, type Protocol } from '../protocol/contract.ts'
import { standInAuthenticator } from '../simulator/stand-in-authenticator.ts'
import type { Invariant } from '../trace/invariant.ts'
import type { WorkloadSettings } from '../workload/workload.ts'

export interface UntimedSetup {
  readonly experiment: Experiment
  readonly protocol: Protocol
  readonly workload: WorkloadSettings
  readonly nodes: readonly NodeId[]
  readonly contexts: readonly NodeContext[]
  readonly contract: ClientContract
  readonly invariants: readonly Invariant[]
  /** Whether a run goes on until all `invariants` are violated, since one violation may be the cause of another. */
  readonly needsAllInvariants: boolean
  /** Its `checks` are those of the clients' history. */
  readonly checkSetup: CheckSetup
}

/** Whether an invariant says what must have happened after a quiet period, which only the simulator can decide. */
export function needsQuietPeriod(check: string): boolean {
  return check === 'broadcast-validity' || check === 'broadcast-agreement'
}

/** By default, every guarantee is checked except the invariants that need a quiet period. */
export function untimedSetup(experiment: Experiment, checks?: readonly string[]): UntimedSetup {
  const { protocol, workload } = runSetup(experiment)
  const setup = checkSetup(experiment)
  const nodes = nodeIdsOf(experiment)
  const shared = {
    nodes,
    config: completeConfig(protocol.configFields, experiment.config),
    mutant: experiment.mutant,
    workload: workload.kind,
    accounts: workload.accounts,
  }
  const historyChecks = clientChecks(setup).filter(
    (check) => (checks ?? setup.promises)?.includes(check) ?? true,
  )
  return {
    experiment,
    protocol,
    workload,
    nodes,
    contexts: nodes.map((self) => ({
      ...shared,
      self,
      authenticator: standInAuthenticator(self, experiment.seed),
    })),
    contract: clientContractOf(protocol, experiment),
    invariants: setup.invariants.filter(({ id }) => !needsQuietPeriod(id) && (checks?.includes(id) ?? true)),
    needsAllInvariants: checks !== undefined,
    checkSetup: { ...setup, invariants: [], checks: historyChecks },
  }
}
