/** Validates a change of settings against a run in progress. */
import { nodeIdsOf } from '../../model/identity.ts'
import { settingsAt } from '../../moves/in-force.ts'
import { startupOnlyChanges } from '../../protocol/_parts/settings-change.ts'
import { completeConfig, type Config } from '../../protocol/contract.ts'
import { protocolOf } from '../../protocol/protocol-of.ts'
import { strategiesOf } from '../../protocol/_parts/strategy.ts'
import { standInAuthenticator } from '../../simulator/stand-in-authenticator.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { driverCapabilities, type Experiment } from '../experiment.ts'
import { configProblem } from './config-problem.ts'

/**
 * The change must fit the settings that earlier changes have left, and must not be one that nodes read only when they
 * start. Only a simulation may change a fixed strategy. Assumes that it fits the initial settings.
 */
export function runningConfigProblem(
  experiment: Experiment,
  atMs: number,
  change: Config,
): CatalogueText | null {
  const protocol = protocolOf(experiment)
  const current = settingsAt(experiment, Math.round(atMs * 1000) - 1).config
  const problem = configProblem({ ...experiment, config: { ...current, ...change } }, protocol)
  if (problem !== null) return textFor('text.sentence', { text: problem })
  const { mutant, seed, workload } = experiment
  const nodes = nodeIdsOf(experiment)
  const config = completeConfig(protocol.configFields, current)
  const common = { nodes, config, mutant, workload: workload.kind, accounts: workload.accounts }
  const contexts = nodes.map((self) => ({ ...common, self, authenticator: standInAuthenticator(self, seed) }))
  const fixed = strategiesOf(protocol).filter(
    ({ name, isFixed }) => isFixed && name in change && change[name] !== config[name],
  )
  const names =
    fixed.length > 0 && !driverCapabilities[experiment.driver].hasVirtualTime
      ? fixed.map(({ name }) => name)
      : startupOnlyChanges(protocol, contexts, { config: change })
  return names.length === 0 ? null : textFor('run.startupOnly', { settings: names.join(', ') })
}
