/** Reconfiguration: the controller issues numbered configurations, and servers adopt them in order. */
import type { NodeId } from '../../model/identity.ts'
import type { AdminCommand } from '../../model/input.ts'
import { note, persist, send } from '../_parts/effects.ts'
import { lookupHash, mayMove, sampleOf } from './placement.ts'
import type { Bundle, Configuration, KeyRecord, MessageOf, NoteOf, MigrationReport } from './messages.ts'
import { retryWaiting } from './requests.ts'
import { awaitedBy, requestNextConfiguration, isComplete, sendBundle, storeEarlyBundles } from './recovery.ts'
import {
  controllerOf,
  lookUp,
  numberOf,
  placementFor,
  progressWrite,
  put,
  type Controller,
  type Server,
} from './state.ts'

/** Handles an operator's request for a node to join or leave, by creating the next configuration (SHARD-3). */
export function onAdministered(controller: Controller, command: AdminCommand): void {
  if (command.kind !== 'addMember' && command.kind !== 'removeMember') return
  const { node } = command
  const { owners, slots } = controller.configurations.at(-1)!
  const reason = rejectionReasonOf(controller, command.kind, node, owners)
  if (reason !== null) {
    controller.say?.(reason === 'last' ? 'refusesLast' : 'refusesCommand', { node })
    return note(controller, { kind: 'refused', node, reason })
  }
  const next = command.kind === 'addMember' ? [...owners, node] : owners.filter((owner) => owner !== node)
  const number = controller.configurations.length + 1
  controller.say?.('announces', { node, isJoin: command.kind === 'addMember', number, owners: next })
  configure(controller, next, slots, node)
}

function rejectionReasonOf(
  { nodes }: Controller,
  kind: 'addMember' | 'removeMember',
  node: NodeId,
  owners: readonly NodeId[],
): NoteOf<'refused'>['reason'] | null {
  if (!nodes.includes(node) || node === controllerOf(nodes)) return 'stranger'
  if (kind === 'addMember') return owners.includes(node) ? 'member' : null
  if (!owners.includes(node)) return 'stranger'
  return owners.length === 1 ? 'last' : null
}

/** Creates the first or the next configuration and broadcasts it. */
export function configure(
  controller: Controller,
  owners: readonly NodeId[],
  slots: readonly (NodeId | null)[],
  changed: NodeId | null,
): void {
  const { configurations, settings, rules } = controller
  const assignedSlots = settings.method === 'range' ? rules.rebalanced(slots, owners) : []
  const configuration = { number: configurations.length + 1, owners, slots: assignedSlots, changed }
  configurations.push(configuration)
  controller.placement = placementFor(controller, configuration)
  persist(controller, [put('configurations', configuration.number, configuration)])
  note(controller, { kind: 'configured', configuration, sample: sampleOf(controller.placement, rules) })
  for (const node of controller.nodes)
    if (node !== controller.self) send(controller, node, { type: 'Configured', configuration })
}

/** Sends the requested configuration, which may be a past one, and records the sender's migration report (SHARD-3). */
export function onAsk(controller: Controller, from: NodeId, { number, report }: MessageOf<'Ask'>): void {
  const configuration = controller.configurations[number - 1]
  controller.say?.(configuration === undefined ? 'nothingNewer' : 'tellsConfiguration', { from, number })
  if (configuration !== undefined) send(controller, from, { type: 'Configured', configuration })
  if (report !== null && report.number > controller.measured) recordReport(controller, from, report)
}

/** The total is known once all owners of the previous configuration have reported (SHARD-10). */
function recordReport(controller: Controller, from: NodeId, report: MigrationReport): void {
  const { number } = report
  const reports = controller.reports.get(number) ?? new Map<NodeId, MigrationReport>()
  controller.reports.set(number, reports.set(from, report))
  const before = controller.configurations[number - 2]
  if (before === undefined || before.owners.some((owner) => !reports.has(owner))) return
  const reported = before.owners.map((owner) => reports.get(owner)!)
  const moves = reported.flatMap(({ moved }) => moved)
  const keys = reported.reduce((sum, ownerReport) => sum + ownerReport.keys, 0)
  const moved = moves.reduce((sum, [, count]) => sum + count, 0)
  controller.reports.delete(number)
  controller.measured = number
  controller.last = { moved, keys }
  persist(controller, [put('node', 'measured', number)])
  const receivers = [...new Set(moves.map(([to]) => to))].sort()
  note(controller, { kind: 'measured', number, keys, moved, receivers })
}

/** Enters a configuration only if it is the next one and all bundles of the current one have arrived (SHARD-5). */
export function onConfigured(node: Server, configuration: Configuration): void {
  const { number } = configuration
  const next = numberOf(node) + 1
  if (number < next) return node.say?.('knowsConfiguration', { number })
  if (number !== next) return node.say?.('missesConfiguration', { number, next })
  if (!isComplete(node)) return node.say?.('stillReceiving', { number, nodes: awaitedBy(node) })
  enterConfiguration(node, configuration)
  storeEarlyBundles(node)
}

/** From now on the old owner does not serve the moved keys. The same write moves them into bundles (SHARD-5). */
function enterConfiguration(node: Server, configuration: Configuration): void {
  const { durable, rules } = node
  const previous = durable.current
  node.before = node.now
  node.now = placementFor(node, configuration)
  const bundles = bundlesOf(node, configuration)
  const leaving = bundles.flatMap(({ records }) => Object.keys(records))
  const moved = bundles.flatMap(({ to, records }): [NodeId, number][] => {
    const count = Object.keys(records).length
    return count === 0 ? [] : [[to, count]]
  })
  const { number } = configuration
  durable.report = previous === null ? null : { number, keys: durable.records.size, moved }
  durable.previous = previous
  durable.current = configuration
  durable.received = []
  const removedKeys = rules.keepsServing ? [] : leaving
  for (const key of removedKeys) durable.records.delete(key)
  for (const bundle of bundles) durable.outbox.set(`${number}/${bundle.to}`, bundle)
  persist(node, [
    progressWrite(durable),
    ...bundles.map((bundle) => put('outbox', `${number}/${bundle.to}`, bundle)),
    ...removedKeys.map((key) => ({ kind: 'delete' as const, table: 'keys', key })),
  ])
  note(node, { kind: 'entered', number, lookup: lookupHash(sampleOf(node.now, rules)) })
  for (const [to, count] of moved) note(node, { kind: 'released', number, to, count })
  noteRoleChange(node, previous)
  sayWhatMoves(node, bundles)
  for (const bundle of bundles) sendBundle(node, bundle)
  retryWaiting(node)
  if (isComplete(node)) requestNextConfiguration(node)
}

/** One bundle for each owner that may receive keys. An empty one signals that no keys will come. */
function bundlesOf(node: Server, { number, owners }: Configuration): Bundle[] {
  const { before, now, durable, self, rules } = node
  if (before === null || !before.configuration.owners.includes(self)) return []
  const receivers = owners.filter((to) => to !== self && mayMove(now!, self, to))
  return receivers.map((to) => {
    const records: [string, KeyRecord][] = [...durable.records]
      .filter(([key]) => lookUp(node, now!, key) === to)
      .map(([key, record]) => [key, rules.migratedRecord(record)])
    return { number, to, records: Object.fromEntries(records) }
  })
}

function sayWhatMoves(node: Server, bundles: readonly Bundle[]): void {
  const { say, self, now, before } = node
  if (say === undefined) return
  const { number, owners } = now!.configuration
  const full = bundles.filter(({ records }) => Object.keys(records).length > 0)
  for (const { to, records } of full)
    say(now!.method === 'ring' ? 'arcMoves' : 'keysMove', { keys: Object.keys(records), to })
  if (full.length > 0) {
    say('stopsServing')
    say('keepsCopy', { nodes: full.map(({ to }) => to) })
  } else if (before?.configuration.owners.includes(self))
    say('keepsAll', { number, nodes: bundles.map(({ to }) => to) })
  else say('learnsOwners', { number, isOwner: owners.includes(self) })
  if (!isComplete(node)) say('awaitsKeys', { nodes: awaitedBy(node) })
}

function noteRoleChange(node: Server, previous: Configuration | null): void {
  const isOwner = node.durable.current!.owners.includes(node.self)
  if (previous !== null && previous.owners.includes(node.self) === isOwner) return
  const role = `sharding.role.${isOwner ? 'owner' : 'outside'}`
  note(node, { kind: 'role', role, leads: false, epoch: numberOf(node) })
}
