/** Reconstructs the state of clients and faults from a trace. */
import type { ActiveFaultData } from '../fault/kinds/fault-definition.ts'
import type { Fault } from '../model/fault.ts'
import { clientIds, isOwnClient, type ClientId } from '../model/identity.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { sidesOf } from '../trace/injection.ts'
import type { ClientSnapshot } from '../workload/client-snapshot.ts'
import { ownProcessOf } from '../workload/own-client.ts'

/** The state of a run outside its nodes, as plain data. */
export interface SavedRunState {
  readonly clients: ReadonlyMap<ClientId, ClientSnapshot>
  readonly faults: ReadonlyMap<string, ActiveFaultData>
  /** The number of started faults of each kind. */
  readonly startedCounts: ReadonlyMap<string, number>
  /** The highest message id. */
  readonly messageCount: number
}

/** A fold over the trace: pending client operations and active faults. */
export class RunState {
  readonly #clients: Map<ClientId, ClientSnapshot>
  readonly #faults: Map<string, ActiveFaultData>
  readonly #startedCounts: Map<string, number>
  readonly #planned: readonly Fault[]
  readonly #clientCount: number
  #messageCount: number

  /** `planned` holds all of the run's faults, by start time. */
  constructor(clientCount: number, planned: readonly Fault[], saved: SavedRunState | null = null) {
    const idle = clientIds(clientCount).map(
      (id, process) => [id, { process, asked: 0, pending: null }] as const,
    )
    this.#clients = new Map<ClientId, ClientSnapshot>(saved?.clients ?? idle)
    this.#clientCount = clientCount
    this.#faults = new Map(saved?.faults)
    this.#startedCounts = new Map(saved?.startedCounts)
    this.#planned = planned
    this.#messageCount = saved?.messageCount ?? 0
  }

  /** The current state. It is not a copy: later events modify it. */
  get state(): SavedRunState {
    return {
      clients: this.#clients,
      faults: this.#faults,
      startedCounts: this.#startedCounts,
      messageCount: this.#messageCount,
    }
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'sent') this.#messageCount = Math.max(this.#messageCount, event.id)
    else if (event.kind === 'invoked') {
      const { client, process, op, operation, timeUs } = event
      this.#clients.set(client, { process, asked: op, pending: { operation, sinceUs: timeUs } })
    } else if (event.kind === 'completed') {
      // After an unknown outcome, a client continues under a new process number.
      const increment = isOwnClient(event.client) ? 1 : this.#clientCount
      const process = event.process + (event.outcome === 'info' ? increment : 0)
      this.#clients.set(event.client, { process, asked: event.op, pending: null })
    } else if (event.kind === 'intervened' && event.deed.kind === 'ask') {
      const { client } = event.deed
      if (!this.#clients.has(client))
        this.#clients.set(client, { process: ownProcessOf(client), asked: 0, pending: null })
    } else if (event.kind === 'injected') this.#onInjected(event)
    else if (event.kind === 'healed') this.#faults.delete(event.fault)
  }

  /**
   * Records an active fault. The event holds the fault's effect, and the schedule holds its definition. They are
   * matched by kind, since faults of one kind start in schedule order.
   */
  #onInjected(event: EventOf<'injected'>): void {
    const { fault, faultKind, targets, timeUs } = event
    const index = this.#startedCounts.get(faultKind) ?? 0
    this.#startedCounts.set(faultKind, index + 1)
    const planned = this.#planned.filter(({ kind }) => kind === faultKind)[index]
    const sides = 'text' in event ? sidesOf(event) : event.sides
    if (planned !== undefined) this.#faults.set(fault, { fault: planned, sinceUs: timeUs, targets, sides })
  }
}
