import { canonicalJson } from '../../base/canonical-json.ts'
import type { Response } from '../../model/envelope.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Violation } from '../../model/verdict.ts'
import type { EventOf } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import { noteOf, traceRules, type EventCheck } from '../_parts/trace-rules.ts'
import { publisherOf, publishersOf } from './membership.ts'
import type { MessageOf, PubSubMessage, PubSubNote } from './messages.ts'

const { invariant, violation } = traceRules('publish-subscribe', 'broken')

/** Each invariant has an id (Sn) and the rule of README.md that it checks (PS-n). */
export const invariants: readonly Invariant[] = [
  invariant('S1', 'PS-2', replicaAgreement),
  invariant('S2', 'PS-3', noDuplication),
  invariant('S3', 'PS-4', gapFreeDelivery),
  invariant('S4', 'PS-6', acknowledgementQuorum),
]

/** S1: replicas agree on every entry that they both have. */
function replicaAgreement(): EventCheck {
  /** For each entry, its value and the replicas that have it, each with the event in which it applied the entry. */
  const entries = new Map<string, { readonly value: string; readonly holders: Map<NodeId, number> }>()
  return (event) => {
    if (event.kind === 'wiped')
      for (const [name, { holders }] of entries)
        if (holders.delete(event.node) && holders.size === 0) entries.delete(name)
    const note = noteOf<PubSubNote>(event)
    if (event.kind !== 'noted' || note?.kind !== 'applied') return null
    const { topic, seq } = note
    const value = canonicalJson(note.value)
    const entry = entries.getOrInsertComputed(`${topic}/${seq}`, () => ({
      value,
      holders: new Map<NodeId, number>(),
    }))
    if (entry.value === value) {
      entry.holders.getOrInsert(event.node, event.seq)
      return null
    }
    const [first, firstSeq] = [...entry.holders][0]!
    return violation('S1', { topic, seq, first, value: entry.value, node: event.node, value2: value }, [
      firstSeq,
      event.seq,
    ])
  }
}

/** Calls `observe` with each entry that a replica applies, and that replica's previous highest sequence number. */
function onApplied(
  observe: (
    event: EventOf<'noted'>,
    note: PubSubNote & { kind: 'applied' },
    last: number,
  ) => Violation | null,
): EventCheck {
  const lastSeqs = new Map<NodeId, Map<string, number>>()
  const topicsOf = (node: NodeId): Map<string, number> => {
    return lastSeqs.getOrInsertComputed(node, () => new Map<string, number>())
  }
  return (event) => {
    if (event.kind === 'started') lastSeqs.delete(event.node)
    const note = noteOf<PubSubNote>(event)
    if (event.kind !== 'noted' || note === null) return null
    const topics = topicsOf(event.node)
    if (note.kind === 'restored') topics.set(note.topic, note.last)
    if (note.kind !== 'applied') return null
    const last = topics.get(note.topic) ?? 0
    topics.set(note.topic, Math.max(last, note.seq))
    return observe(event, note, last)
  }
}

function noDuplication(): EventCheck {
  return onApplied((event, { topic, seq }, last) =>
    seq > last ? null : violation('S2', { node: event.node, topic, seq, last }, [event.seq]),
  )
}

/** S3: with log delivery, no entry is skipped. */
function gapFreeDelivery({ config }: ClusterContext): EventCheck {
  const isLog = config['delivery'] === 'log'
  return onApplied((event, { topic, seq }, last) =>
    isLog && seq > last + 1 ? violation('S3', { node: event.node, topic, seq, last }, [event.seq]) : null,
  )
}

interface Entry {
  readonly topic: string
  readonly seq: number
}

/** An acknowledged entry is stored by as many subscribers as the settings guarantee. */
function acknowledgementQuorum({ config, nodes }: ClusterContext): EventCheck {
  const wanted = config['delivery'] === 'log' ? Number(config['acknowledgements']) : 0
  const publishers = publishersOf(nodes, Number(config['publishers']))
  const entries = new Map<string, Entry>()
  const stored = new Map<string, Map<NodeId, number>>()
  const key = (client: ClientId, op: number): string => `${client}/${op}`
  return (event) => {
    const note = noteOf<PubSubNote>(event)
    if (note?.kind === 'published') entries.set(key(note.client, note.op), note)
    if (event.kind !== 'sent') return null
    if (event.message.type === 'Ack') {
      const { topic, upTo } = event.message as PubSubMessage as MessageOf<'Ack'>
      const acks = stored.get(topic) ?? new Map<NodeId, number>()
      stored.set(topic, acks.set(event.from, Math.max(upTo, acks.get(event.from) ?? 0)))
    }
    if (event.message.type !== 'Response') return null
    const { seq: op, reply } = event.message as Response
    const entry = entries.get(key(event.to, op))
    if (reply.kind !== 'done' || entry === undefined) return null
    const { topic, seq } = entry
    const count = [...(stored.get(topic)?.values() ?? [])].filter((upTo) => upTo >= seq).length
    if (count >= wanted) return null
    const publisher = publisherOf(topic, publishers)
    return violation('S4', { publisher, client: event.to, topic, seq, count, wanted }, [event.seq])
  }
}
