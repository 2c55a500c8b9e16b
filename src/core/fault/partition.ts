import type { Prng } from '../base/prng.ts'
import { unreachable } from '../base/unreachable.ts'
import type { FaultAction } from '../model/fault.ts'
import { without, type Address, type NodeId } from '../model/identity.ts'
import { targetedSite, type Site } from '../model/settings/sites.ts'
import { resolveGroups, type NodeStatus } from './selector.ts'

/** A directed link, `n1>n2`. */
export type Link = string

export function link(from: Address, to: Address): Link {
  return `${from}>${to}`
}

export type PartitionAction = FaultAction & { readonly kind: 'partition' }

/** The sides of a partition. The order matters for ring, bridge and one-way partitions. */
export type Sides = readonly (readonly NodeId[])[]

/** Places the nodes on the sides of a partition that begins now. `targets` are its resolved target nodes. */
export function chooseSides(
  partition: PartitionAction,
  targets: readonly NodeId[],
  cluster: readonly NodeStatus[],
  prng: Prng,
  sites: readonly Site[],
): Sides {
  const nodes = cluster.map(({ node }) => node)
  // A site may hold only clients, so its side keeps its place without nodes.
  const occupied = (sides: Sides): Sides =>
    namesSite(partition, sites) ? sides : sides.filter((side) => side.length > 0)
  switch (partition.shape) {
    case 'halves': {
      const minority = prng.shuffle(nodes).slice(0, Math.floor((nodes.length - 1) / 2))
      return occupied([nodes.filter((node) => minority.includes(node)), without(nodes, minority)])
    }
    case 'isolate':
      return occupied([targets, without(nodes, targets)])
    case 'one-way':
      return [without(nodes, targets), targets]
    case 'bridge': {
      const half = Math.floor(nodes.length / 2)
      return [nodes.slice(0, half), nodes.slice(half, half + 1), nodes.slice(half + 1)]
    }
    case 'ring':
      return [nodes]
    case 'groups': {
      const groups = resolveGroups(partition.groups ?? [], cluster, prng, sites)
      return occupied([...groups, ...without(nodes, groups.flat()).map((node) => [node])])
    }
    default:
      return unreachable(partition.shape)
  }
}

/** Whether a partition's sides are given by sites. */
export function namesSite({ shape, target, groups = [] }: PartitionAction, sites: readonly Site[]): boolean {
  const names =
    shape === 'groups' ? groups.flat() : shape === 'isolate' || shape === 'one-way' ? [target] : []
  return names.some((name) => targetedSite(name, sites) !== undefined)
}
