/**
 * The measures judge whether a cluster has a quorum by the definition with which the run began. That definition can stop
 * being true: a setting changes the quorum's size, an injected bug miscounts, or a change of members may not have been
 * committed. This file tells whether it still holds in given periods, so that results state nothing false about the quorum.
 */
import { findFaultKind } from '../fault/kinds/index.ts'
import type { Fault } from '../model/fault.ts'
import { nodeIds, type NodeId } from '../model/identity.ts'
import type { Intervention } from '../model/intervention.ts'
import type { Operation } from '../model/operation.ts'
import type { NeedsOf } from '../model/results/need.ts'
import type { Recording } from '../trace/recording.ts'
import { settingsHistory, type Settings } from './in-force.ts'
import { isBaseLatency } from './links.ts'
import { interventionMoves } from './move-list.ts'

type Config = Settings['config']

interface QuorumRun {
  readonly experiment: {
    readonly nodes: number
    readonly mutant: string | null
    readonly config: Config
    readonly recording: Recording
    readonly faults: readonly Fault[]
    readonly deeds?: readonly Intervention[]
  }
  readonly info: {
    readonly configFields: readonly { readonly name: string; readonly default: Config[string] }[]
    readonly faultModel: {
      readonly quorumBugs?: readonly string[]
      needs?(cluster: { nodes: readonly NodeId[]; config: Config }): NeedsOf
    }
  }
}

type Periods = readonly { readonly fromUs: number; readonly untilUs: number }[]

const wholeRun: Periods = [{ fromUs: 0, untilUs: Infinity }]

/** Sample operations, for comparing the nodes that requests need. There are enough keys to show that a hash ring has changed. */
const probes = Array.from({ length: 16 }, (_, i): Operation[] => [
  { f: 'read', key: `k${i}` },
  { f: 'write', key: `k${i}`, value: 0 },
  { f: 'put', key: `k${i}`, value: 0, context: null, over: [] },
]).flat()

/** Whether the run's initial definition of a quorum still holds throughout the periods. */
export function isQuorumKnown(run: QuorumRun, periods = wholeRun): boolean {
  const { quorumBugs = [] } = run.info.faultModel
  const unsureUs = unsureMembersFromUs(run.experiment)
  const areMembersSure = periods.every(({ untilUs }) => untilUs <= unsureUs)
  const hasQuorumBug = settingsDuring(run, periods).some(({ mutant }) => quorumBugs.includes(mutant ?? ''))
  return areMembersSure && !hasQuorumBug && hasInitialNeeds(run, periods)
}

/**
 * Whether requests needed the same nodes under the settings of those periods as under the initial ones. A protocol states
 * its needs as a function of the operation, so the two functions are compared on the `probes`.
 */
export function hasInitialNeeds(run: QuorumRun, periods: Periods): boolean {
  const { info, experiment } = run
  const needsUnder = (config: Config): string => {
    const defaults = Object.fromEntries(info.configFields.map((field) => [field.name, field.default]))
    const needsOf = info.faultModel.needs?.({
      nodes: nodeIds(experiment.nodes),
      config: { ...defaults, ...config },
    })
    return JSON.stringify(probes.map((operation) => needsOf?.(operation, [])))
  }
  const changed = settingsDuring(run, periods).filter(({ move }) => move !== null)
  return changed.every(({ config }) => needsUnder(config) === needsUnder(experiment.config))
}

/**
 * The time from which the members are uncertain, or Infinity. A change of members that is ordered during a network fault may
 * never be committed. A change is scheduled as a fault, or is an intervention (one of the `deeds`) that adds a node.
 */
export function unsureMembersFromUs({ faults, deeds = [], recording }: QuorumRun['experiment']): number {
  const isChange = ({ kind }: Fault): boolean => kind === 'add-member' || kind === 'remove-member'
  // The measures track whether an added node becomes a member, but only if the recording is full, and the node was placed
  // `beside` another: on that node's side of any partition.
  const untrackedAdditions = deeds.filter(
    (one) => one.kind === 'addNode' && (recording === 'light' || one.beside === undefined),
  )
  const isUnderFault = ({ atMs }: { atMs: number }): boolean =>
    faults.some(
      (fault) =>
        findFaultKind(fault.kind)?.group === 'network' &&
        !isBaseLatency(fault) &&
        fault.atMs <= atMs &&
        atMs < (fault.untilMs ?? Infinity),
    )
  const unsure = [...faults.filter(isChange), ...untrackedAdditions].filter(isUnderFault)
  return 1000 * Math.min(...unsure.map(({ atMs }) => atMs))
}

/** The settings that were in force in any of the periods. `move` has set them, and is null for the initial ones. */
function settingsDuring({ experiment }: QuorumRun, periods: Periods): ReturnType<typeof settingsHistory> {
  const history = settingsHistory(experiment, interventionMoves(experiment))
  return history.filter(({ move }, i) => {
    const setUs = move?.atUs ?? 0
    const replacedUs = history[i + 1]?.move?.atUs ?? Infinity
    return periods.some(({ fromUs, untilUs }) => setUs < untilUs && replacedUs > fromUs)
  })
}
