/** The entry point of bounded state-space exploration from a point in a run. */
import { findViolation, type InvariantViolation } from './invariant-violation.ts'
import { Explorer, type ExplorationBounds, type ExplorationProgress } from './explorer.ts'
import { pathTrace } from './path-trace.ts'
import { completeConfig, type NodeContext } from '../../protocol/contract.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { Simulation } from '../../simulator/simulation.ts'
import { standInAuthenticator } from '../../simulator/stand-in-authenticator.ts'
import type { BranchChange } from '../../branch/branch.ts'
import { inVirtualTime } from '../reproduce.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import { checkSetup, runSetup } from '../../experiment/run-setup.ts'
import { branchChangeForPath } from './path-branch.ts'

/** The result of exploring from one point in a run. */
export interface Exploration extends ExplorationProgress {
  /** True if every interleaving within the bounds was explored. */
  readonly isWhole: boolean
  /** A reachable invariant violation, with the trace (`way`) that leads to it from the starting point. */
  readonly violation: (InvariantViolation & { readonly way: readonly TraceEvent[] }) | null
  /** A branch change that reproduces the violation; null if none was found. */
  readonly change: BranchChange | null
}

const sliceUs = 1_000_000

/**
 * Searches for an invariant violation within the next events after time `atUs` of a simulated run. `onProgress`
 * receives the progress and returns whether to continue.
 */
export async function explore(
  experiment: Experiment,
  atUs: number,
  bounds: ExplorationBounds,
  onProgress: (progress: ExplorationProgress) => Promise<boolean> = () => Promise.resolve(true),
): Promise<Exploration> {
  const base = inVirtualTime(experiment)
  const setup = { ...runSetup(base), fingerprinted: false }
  const traceSoFar: TraceEvent[] = []
  const simulation = new Simulation(setup, (event) => traceSoFar.push(event))
  while (simulation.nowUs < atUs && !simulation.isFinished) {
    simulation.advance(Math.min(atUs, simulation.nowUs + sliceUs))
    if (!(await onProgress({ states: 0, depth: 0 })))
      return { states: 0, depth: 0, isWhole: false, violation: null, change: null }
  }
  const { snapshot } = simulation
  const { invariants, ...context } = checkSetup(base)
  const settings = settingsAfter(traceSoFar, {
    config: completeConfig(setup.protocol.configFields, setup.config),
    mutant: setup.mutant,
  })
  const contexts = context.nodes.map((self) => {
    const authenticator = standInAuthenticator(self, setup.seed)
    return { ...context, ...settings, self, authenticator }
  })
  let violation = null as Exploration['violation']
  const explorer: Explorer = new Explorer(
    { protocol: setup.protocol, contexts, snapshot, isPartitioned: (from, to) => simulation.isCut(from, to) },
    bounds,
    (globalState) => {
      const path = pathTrace(snapshot, explorer, globalState)
      const found = findViolation(invariants, context, traceSoFar, path)
      if (found !== null) violation = { ...found, way: path.filter(({ seq }) => seq <= found.seq) }
      return found !== null
    },
  )
  const isWhole = await explorer.search(onProgress)
  const result = { ...explorer.progress, isWhole, violation }
  if (violation === null) return { ...result, change: null }
  const { way: events, invariant } = violation
  const hasMessages = snapshot.messagesInFlight.length > 0
  return { ...result, change: branchChangeForPath({ atUs, hasMessages, events, check: invariant.id }, base) }
}

type NodeSettings = Pick<NodeContext, 'config' | 'mutant'>

/** The settings and injected bug in effect, after any interventions. */
function settingsAfter(traceSoFar: readonly TraceEvent[], initial: NodeSettings): NodeSettings {
  let settings = initial
  for (const event of traceSoFar) {
    if (event.kind !== 'intervened' || event.isVain === true || event.deed.kind !== 'configure') continue
    const { config, mutant = settings.mutant } = event.deed
    settings = { config: { ...settings.config, ...config }, mutant }
  }
  return settings
}
