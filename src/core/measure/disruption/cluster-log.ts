/** Collects what the account needs besides the requests: the cluster's states, and the times in which clients are idle. */
import { isIdleAt } from '../../model/external/idle-clients.ts'
import { isOwnClient, type ClientId, type NodeId } from '../../model/identity.ts'
import { isRoleNote } from '../../model/note.ts'
import type { Operation } from '../../model/operation.ts'
import { withNewcomers } from '../../model/settings/sites.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { SpansByClient } from '../account/account.ts'
import type { Request } from '../account/request.ts'
import { union, type Span } from '../availability/spans.ts'
import { ClusterHistory } from './cluster-history.ts'
import { changesState, clusterStates, type ClusterState, type StateSources } from './cluster-states.ts'
import type { Need } from '../../model/results/need.ts'
import type { SystemModel } from './system-model.ts'

/** The number of initial operations that are taken as a sample of the workload. */
export const sampleSize = 100

export class ClusterLog {
  #model: SystemModel
  readonly #events: TraceEvent[] = []
  readonly #sample: Operation[] = []
  readonly #finalReads: Operation[] = []
  /** The times without traffic, and those in which a client's home does not lead, if it is idle then. */
  readonly #trafficOff: Span[] = []
  readonly #unasked = new Map<ClientId, Span[]>()
  readonly #claimants = new Set<NodeId>()

  constructor(model: SystemModel, isTrafficOff: boolean) {
    this.#model = model
    toggle(this.#trafficOff, isTrafficOff, 0)
  }

  observe(event: TraceEvent, isWorkOver: boolean): void {
    const { kind, timeUs } = event
    if (kind === 'invoked') {
      const sample = isWorkOver ? this.#finalReads : this.#sample
      if (sample.length < sampleSize) sample.push(event.operation)
    }
    if (isWorkOver) return
    if (kind === 'intervened') {
      const { deed } = event
      if (deed.kind === 'traffic') toggle(this.#trafficOff, deed.ratePerSecond === 0, timeUs)
      if (deed.kind === 'ask' && isOwnClient(deed.client))
        this.#model = { ...this.#model, ...withNewcomers(this.#model, [deed]) }
    }
    if (changesState(event, this.#model.hasLeader)) this.#events.push(event)
    if (this.#model.idlesClients !== true) return
    if (kind === 'crashed') this.#onClaim(event.node, false, timeUs)
    else if (kind === 'noted' && isRoleNote(event.note)) this.#onClaim(event.node, event.note.leads, timeUs)
  }

  /** If the workload had no request, the history is about the needs of the final reads. */
  history(moves: Omit<StateSources, 'events' | 'topology'>): ClusterHistory {
    const events = this.#events
    const started = (): string[] => [
      ...new Set(events.flatMap((item) => (item.kind === 'started' ? item.node : []))),
    ]
    const model = { ...this.#model, nodes: this.#model.nodes.length > 0 ? this.#model.nodes : started() }
    const states = clusterStates({ ...moves, events, topology: model })
    return new ClusterHistory(states, model, this.#sample.length > 0 ? this.#sample : this.#finalReads)
  }

  idle(clients: readonly ClientId[]): SpansByClient {
    const spansOf = (client: ClientId): Span[] =>
      isOwnClient(client)
        ? [{ fromUs: 0, untilUs: Infinity }]
        : union([...this.#trafficOff, ...(this.#unasked.get(client) ?? [])])
    return new Map(clients.map((client) => [client, spansOf(client)]))
  }

  #onClaim(node: NodeId, leads: boolean, timeUs: number): void {
    if (leads) this.#claimants.add(node)
    else this.#claimants.delete(node)
    for (const [client, home] of this.#model.homes)
      toggle(
        this.#unasked.getOrInsertComputed(client, () => []),
        isIdleAt(home, [...this.#claimants]),
        timeUs,
      )
  }
}

/** Begins or ends the last of the spans. */
function toggle(spans: Span[], isOn: boolean, timeUs: number): void {
  const wasOn = spans.at(-1)?.untilUs === Infinity
  if (isOn && !wasOn) spans.push({ fromUs: timeUs, untilUs: Infinity })
  if (wasOn && !isOn) spans.push({ fromUs: spans.pop()!.fromUs, untilUs: timeUs })
}

/**
 * For each client, the times in which no kind of request that had been sent so far could be served: it lacked a quorum or
 * its leader, or the client reached no node that has a quorum. Unless `isQuorumKnown`, only a missing leader counts.
 */
export function lackingOf(
  history: ClusterHistory,
  requests: readonly Request[],
  clients: readonly ClientId[],
  isQuorumKnown: boolean,
): SpansByClient {
  const spans = new Map(clients.map((client): [ClientId, Span[]] => [client, []]))
  if (history.model.needs === null) return spans
  const sample = requests.slice(0, sampleSize).reverse()
  const firstSentUs = new Map<number, Map<readonly Need[], number>>()
  for (const state of history.states) {
    const kinds = firstSentUs.getOrInsertComputed(
      state.changes.length,
      () => new Map(sample.map(({ operation, fromUs }) => [history.needsOf(operation, state), fromUs])),
    )
    const met = [...kinds].flatMap(([needs, sentUs]) => {
      const quorum = history.quorum(needs, state)
      if (quorum.unmet !== null) return isQuorumKnown ? [] : { sentUs, entries: [] }
      const isLed = history.service(needs, state).unmet === null || isLedByMover(state)
      return isLed ? { sentUs, entries: isQuorumKnown ? quorum.entries : [] } : []
    })
    const links = history.connectivity(state)
    for (const [client, own] of spans) {
      let { untilUs } = state
      for (const { sentUs, entries } of met)
        if (
          sentUs < untilUs &&
          (entries.length === 0 || entries.some((node) => links.areLinked(client, node)))
        )
          untilUs = sentUs
      if (untilUs > state.fromUs) own.push({ fromUs: state.fromUs, untilUs })
    }
  }
  return new Map([...spans].map(([client, own]) => [client, union(own)]))
}

/** The needs describe one membership. Under another, the leader may be a node that is leaving. */
function isLedByMover({ changes, roles, stopped }: ClusterState): boolean {
  return changes.some(
    ({ kind, node }) => kind === 'remove' && roles.get(node)?.leads === true && !stopped.has(node),
  )
}
