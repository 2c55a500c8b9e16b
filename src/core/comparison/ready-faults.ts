/** The faults that a table offers to try alone, one in each column. Each is fitted to the system of its row. */
import { least, range } from 'd3-array'
import { unreachable } from '../base/unreachable.ts'
import type { Experiment } from '../experiment/experiment.ts'
import type { Fault, FaultAction } from '../model/fault.ts'
import { clientIds, nodeIdsOf, type NodeId } from '../model/identity.ts'
import type { Meaning } from '../model/meaning.ts'
import { nearestHomeOf, siteTarget, withAllClients } from '../model/settings/sites.ts'
import { hasLastingLeader } from '../protocol/_parts/move-roles.ts'
import { completeConfig } from '../protocol/contract.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { leaderCrash, otherCrash, roleColumn, type ReadyColumn } from './column-id.ts'
import { readyFaultTimes } from './fault-times.ts'
import { nodeKindsOf } from './node-kinds.ts'
import { keyHoldersOf, spreadsKeys, votersOf } from './request-needs.ts'

/** The problem of a cell whose fault does not apply to its system. */
export const noLeaderKey = 'comparison.table.noLeader'

export interface ReadyFault {
  /** They begin and end together. There are none if the system has no node in the column's role. */
  readonly faults: readonly Fault[]
  /** Notes that name the faults' targets, if those differ between rows. */
  readonly notes: readonly CatalogueText[]
}

interface Hit {
  readonly actions: readonly (FaultAction & Meaning)[]
  readonly note?: CatalogueText
}

export function readyFault(column: ReadyColumn, experiment: Experiment): ReadyFault {
  const { actions, note } = hitOf(column, experiment)
  const times = readyFaultTimes(experiment)
  return { faults: actions.map((action) => ({ ...action, ...times })), notes: note ? [note] : [] }
}

function hitOf(column: ReadyColumn, experiment: Experiment): Hit {
  const hasLeader = hasLastingLeader(protocolInfoOf(experiment))
  switch (column.kind) {
    case leaderCrash:
      return crashOf(hasLeader ? ['leader'] : [])
    case 'leader-cut-off': {
      const cut = { kind: 'partition', shape: 'isolate', target: 'leader', clients: 'everywhere' } as const
      return { actions: hasLeader ? [cut] : [] }
    }
    case otherCrash:
      return otherCrashOf(experiment)
    case 'role': {
      const kind = nodeKindsOf(experiment).find(({ fault }) => fault === roleColumn(column.role))
      const target = kind?.nodes[0]!.node
      return {
        actions: target === undefined ? [] : [{ kind: 'crash', target, roles: { [target]: column.role } }],
      }
    }
    case 'majority-down':
      return majorityOf(experiment)
    case 'split': {
      const { action, minority, clients } = splitOf(experiment)
      const values = { count: minority.length, nodes: experiment.nodes, clients }
      return { actions: [action], note: textFor('comparison.table.cutOff', values) }
    }
    case 'site':
      return crashOf([siteTarget(column.name)])
    default:
      return unreachable(column)
  }
}

function crashOf(targets: readonly string[]): Hit {
  return { actions: targets.map((target) => ({ kind: 'crash', target })) }
}

/** Any ordinary node, but none that no request needs. A system whose nodes all have their own columns loses its last. */
function otherCrashOf(experiment: Experiment): Hit {
  const kinds = nodeKindsOf(experiment)
  const ordinary = kinds.find(({ fault }) => fault === otherCrash)?.nodes.map(({ node }) => node)
  if (ordinary === undefined) return crashOf(kinds.length > 1 ? [nodeIdsOf(experiment).at(-1)!] : [])
  const holders = spreadsKeys(experiment) ? keyHoldersOf(experiment) : ordinary
  const node = ordinary.find((one) => holders.includes(one))
  if (node === undefined || ordinary.every((one) => holders.includes(one))) return crashOf(['follower'])
  return {
    ...crashOf([node]),
    note: textFor('comparison.table.keyHolder', { node, keys: experiment.workload.keys }),
  }
}

/** The target `majority` counts all nodes, so it serves only where all vote. */
function majorityOf(experiment: Experiment): Hit {
  const voters = votersOf(experiment)
  if (voters.length === experiment.nodes) return crashOf(['majority'])
  const count = Math.floor(voters.length / 2) + 1
  const note = textFor('comparison.table.voters', { count, voters: voters.length })
  return { ...crashOf(voters.slice(0, count)), note }
}

/**
 * Cuts off a quarter of the clients, or as nearly as can be, with at most as many nodes as may fail. So clusters of
 * different sizes cut off equally many. With sites, those are the clients of one site, wherever the nodes are.
 */
function splitOf(experiment: Experiment): {
  action: FaultAction
  minority: readonly NodeId[]
  clients: number
} {
  const nodes = nodeIdsOf(experiment)
  const clients = clientIds(experiment.workload.clients)
  const wanted = Math.max(1, Math.round(clients.length / 4))
  const distanceOf = ({ length }: readonly unknown[]): number =>
    length === 0 ? Infinity : Math.abs(length - wanted)
  const { faultModel, configFields } = protocolInfoOf(experiment)
  const tolerated = faultModel.toleratedFailures(nodes.length)
  const sizeMax = Math.max(1, Math.min(tolerated, Math.floor((nodes.length - 1) / 2)))
  const split = { kind: 'partition', shape: 'groups' } as const
  const sites = withAllClients(experiment.sites, nodes, clients).toReversed()
  const site = least(sites, (one) => distanceOf(one.clients))
  if (site !== undefined && site.clients.length < clients.length) {
    const groups = [[siteTarget(site.name)], [...site.nodes.slice(sizeMax), 'all']]
    return {
      action: { ...split, groups },
      minority: site.nodes.slice(0, sizeMax),
      clients: site.clients.length,
    }
  }
  const sides = range(sizeMax, 0, -1).flatMap((size) =>
    range(nodes.length - size, -1, -1).map((first) => nodes.slice(first, first + size)),
  )
  const clientsOf = (side: readonly NodeId[]): unknown[] =>
    clients.filter((client) => side.includes(nearestHomeOf(client, nodes, experiment)))
  const cluster = { nodes, config: completeConfig(configFields, experiment.config) }
  const spare = sides.filter(
    (side) => clientsOf(side).length > 0 && faultModel.servesWithout?.(side, cluster),
  )
  const minority = least(spare.length > 0 ? spare : sides, (side) => distanceOf(clientsOf(side)))!
  const action = { ...split, groups: [minority, ['all']], clients: 'home' } as const
  return { action, minority, clients: clientsOf(minority).length }
}
