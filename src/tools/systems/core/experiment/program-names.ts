import { nodeIds } from '../../../../core/model/identity.ts'
import type { Experiment } from '../../../../core/experiment/experiment.ts'
import { siteNameOf } from '../../../../core/model/settings/sites.ts'

/** The fields of faults and interventions that hold node names. */
const nodeNameFields = new Set(['target', 'links', 'groups', 'node', 'from', 'to'])
/** The fields that hold a program's own data and are not renamed. */
const opaqueFields = new Set(['members', 'operation'])

/**
 * Converts a Maelstrom experiment to its program's node names. An experiment without `nodeNames` numbers its nodes from
 * n1, and its last node is the program's n0.
 */
export function withProgramNames(experiment: Experiment): Experiment {
  if (experiment.nodeNames !== undefined) return experiment
  const names = nodeIds(experiment.nodes)
  const last = new RegExp(`\\b${names.pop()!}\\b`, 'g')
  const renameNodes = <T>(value: T, holdsNodeNames = false): T => {
    if (typeof value === 'string')
      return (holdsNodeNames && siteNameOf(value) === null ? value.replace(last, 'n0') : value) as T
    if (Array.isArray(value)) return value.map((item: unknown) => renameNodes(item, holdsNodeNames)) as T
    if (typeof value !== 'object' || value === null) return value
    return Object.fromEntries(
      Object.entries(value).map(([name, item]) => [
        name,
        opaqueFields.has(name) ? item : renameNodes(item, nodeNameFields.has(name)),
      ]),
    ) as T
  }
  const { faults, deeds, sites } = experiment
  return {
    ...experiment,
    nodeNames: [...names, 'n0'],
    ...(sites !== undefined && {
      sites: sites.map((site) => ({ ...site, nodes: renameNodes(site.nodes, true) })),
    }),
    faults: renameNodes(faults),
    ...(deeds !== undefined && { deeds: renameNodes(deeds) }),
  }
}
