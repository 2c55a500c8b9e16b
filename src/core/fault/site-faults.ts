import type { Fault } from '../model/fault.ts'
import { targetedSite, type Site } from '../model/settings/sites.ts'
import { kindOfFault } from './kinds/index.ts'
import { namesSite } from './partition.ts'

/**
 * Restates faults on sites as faults on nodes that are at least as harmful, for the analyses that classify a schedule
 * before it runs.
 */
export function asNodeFaults(faults: readonly Fault[], sites: readonly Site[] = []): readonly Fault[] {
  return sites.length === 0 ? faults : faults.flatMap((fault) => nodeFaultsOf(fault, sites))
}

function nodeFaultsOf(fault: Fault, sites: readonly Site[]): Fault[] {
  if (fault.kind === 'partition') return [namesSite(fault, sites) ? nodePartitionOf(fault, sites) : fault]
  const kind = kindOfFault(fault.kind)
  const site = targetedSite('links' in fault ? fault.links : fault.target, sites)
  if (site === undefined) return [fault]
  if ('links' in fault)
    return kind.degradation?.(fault).lostShare === 1 && site.nodes.length > 0
      ? site.nodes.map((links) => ({ ...fault, links }))
      : [{ ...fault, links: 'all' }]
  const { forMs = 0, gapMs = 0 } = kind.turns?.(fault) ?? {}
  return site.nodes.map((target, index) => ({ ...fault, target, atMs: fault.atMs + index * (forMs + gapMs) }))
}

function nodePartitionOf(fault: Fault & { kind: 'partition' }, sites: readonly Site[]): Fault {
  const { target, groups = [], ...rest } = fault
  const clients = fault.clients ?? 'home'
  const named = groups.flat()
  const nodesOf = (member: string): readonly string[] =>
    targetedSite(member, sites)?.nodes.filter((node) => !named.includes(node)) ?? [member]
  if (fault.shape === 'one-way') return { ...rest, target: 'all', clients }
  const sides = fault.shape === 'groups' ? groups : [[target!], ['all']]
  return { ...rest, shape: 'groups', groups: sides.map((side) => side.flatMap(nodesOf)), clients }
}
