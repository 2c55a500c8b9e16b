/** The service that the clients of each site got. */
import type { ClientId } from '../model/identity.ts'
import type { Site } from '../model/settings/sites.ts'
import { availabilityOf } from './availability/availability.ts'
import type { NotMeasurable, Service } from './availability/service-log.ts'
import { Histogram, latencyMsOf } from './histogram.ts'
import type { Measures } from './measures.ts'

/** The figures of `Measures`, over the clients of one site. */
export interface SiteMeasures extends Site, Pick<Measures, 'availability' | 'latencyMs'> {}

export class SiteMeter {
  readonly #sites: readonly Site[]
  readonly #latencies = new Map<ClientId, Histogram>()

  /** `sites` must list every client. */
  constructor(sites: readonly Site[]) {
    this.#sites = sites
    for (const { clients } of sites) {
      const histogram = new Histogram()
      for (const client of clients) this.#latencies.set(client, histogram)
    }
  }

  acknowledged(client: ClientId, latencyUs: number): void {
    this.#latencies.get(client)?.add(latencyUs)
  }

  snapshot(service: Service | NotMeasurable): SiteMeasures[] {
    return this.#sites.map((site) => {
      const histogram = this.#latencies.get(site.clients[0] ?? '')
      return {
        ...site,
        availability: typeof service === 'string' ? null : availabilityAt(site, service),
        latencyMs: histogram === undefined ? null : latencyMsOf(histogram),
      }
    })
  }
}

function availabilityAt({ clients }: Site, { waits, unserved, period }: Service): number | null {
  const measured = [...waits.keys()]
  return availabilityOf(
    unserved.filter((_, i) => clients.includes(measured[i]!)),
    period,
  )
}
