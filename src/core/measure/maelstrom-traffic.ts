/** Counts messages and operations as Maelstrom's network statistics do: over the whole run, final reads included. */
import type { Request } from '../model/envelope.ts'
import { isClient } from '../model/identity.ts'
import {
  isService,
  type MaelstromService,
  type MaelstromWorkload,
} from '../model/external/maelstrom-settings.ts'
import { isStaleReadNote, isUnmatchedReplyNote } from '../model/external/process-note.ts'
import type { TraceEvent } from '../trace/event.ts'

export interface MaelstromTraffic {
  /** Invoked operations. */
  readonly operations: number
  /** Messages from or to a client. */
  readonly clientMessages: number
  /** Messages between nodes, or between a node and a service. */
  readonly serverMessages: number
  /** Answers that seq-kv gave from an old state, and when the first one arrived. */
  readonly staleReads: number
  readonly firstStaleReadUs: number | null
  /** The services that nodes have sent to, in the order of first use. */
  readonly services: readonly MaelstromService[]
  /** The operations that did not succeed, most frequent first. Omitted if there are none. */
  readonly failures?: readonly FailureGroup[]
  /** The number of replies that match no request, with the first such reply. Omitted if there are none. */
  readonly unmatched?: {
    readonly count: number
    readonly node: string
    readonly client: string
    readonly body: string
  }
}

/** The operations of one kind whose reasons differ at most in the numbers of their text. */
export interface FailureGroup {
  readonly f: string
  readonly outcome: 'fail' | 'info'
  /** The reason of the first operation; empty for the group of all further reasons. */
  readonly reason: string
  readonly count: number
  readonly nodes: readonly string[]
}

/** Further reasons share one group for each kind and outcome. */
const reasonsMax = 12

export class TrafficCounter {
  readonly #workload: MaelstromWorkload
  readonly #counts: { -readonly [K in keyof MaelstromTraffic]: MaelstromTraffic[K] } = {
    operations: 0,
    clientMessages: 0,
    serverMessages: 0,
    staleReads: 0,
    firstStaleReadUs: null,
    services: [],
  }

  readonly #failures = new Map<string, FailureGroup>()
  /** By client: the kind of its open operation, and the node that it asked. */
  readonly #open = new Map<string, { readonly f: string; readonly node: string }>()

  constructor(workload: MaelstromWorkload) {
    this.#workload = workload
  }

  get traffic(): MaelstromTraffic {
    const failures = [...this.#failures.values()].sort((a, b) => b.count - a.count)
    return { ...this.#counts, ...(failures.length > 0 && { failures }) }
  }

  /** The exchanges `init`, `topology` and `commit_offsets` have no `sent` events, so they are derived from others. */
  observe(event: TraceEvent): void {
    const counts = this.#counts
    if (event.kind === 'sent') {
      if (isClient(event.from))
        this.#open.set(event.from, { f: (event.message as Request).operation.f, node: event.to })
      if (isClient(event.from) || isClient(event.to)) counts.clientMessages++
      else counts.serverMessages++
      if (isService(event.to) && !counts.services.includes(event.to))
        counts.services = [...counts.services, event.to]
    } else if (event.kind === 'invoked') counts.operations++
    else if (event.kind === 'started') counts.clientMessages += this.#workload === 'broadcast' ? 4 : 2
    else if (event.kind === 'completed' && event.outcome !== 'ok')
      this.#onFailure(event.client, event.outcome, event.reason ?? '')
    else if (event.kind === 'completed' && this.#workload === 'kafka' && isCommitted(event.value))
      counts.clientMessages += 2
    else if (event.kind === 'noted' && isStaleReadNote(event.note)) {
      counts.staleReads++
      counts.firstStaleReadUs ??= event.timeUs
    } else if (event.kind === 'noted' && isUnmatchedReplyNote(event.note)) {
      const first = counts.unmatched ?? {
        count: 0,
        node: event.node,
        client: event.note.client,
        body: event.note.body,
      }
      counts.unmatched = { ...first, count: first.count + 1 }
    }
  }

  #onFailure(client: string, outcome: FailureGroup['outcome'], rawReason: string): void {
    const open = this.#open.get(client)
    if (open === undefined) return
    const { node } = open
    const f = requestType(open.f, this.#workload)
    const reasonKey = `${f} ${outcome} ${rawReason.replace(/(?<=: .*)\d+/g, '')}`
    const isListed = this.#failures.has(reasonKey) || this.#failures.size < reasonsMax
    const key = isListed ? reasonKey : `${f} ${outcome}`
    const { reason = isListed ? rawReason : '', count = 0, nodes = [] } = this.#failures.get(key) ?? {}
    this.#failures.set(key, {
      f,
      outcome,
      reason,
      count: count + 1,
      nodes: nodes.includes(node) ? nodes : [...nodes, node],
    })
  }
}

/** The `type` of the request that the program gets for an operation. */
function requestType(f: string, workload: MaelstromWorkload): string {
  if (f === 'add') return workload === 'broadcast' ? 'broadcast' : 'add'
  return { 'read-set': 'read', increment: 'add', assign: 'list_committed_offsets' }[f] ?? f
}

/** Whether the value is the result of a poll that returned messages. */
function isCommitted(value: unknown): boolean {
  const step: unknown = Array.isArray(value) ? value[0] : null
  return Array.isArray(step) && step[0] === 'poll' && Object.keys((step[1] as object | null) ?? {}).length > 0
}
