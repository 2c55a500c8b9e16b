/** Invariants over the rows that nodes write. Later damage to a row is a fault, not a violation. */
import type { Json } from '../../base/json.ts'
import type { NodeId } from '../../model/identity.ts'
import { durableRows } from '../../trace/durable-rows.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import { traceRules, type EventCheck } from '../_parts/trace-rules.ts'
import { blockOf, compareTags, fragmentOf, fragmentWith, highestTag, tagText, type Tag } from './fragments.ts'
import type { ErasureNote } from './messages.ts'
import { settingsOf, type Share } from './state.ts'
import { parseRow } from './storage.ts'

const { invariant, violation } = traceRules('erasure-coded', 'violation')

export const invariants: readonly Invariant[] = [
  invariant('E1', 'EC-3', completeBeforeVisible),
  invariant('E2', 'EC-6', safeCollection),
  invariant('E3', 'EC-5', stableBeforeAnswered),
  invariant('E4', 'EC-8', correctFragments),
]

/** E1: a version is first finalized only after w nodes have written its fragment, or finalized a later version. */
function completeBeforeVisible({ nodes, config }: ClusterContext): EventCheck {
  const { w } = settingsOf(config, nodes.length)
  const labels = new Labels()
  const holders = new Map<string, Set<NodeId>>()
  return (event) => {
    for (const { node, key, share } of sharesWritten(event)) {
      for (const { tag } of share.fragments) {
        const name = `${key} ${tag.join(' ')}`
        holders.set(name, (holders.get(name) ?? new Set<NodeId>()).add(node))
      }
      const tag = share.finalized
      const later = tag === null ? [] : labels.nodesWith(key, (other) => compareTags(other, tag) > 0)
      labels.record(node, key, tag)
      if (tag === null) continue
      const count = new Set([...(holders.get(`${key} ${tag.join(' ')}`) ?? []), ...later]).size
      if (count < w)
        return violation('E1', { node, key, version: tagText(tag), count, needed: w }, [event.seq])
    }
    return null
  }
}

/** E2: a node discards a fragment only if it has finalized a later version. */
function safeCollection({ nodes }: ClusterContext): EventCheck {
  let found: { node: NodeId; key: string; version: string } | null = null
  let isDamage = false
  const observe = durableRows('fragments', (node, name, row, rowBefore) => {
    if (isDamage || row === undefined || rowBefore === undefined) return
    const [key, share] = [String(name), row as Share]
    const discarded = parseRow(key, nodes.indexOf(node), rowBefore)?.fragments.find(
      ({ tag }) => fragmentWith(share.fragments, tag) === undefined && compareTags(tag, share.finalized) >= 0,
    )
    if (discarded !== undefined) found ??= { node, key, version: tagText(discarded.tag) }
  })
  return (event) => {
    isDamage = event.kind === 'damaged'
    observe(event)
    return found === null ? null : violation('E2', found, [event.seq])
  }
}

/** E3: a client is answered with a version only when every set of k nodes includes one that has finalized it. */
function stableBeforeAnswered({ nodes, config }: ClusterContext): EventCheck {
  const { writeBackQuorum: needed } = settingsOf(config, nodes.length)
  const labels = new Labels()
  return (event) => {
    for (const { node, key, share } of sharesWritten(event)) labels.record(node, key, share.finalized)
    if (event.kind !== 'noted' || event.note.kind !== 'answered') return null
    const { key, tag } = event.note as ErasureNote & { kind: 'answered' }
    const count = labels.nodesWith(key, (other) => compareTags(other, tag) >= 0).length
    if (count >= needed) return null
    return violation('E3', { node: event.node, key, version: tagText(tag), count, needed }, [event.seq])
  }
}

/** E4: every fragment that a node writes is its own fragment of the value that the client sent. */
function correctFragments({ nodes, config }: ClusterContext): EventCheck {
  const settings = settingsOf(config, nodes.length)
  const values = new Map<string, Json>()
  const verified = new Set<string>()
  return (event) => {
    if (event.kind === 'invoked' && event.operation.f === 'write')
      values.set(`${event.client} ${event.op}`, event.operation.value)
    for (const { node, key, share } of sharesWritten(event))
      for (const { tag, data, checksum } of share.fragments) {
        const value = values.get(`${tag[1]} ${tag[2]}`)
        if (value === undefined || verified.has(checksum)) continue
        const expected = fragmentOf(key, tag, nodes.indexOf(node), blockOf(value, settings), settings.k)
        if (data !== expected.data) return violation('E4', { node, key, version: tagText(tag) }, [event.seq])
        verified.add(checksum)
      }
    return null
  }
}

function sharesWritten(event: TraceEvent): { node: NodeId; key: string; share: Share }[] {
  if (event.kind !== 'wrote') return []
  return event.writes.flatMap((write) =>
    write.kind === 'put' && write.table === 'fragments'
      ? [{ node: event.node, key: String(write.key), share: write.value as Share }]
      : [],
  )
}

/** The highest version of each key that each node has ever finalized. */
class Labels {
  readonly #byKey = new Map<string, Map<NodeId, Tag | null>>()

  record(node: NodeId, key: string, tag: Tag | null): void {
    const tags = this.#byKey.get(key) ?? new Map<NodeId, Tag | null>()
    this.#byKey.set(key, tags.set(node, highestTag([tags.get(node) ?? null, tag])))
  }

  nodesWith(key: string, matches: (tag: Tag | null) => boolean): NodeId[] {
    return [...(this.#byKey.get(key) ?? [])].flatMap(([node, tag]) => (matches(tag) ? [node] : []))
  }
}
