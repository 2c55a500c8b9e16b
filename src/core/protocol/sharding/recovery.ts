import { row, rowsByIndex, type DiskImage } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import type { NodeContext } from '../contract.ts'
import { note, persist, send, setTimer } from '../_parts/effects.ts'
import { configure } from './reconfiguration.ts'
import { mayMove } from './placement.ts'
import type { Bundle, Configuration, KeyRecord, MessageOf } from './messages.ts'
import { rulesOf } from './mutants.ts'
import { retryWaiting } from './requests.ts'
import {
  controllerOf,
  numberOf,
  placementFor,
  progressWrite,
  put,
  settingsOf,
  type Controller,
  type DurableState,
  type Server,
  type ShardingState,
} from './state.ts'

/** Creates a node from its disk, which is empty at the first start and holds the durable state after a crash. */
export function create({ self, nodes, config, mutant, say }: NodeContext, disk: DiskImage): ShardingState {
  const common = { self, nodes, settings: settingsOf(config), rules: rulesOf(mutant), say, effects: [] }
  if (self !== controllerOf(nodes)) return restoredServer(common, disk)
  const rows = rowsByIndex(disk, 'configurations').map(([, value]) => value as unknown as Configuration)
  const measured = Number(row(disk, 'node', 'measured') ?? 0)
  const reports: Controller['reports'] = new Map()
  const controller: Controller = {
    ...common,
    role: 'controller',
    configurations: rows,
    placement: null,
    measured,
    reports,
    last: null,
  }
  if (rows.length > 0) controller.placement = placementFor(controller, rows.at(-1)!)
  return controller
}

function restoredServer(
  common: Pick<Server, 'self' | 'nodes' | 'settings' | 'rules' | 'say' | 'effects'>,
  disk: DiskImage,
): Server {
  type ProgressRow = Pick<DurableState, 'current' | 'previous' | 'received' | 'report'>
  const initialProgress: ProgressRow = { current: null, previous: null, received: [], report: null }
  const progress = (row(disk, 'node', 'place') as unknown as ProgressRow | null) ?? initialProgress
  const records = [...(disk.get('keys') ?? [])].map(
    ([key, value]) => [String(key), value as unknown as KeyRecord] as const,
  )
  const outbox = [...(disk.get('outbox') ?? [])].map(
    ([key, value]) => [String(key), value as unknown as Bundle] as const,
  )
  const durable: DurableState = { ...progress, records: new Map(records), outbox: new Map(outbox) }
  const server: Server = {
    ...common,
    role: 'server',
    durable,
    now: null,
    before: null,
    waiting: [],
    earlyBundles: new Map(),
  }
  if (progress.current !== null) server.now = placementFor(server, progress.current)
  if (progress.previous !== null) server.before = placementFor(server, progress.previous)
  return server
}

/** The first input after each start. */
export function onStarted(node: ShardingState): void {
  if (node.role === 'controller') return onControllerStarted(node)
  const { durable } = node
  const isOwner = durable.current?.owners.includes(node.self) ?? false
  const role = `sharding.role.${isOwner ? 'owner' : 'outside'}`
  node.say?.('restarted', { count: durable.records.size })
  note(node, { kind: 'restored', number: numberOf(node), keys: durable.records.size })
  note(node, { kind: 'role', role, leads: false, epoch: numberOf(node) })
  onTick(node)
}

function onControllerStarted(controller: Controller): void {
  const { nodes, configurations, settings } = controller
  const number = Math.max(1, configurations.length)
  note(controller, { kind: 'role', role: 'sharding.role.controller', leads: true, epoch: number })
  if (configurations.length > 0) return controller.say?.('controllerRestarted', { number })
  const others = nodes.slice(1)
  const owners = settings.initialOwners === 0 ? others : others.slice(0, settings.initialOwners)
  controller.say?.('firstOwners', { owners })
  configure(
    controller,
    owners,
    Array.from({ length: settings.slots }, () => null),
    null,
  )
}

/** Requests the next configuration, and resends unconfirmed bundles (SHARD-7). */
export function onTick(node: Server): void {
  setTimer(node, 'tick', node.settings.retryUs)
  requestNextConfiguration(node)
  node.say?.('polls', { number: numberOf(node) + 1 })
  for (const bundle of [...node.durable.outbox.values()]) {
    const keys = Object.keys(bundle.records)
    if (keys.length === 0) node.say?.('resendsEmpty', { to: bundle.to })
    else node.say?.('resends', { to: bundle.to, keys })
    sendBundle(node, bundle)
  }
}

export function requestNextConfiguration(node: Server): void {
  const { report } = node.durable
  send(node, controllerOf(node.nodes), { type: 'Ask', number: numberOf(node) + 1, report })
}

export function sendBundle(node: Server, bundle: Bundle): void {
  send(node, bundle.to, { type: 'Handover', bundle })
  if (!node.rules.deletesOnSend) return
  node.durable.outbox.set(`${bundle.number}/${bundle.to}`, { ...bundle, records: {} })
}

/** The nodes whose bundles this node needs to complete the current configuration. */
function sendersOf({ self, now, before }: Server): readonly NodeId[] {
  if (now === null || before === null || !now.configuration.owners.includes(self)) return []
  return before.configuration.owners.filter((from) => from !== self && mayMove(now, from, self))
}

/** The senders whose bundles have not arrived yet. */
export function awaitedBy(node: Server): NodeId[] {
  return sendersOf(node).filter((from) => !node.durable.received.includes(from))
}

export function isComplete(node: Server): boolean {
  return sendersOf(node).every((from) => node.durable.received.includes(from))
}

/** The new owner stores the records, acknowledges them, and serves them from now on (SHARD-6, SHARD-8). */
export function onHandover(node: Server, from: NodeId, { bundle }: MessageOf<'Handover'>): void {
  const { durable, rules } = node
  const { number, records } = bundle
  // The bundle belongs to a later configuration, which this node must enter first.
  if (number > numberOf(node)) {
    node.say?.('tooEarly', { number })
    node.earlyBundles.set(`${number}/${from}`, bundle)
    return requestNextConfiguration(node)
  }
  const isDuplicate = number < numberOf(node) || durable.received.includes(from)
  const keys = Object.keys(records)
  if (isDuplicate) node.say?.(rules.appliesDuplicateBundle ? 'storesAgain' : 'duplicate', { from })
  else if (keys.length === 0) node.say?.('storesNothing', { from })
  else node.say?.('stores', { from, keys })
  if (!isDuplicate || rules.appliesDuplicateBundle) {
    for (const [key, record] of Object.entries(records)) durable.records.set(key, record)
    if (!isDuplicate) durable.received = [...durable.received, from]
    persist(node, [
      ...Object.entries(records).map(([key, record]) => put('keys', key, record)),
      progressWrite(durable),
    ])
    note(node, { kind: 'stored', number, from, count: keys.length })
  }
  acknowledgeBundle(node, from, number)
  if (isDuplicate) return
  retryWaiting(node)
  if (isComplete(node)) requestNextConfiguration(node)
}

/** Stores the bundles that were waiting for the configuration just entered, without waiting for a retransmission. */
export function storeEarlyBundles(node: Server): void {
  const number = numberOf(node)
  for (const from of node.nodes) {
    const bundle = node.earlyBundles.get(`${number}/${from}`)
    if (bundle === undefined) continue
    node.earlyBundles.delete(`${number}/${from}`)
    onHandover(node, from, { type: 'Handover', bundle })
  }
}

function acknowledgeBundle(node: Server, to: NodeId, number: number): void {
  const early = node.rules.acknowledgesBeforeFsync ? { early: true as const } : {}
  node.effects.push({ kind: 'send', to, message: { type: 'Stored', number }, ...early })
}

/** The old owner deletes the bundle only once the new owner has acknowledged it (SHARD-7). */
export function onStored(node: Server, from: NodeId, { number }: MessageOf<'Stored'>): void {
  const name = `${number}/${from}`
  const keys = Object.keys(node.durable.outbox.get(name)?.records ?? {})
  if (keys.length === 0) node.say?.('nothingToDelete', { from })
  else node.say?.('deletesCopy', { from, keys })
  if (node.durable.outbox.delete(name)) persist(node, [{ kind: 'delete', table: 'outbox', key: name }])
}
