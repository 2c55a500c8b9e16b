/** Divides the clients into the groups that the faults treat alike. */
import { scopeOf } from '../../../fault/scope.ts'
import type { ClientId } from '../../../model/identity.ts'
import type { Topology } from '../../../model/settings/sites.ts'
import type { EventOf } from '../../../trace/event.ts'
import type { Span } from '../../../measure/availability/spans.ts'

/** A fault that acts on some clients' links and not on the same links of others. */
interface Division {
  readonly fromUs: number
  untilUs: number
  /** Equal for clients whose links to the same nodes are affected. */
  readonly treatments: ReadonlyMap<ClientId, string>
}

export class ClientGroups {
  readonly #topology: Topology | null
  readonly #isPinned: boolean
  readonly #divisions = new Map<string, Division>()

  /** Without a topology, all clients are one group. Pinned clients depend on their home nodes alone. */
  constructor(topology: Topology | null, isPinned: boolean) {
    this.#topology = topology
    this.#isPinned = isPinned
  }

  injected(event: EventOf<'injected'>): void {
    if (this.#topology === null) return
    const treatments = new Map([...this.#topology.homes.keys()].map((client) => [client, '']))
    for (const link of scopeOf({ ...event, kind: event.faultKind }, this.#topology).links) {
      const [from, to] = link.split('>') as [string, string]
      if (treatments.has(from)) treatments.set(from, `${treatments.get(from)} >${to}`)
      else if (treatments.has(to)) treatments.set(to, `${treatments.get(to)} <${from}`)
    }
    if (new Set(treatments.values()).size > 1)
      this.#divisions.set(event.fault, { fromUs: event.timeUs, untilUs: Infinity, treatments })
  }

  healed({ fault, timeUs }: EventOf<'healed'>): void {
    const division = this.#divisions.get(fault)
    if (division !== undefined) division.untilUs = timeUs
  }

  /** Returns a function that names a client's group during the span. */
  during({ fromUs, untilUs }: Span): (client: ClientId) => string {
    const active = [...this.#divisions.values()].filter(
      (division) => division.fromUs < untilUs && division.untilUs > fromUs,
    )
    const homes = this.#isPinned ? this.#topology?.homes : undefined
    return (client) => [homes?.get(client), ...active.map(({ treatments }) => treatments.get(client))].join()
  }
}
