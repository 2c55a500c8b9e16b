import {
  contextOf,
  covers,
  dotText,
  siblingsText,
  vectorOf,
  withValues,
  type Dot,
  type Siblings,
} from '../../model/algorithms/dotted-versions.ts'
import type { Response } from '../../model/envelope.ts'
import { distinctOwners, ringPositionOf, ringOf } from '../../model/algorithms/hash-ring.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Reply } from '../../model/operation.ts'
import type { Violation } from '../../model/verdict.ts'
import {
  descends,
  emptyVector,
  mergeVectors,
  vectorText,
  type VersionVector,
} from '../../model/algorithms/version-vector.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import { noteOf, traceRules, type EventCheck } from '../_parts/trace-rules.ts'
import { trackDisks, parseHintKey } from './durability.ts'
import type { DynamoMessage, DynamoNote, MessageOf } from './messages.ts'
import { requestId } from './coordinator.ts'

const { invariant, violation } = traceRules('dynamo', 'broken')

const diskEvents = ['wrote', 'synced', 'crashed', 'wiped'] as const
const acknowledgements = ['Response', 'Answer']

/**
 * Each invariant has an id (Dn) and the rule of README.md that it checks (DYN-n). D5 (deleted values do not reappear)
 * is not checked, because no workload deletes.
 */
export const invariants: readonly Invariant[] = [
  invariant('D1', 'DYN-5', quorumIntersection, {
    messages: acknowledgements,
    notes: ['stored', 'began', 'read'],
  }),
  invariant('D2', 'DYN-3', versionMonotonicity, { events: diskEvents }),
  invariant('D3', 'DYN-7', hintedHandoffSafety, { events: diskEvents }),
  invariant('D4', 'DYN-9', merkleTreeSoundness, {
    events: [...diskEvents, 'delivered'],
    messages: ['Exchange'],
    notes: ['offered', 'agreed', 'exchanged'],
  }),
  invariant('D6', 'DYN-2', distinctPreferenceList, { notes: ['began'] }),
  invariant('D-Dot', 'DYN-3', dotUniqueness, { messages: ['Store'] }),
  invariant('D-Repair', 'DYN-15', recoverySafety, {
    events: ['damaged', 'wiped'],
    messages: acknowledgements,
    notes: ['stored', 'gaveUp'],
  }),
]

/** The acknowledged writes of a key. */
interface Acknowledged {
  seen: VersionVector
  /** The distinct sets of nodes that acknowledged a write, each with its position in the trace. */
  readonly sets: Map<string, { readonly by: readonly NodeId[]; readonly seq: number }>
}

/**
 * D1: with strict quorums and R + W > N, every read intersects every acknowledged write, and covers those
 * acknowledged before it began. Sloppy quorums guarantee neither.
 */
function quorumIntersection({ config }: ClusterContext): EventCheck {
  if (config['sloppy'] === true || Number(config['R']) + Number(config['W']) <= Number(config['N']))
    return () => null
  const keys = new Map<string, Acknowledged>()
  const acknowledged = trackAcknowledgements()
  const acknowledgedAtStart = new Map<string, VersionVector>()
  const writesOf = (key: string): Acknowledged => {
    return keys.getOrInsertComputed(key, () => ({ seen: emptyVector, sets: new Map() }))
  }
  return (event) => {
    const write = acknowledged(event)
    if (write !== undefined) {
      const existing = writesOf(write.key)
      const [actor, count] = write.dot
      existing.seen = mergeVectors(existing.seen, { [actor]: count })
      existing.sets.set([...write.by].sort().join(' '), write)
    }
    const note = noteOf<DynamoNote>(event)
    if (note?.kind === 'began' && !acknowledgedAtStart.has(note.id))
      acknowledgedAtStart.set(note.id, writesOf(note.key).seen)
    if (note?.kind !== 'read') return null
    const { key, by, versions } = note
    for (const [set, { by: writers, seq }] of writesOf(key).sets) {
      if (writers.some((node) => by.includes(node))) continue
      const values = { key, readers: by.join(' '), writers: set }
      return { ...violation('D1', values, [event.seq]), events: [seq, event.seq] }
    }
    const before = acknowledgedAtStart.get(note.id) ?? emptyVector
    if (descends(contextOf(versions), before)) return null
    return violation(
      'D1.stale',
      {
        key,
        found: vectorText(contextOf(versions)),
        known: vectorText(before),
      },
      [event.seq],
    )
  }
}

interface StoredWrite {
  readonly key: string
  readonly dot: Dot
  readonly by: readonly NodeId[]
  readonly seq: number
}

/** Returns a function that must see every event, and returns the write that the event acknowledges, if any. */
function trackAcknowledgements(): (event: TraceEvent) => StoredWrite | undefined {
  const stored = new Map<string, StoredWrite>()
  return (event) => {
    const note = noteOf<DynamoNote>(event)
    if (note?.kind === 'stored') stored.set(note.id, { ...note, seq: event.seq })
    const id = acknowledgedRequestId(event)
    return id === null ? undefined : stored.get(`${id}/w`)
  }
}

/** The request that this event acknowledges, directly or through the forwarding node. */
function acknowledgedRequestId(event: TraceEvent): string | null {
  if (event.kind !== 'sent') return null
  const idIfDone = (client: string, seq: number, reply: Reply): string | null =>
    reply.kind === 'done' ? requestId(client, seq) : null
  if (event.message.type === 'Response') {
    const { seq, reply } = event.message as Response
    return idIfDone(event.to, seq, reply)
  }
  if (event.message.type !== 'Answer') return null
  const { client, seq, reply } = event.message as DynamoMessage as MessageOf<'Answer'>
  return idIfDone(client, seq, reply)
}

/** D2: a replica's new versions cover all its earlier ones. */
function versionMonotonicity({ nodes }: ClusterContext): EventCheck {
  const disks = trackDisks(nodes)
  return (event) => {
    let found: Violation | null = null
    if (event.kind === 'wrote') {
      for (const write of event.writes) {
        if (write.kind !== 'put' || write.table !== 'versions') continue
        const [key, previous] = [String(write.key), disks.written(event.node, 'versions', String(write.key))]
        const next = write.value as unknown as Siblings
        if (covers(next, previous)) continue
        const values = { node: event.node, key, before: formatClocks(previous), after: formatClocks(next) }
        found ??= violation('D2', values, [event.seq])
      }
    }
    disks.observe(event)
    return found
  }
}

function formatClocks(siblings: Siblings): string {
  return siblings.map((version) => vectorText(vectorOf(version))).join(', ') || '[]'
}

/** D3: a hint is deleted only once its versions are durable at the owner. */
function hintedHandoffSafety({ nodes }: ClusterContext): EventCheck {
  const disks = trackDisks(nodes)
  return (event) => {
    let found: Violation | null = null
    if (event.kind === 'wrote') {
      for (const write of event.writes) {
        if (write.kind !== 'delete' || write.table !== 'hints') continue
        const name = String(write.key)
        const { owner, key } = parseHintKey(name)
        const previous = disks.written(event.node, 'hints', name)
        if (covers(disks.durable(owner, 'versions', key), previous)) continue
        found ??= violation('D3', { node: event.node, owner, key, lost: formatClocks(previous) }, [event.seq])
      }
    }
    disks.observe(event)
    return found
  }
}

const offersMax = 8

/**
 * D4: replicas with equal Merkle trees are equal, and after an exchange a replica has every version that its peer sent.
 */
function merkleTreeSoundness({ nodes, config }: ClusterContext): EventCheck {
  const disks = trackDisks(nodes)
  const ring = ringOf(nodes, Number(config['virtualNodes']))
  const preferenceLists = new Map<string, readonly NodeId[]>()
  const preferenceListOf = (key: string): readonly NodeId[] => {
    return preferenceLists.getOrInsertComputed(key, () =>
      distinctOwners(ring, ringPositionOf(key), Number(config['N'])),
    )
  }
  /** By node and peer, until the node's disk changes. */
  const contents = new Map(nodes.map((node) => [node, new Map<NodeId, string>()]))
  const sharedContent = (a: NodeId, b: NodeId): string => {
    const content = contents.get(a)?.get(b) ?? readSharedContent(a, b)
    contents.get(a)?.set(b, content)
    return content
  }
  const readSharedContent = (a: NodeId, b: NodeId): string =>
    [...disks.all(a, 'versions')]
      .filter(([key]) => preferenceListOf(key).includes(a) && preferenceListOf(key).includes(b))
      .sort(([x], [y]) => (x < y ? -1 : 1))
      .map(([key, versions]) => `${key} ${siblingsText(versions)}`)
      .join('\n')
  const offers = new Map<string, { root: string; content: string }[]>()
  const sent = new Map<number, MessageOf<'Exchange'>>()
  const arrived = new Map<NodeId, MessageOf<'Exchange'>>()
  return (event) => {
    const { kind } = event
    if (kind === 'wrote' || kind === 'crashed' || kind === 'wiped') contents.get(event.node)?.clear()
    if (kind !== 'delivered' && kind !== 'noted') disks.observe(event)
    if (event.kind === 'sent' && event.message.type === 'Exchange')
      sent.set(event.id, event.message as DynamoMessage as MessageOf<'Exchange'>)
    if (event.kind === 'delivered' && sent.has(event.id)) arrived.set(event.to, sent.get(event.id)!)
    const note = noteOf<DynamoNote>(event)
    if (event.kind !== 'noted' || note === null) return null
    const { node } = event
    if (note.kind === 'offered') {
      const pair = `${node}>${note.peer}`
      const offer = { root: note.root, content: sharedContent(node, note.peer) }
      offers.set(pair, [offer, ...(offers.get(pair) ?? [])].slice(0, offersMax))
    }
    if (note.kind === 'agreed') {
      const offer = offers.get(`${note.peer}>${node}`)?.find(({ root }) => root === note.root)
      if (offer !== undefined && offer.content !== sharedContent(node, note.peer))
        return violation('D4.agreed', { node, peer: note.peer }, [event.seq])
    }
    return note.kind === 'exchanged' ? findMissingKey(event, arrived.get(node)?.keys ?? [], disks) : null
  }
}

function findMissingKey(
  event: EventOf<'noted'>,
  keys: MessageOf<'Exchange'>['keys'],
  disks: ReturnType<typeof trackDisks>,
): Violation | null {
  const lost = keys.find(([key, versions]) => !covers(disks.written(event.node, 'versions', key), versions))
  return lost === undefined
    ? null
    : violation('D4.exchanged', { node: event.node, key: lost[0] }, [event.seq])
}

/** D6: a preference list names N machines, none twice. */
function distinctPreferenceList({ config }: ClusterContext): EventCheck {
  const replicaCount = Number(config['N'])
  return (event) => {
    const note = noteOf<DynamoNote>(event)
    if (
      note?.kind !== 'began' ||
      (new Set(note.list).size === replicaCount && note.list.length === replicaCount)
    )
      return null
    return violation('D6', { key: note.key, list: note.list.join(' '), copies: replicaCount }, [event.seq])
  }
}

/**
 * D-Dot: no two writes have the same dot (a coordinator and its counter value), so a coordinator never reuses a counter
 * value.
 */
function dotUniqueness(): EventCheck {
  const values = new Map<string, string>()
  return (event) => {
    if (event.kind !== 'sent' || event.message.type !== 'Store') return null
    const { key, versions } = event.message as DynamoMessage as MessageOf<'Store'>
    for (const { dot, value } of withValues(versions)) {
      const [name, text] = [`${key} ${dotText(dot)}`, JSON.stringify(value)]
      const existing = values.get(name) ?? text
      values.set(name, text)
      if (existing !== text)
        return violation('D-Dot', { key, dot: dot.join(' '), value: existing, value2: text }, [event.seq])
    }
    return null
  }
}

/**
 * D-Repair: a repair reports every acknowledged version that it cannot restore, and with W > 1 one damaged disk loses
 * none.
 */
function recoverySafety({ config }: ClusterContext): EventCheck {
  const acknowledged = trackAcknowledgements()
  const latest = new Map<string, StoredWrite>()
  const damaged = new Set<NodeId>()
  return (event) => {
    if (event.kind === 'damaged' || event.kind === 'wiped') damaged.add(event.node)
    const write = acknowledged(event)
    if (write !== undefined) {
      const name = `${write.dot[0]} ${write.key}`
      if (write.dot[1] > (latest.get(name)?.dot[1] ?? 0)) latest.set(name, write)
    }
    const note = noteOf<DynamoNote>(event)
    if (event.kind !== 'noted' || note?.kind !== 'gaveUp') return null
    const values = { node: event.node, key: note.key }
    if (note.isLost)
      return damaged.size < 2 && config['W'] !== 1
        ? violation('D-Repair.needless', values, [event.seq])
        : null
    const last = latest.get(`${note.actor} ${note.key}`)
    if (last === undefined || last.dot[1] < note.count) return null
    return violation('D-Repair', { ...values, dot: last.dot.join(' ') }, [last.seq, event.seq])
  }
}
