/** Local writes and their asynchronous replication to the other primaries. */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { dotOf } from '../../model/crdt/dot-store.ts'
import type { Stamp } from '../../model/crdt/lww-register.ts'
import { versionsOf } from '../../model/crdt/mv-register.ts'
import { dotsOf } from '../../model/crdt/or-set.ts'
import { incremented } from '../../model/crdt/pn-counter.ts'
import type { ClientId } from '../../model/identity.ts'
import { isReadOnly, type Operation, type Reply } from '../../model/operation.ts'
import { countOf, descends, mergeVectors, type VersionVector } from '../../model/algorithms/version-vector.ts'
import { note, persist, sendReply } from '../_parts/effects.ts'
import { dotOfLwwValue, emptyReplica, withUpdate, type KeyReplica, type LwwValue } from './merge.ts'
import { type Change, type Intent, type Update } from './messages.ts'
import { elementsIn, readReplica, valueOf } from './read.ts'
import { replicaWrites, waitingMax, type MultiPrimaryNode } from './state.ts'

/** An operation's local result: the reply, and a change if there is one. */
interface LocalResult {
  readonly value: Json
  readonly effect: { readonly change: Change; readonly intent: Intent } | null
}

/** Any node applies any operation locally and replicates it afterwards (MMP-1). */
export function onRequested(
  node: MultiPrimaryNode,
  wallUs: number,
  { client, seq, operation }: { client: ClientId; seq: number; operation: Operation },
): void {
  if (!('key' in operation)) {
    const rejection: Reply = { kind: 'rejected', reason: `${operation.f} is not served` }
    sendReply(node, client, seq, rejection)
    return
  }
  const { value, effect } = planOperation(node, wallUs, operation)
  const reply: Reply = { kind: 'done', value }
  const early = node.rules.sendsBeforeFsync ? ({ early: true } as const) : {}
  if (effect !== null) {
    const update = createUpdate(node, operation.key, effect.change)
    const dot = dotOf(update.actor, update.counter)
    const { deps, key } = update
    note(node, { kind: 'updated', dot, key, client, seq, deps, intent: effect.intent })
    applyUpdate(node, update)
    persist(node, replicaWrites(node, [update.key]))
    for (const to of node.peers)
      node.effects.push({ kind: 'send', to, message: { type: 'Update', update }, ...early })
  }
  node.effects.push({ kind: 'reply', client, seq, reply, ...early })
}

/** A remote update, possibly relayed. It is applied once all its causal dependencies are (MMP-3). */
export function onUpdate(node: MultiPrimaryNode, update: Update): void {
  if (countOf(node.delivered, update.actor) >= update.counter) return
  if (node.waiting.size < waitingMax) node.waiting.set(dotOf(update.actor, update.counter), update)
  applyWaiting(node)
}

/** Applies and persists the waiting updates whose dependencies are now met. */
export function applyWaiting(node: MultiPrimaryNode): void {
  const keys = new Set<string>()
  for (let update = nextDeliverable(node); update !== null; update = nextDeliverable(node)) {
    applyUpdate(node, update)
    keys.add(update.key)
  }
  if (keys.size > 0) persist(node, replicaWrites(node, [...keys]))
}

export function replicaOf(node: MultiPrimaryNode, key: string): KeyReplica {
  return node.copies.get(key) ?? emptyReplica(node.kind)
}

/** Replaces a replica, and notes the anomalies to display. */
export function replaceReplica(
  node: MultiPrimaryNode,
  key: string,
  replica: KeyReplica,
  localWrite: LwwValue | null = null,
): void {
  const before = replicaOf(node, key)
  node.copies.set(key, replica)
  advanceClock(node, replica)
  noteLoss(node, key, before, replica, localWrite)
  if (before.data.kind !== 'versions' || replica.data.kind !== 'versions') return
  const values = versionsOf(replica.data.versions)
  if (values.length > Math.max(1, versionsOf(before.data.versions).length))
    note(node, { kind: 'siblings', key, values })
}

function nextDeliverable(node: MultiPrimaryNode): Update | null {
  for (const [dot, update] of node.waiting) {
    const isOld = countOf(node.delivered, update.actor) >= update.counter
    if (!isOld && !node.rules.isDeliverable(update, node.delivered)) continue
    node.waiting.delete(dot)
    if (!isOld) return update
  }
  return null
}

/** Creates an update with the node's next counter value (MMP-2). */
function createUpdate(node: MultiPrimaryNode, key: string, change: Change): Update {
  const { actor, delivered } = node
  return { actor, counter: nextCounter(node), deps: delivered, key, change }
}

function nextCounter({ actor, delivered }: MultiPrimaryNode): number {
  return countOf(delivered, actor) + 1
}

function applyUpdate(node: MultiPrimaryNode, update: Update): void {
  const { actor, counter, key, change } = update
  node.delivered = mergeVectors(node.delivered, { [actor]: counter })
  const localWrite = change.kind === 'write' && actor === node.actor ? change : null
  replaceReplica(node, key, withUpdate(replicaOf(node, key), update, node.rules), localWrite)
}

function planOperation(
  node: MultiPrimaryNode,
  wallUs: number,
  operation: Operation & { readonly key: string },
): LocalResult {
  const { data } = replicaOf(node, operation.key)
  if (isReadOnly(operation)) return { value: readReplica(data, operation), effect: null }
  if (data.kind === 'counter')
    return operation.f === 'increment' ? planIncrement(node, operation.key, operation.by) : noChange
  if (data.kind === 'set') return planSetOperation(node, operation)
  if (operation.f === 'put')
    return planWrite(node, wallUs, operation.key, operation.value, vectorOf(operation.context))
  const next = readModifyWrite(node, operation)
  if (next === undefined) return { value: false, effect: null }
  const value = operation.f === 'cas' || operation.f === 'remove' ? true : null
  return { ...planWrite(node, wallUs, operation.key, next, null), value }
}

const noChange: LocalResult = { value: null, effect: null }

/**
 * Emulates an operation on a plain register by reading and writing the whole value, which is how increments and
 * elements get lost (MMP-6). Undefined if the value does not meet the operation's condition.
 */
function readModifyWrite(
  node: MultiPrimaryNode,
  operation: Operation & { readonly key: string },
): Json | undefined {
  const { data } = replicaOf(node, operation.key)
  switch (operation.f) {
    case 'write':
      return operation.value
    case 'cas':
      return canonicalJson(valueOf(data)) === canonicalJson(operation.from) ? operation.to : undefined
    case 'increment':
      return Number(valueOf(data) ?? 0) + operation.by
    case 'add':
      return [...new Set([...elementsIn(data), operation.element])]
    case 'remove':
      return elementsIn(data).includes(operation.element)
        ? elementsIn(data).filter((element) => element !== operation.element)
        : undefined
    default:
      return undefined
  }
}

/** Writes a whole value. `read` is the client's read context; null uses this node's current one. */
function planWrite(
  node: MultiPrimaryNode,
  wallUs: number,
  key: string,
  value: Json,
  read: VersionVector | null,
): LocalResult {
  const { data } = replicaOf(node, key)
  if (data.kind === 'versions') {
    const { context } = data.versions
    const covers = read ?? context
    const change = { kind: 'version', value, covers: node.rules.replaced(covers, context) } as const
    return { value: null, effect: { change, intent: { kind: 'version', value, covers } } }
  }
  const previous = data.kind === 'register' ? data.written : null
  const stamp = stampOf(node, wallUs)
  const history = mergeVectors(previous?.history ?? {}, { [node.actor]: stamp.counter })
  const change = { kind: 'write', value, stamp, history } as const
  const intent = {
    kind: 'write',
    value,
    stamp,
    over: previous === null ? null : dotOfLwwValue(previous),
  } as const
  return { value: null, effect: { change, intent } }
}

function planIncrement(node: MultiPrimaryNode, key: string, by: number): LocalResult {
  const { data } = replicaOf(node, key)
  if (data.kind !== 'counter') return noChange
  const totals = incremented(data.counter, node.actor, by)
  return { value: null, effect: { change: { kind: 'count', totals }, intent: { kind: 'count', by } } }
}

function planSetOperation(
  node: MultiPrimaryNode,
  operation: Operation & { readonly key: string },
): LocalResult {
  const { data } = replicaOf(node, operation.key)
  if (data.kind !== 'set') return noChange
  if (operation.f === 'add') {
    const change = { kind: 'add', element: operation.element } as const
    return { value: null, effect: { change, intent: change } }
  }
  const dots = operation.f === 'remove' ? dotsOf(data.set, operation.element) : []
  const change = { kind: 'remove', dots } as const
  return { value: dots.length > 0, effect: dots.length > 0 ? { change, intent: change } : null }
}

/** The timestamp for the node's next write (MMP-7). */
function stampOf(node: MultiPrimaryNode, wallUs: number): Stamp {
  const { actor, clock, settings } = node
  const name = { actor, counter: nextCounter(node) }
  if (settings.clock === 'physical') return { time: wallUs, tick: 0, ...name }
  if (settings.clock === 'lamport') return { time: clock.time + 1, tick: 0, ...name }
  const time = Math.max(clock.time, wallUs)
  return { time, tick: time === clock.time ? clock.tick + 1 : 0, ...name }
}

/** Advances the node's logical clock to the highest timestamp seen, as Lamport and hybrid clocks require. */
export function advanceClock(node: MultiPrimaryNode, { data }: KeyReplica): void {
  if (data.kind !== 'register' || data.written === null) return
  const { time, tick } = data.written.stamp
  const { clock } = node
  if (time > clock.time || (time === clock.time && tick > clock.tick)) node.clock = { time, tick }
}

/** Notes an update of this node that was overwritten without having been read (MMP-7). */
function noteLoss(
  node: MultiPrimaryNode,
  key: string,
  before: KeyReplica,
  after: KeyReplica,
  localWrite: LwwValue | null,
): void {
  if (before.data.kind !== 'register' || after.data.kind !== 'register') return
  const previous = before.data.written
  const current = after.data.written
  if (current === null) return
  const isReplaced = previous !== null && dotOfLwwValue(previous) !== dotOfLwwValue(current)
  const lost = isReplaced && localWrite === null ? previous : localWrite
  if (lost === null || lost.stamp.actor !== node.actor || dotOfLwwValue(lost) === dotOfLwwValue(current))
    return
  if (countOf(current.history, node.actor) >= lost.stamp.counter || !node.rules.reportsLosses) return
  node.overwritten++
  note(node, {
    kind: 'overwritten',
    key,
    dot: dotOfLwwValue(lost),
    value: lost.value,
    by: dotOfLwwValue(current),
    byValue: current.value,
    isConcurrent: !descends(lost.history, current.history),
  })
}

function vectorOf(context: Json): VersionVector {
  return (context ?? {}) as VersionVector
}
