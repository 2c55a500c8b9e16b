/** The service that the clients of each site got. */
import type { ServiceAccount } from './account/account.ts'
import { availabilityOf } from './account/curve.ts'
import type { ClientId } from '../model/identity.ts'
import type { Site } from '../model/settings/sites.ts'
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

  snapshot(account: ServiceAccount | null): SiteMeasures[] {
    return this.#sites.map((site) => {
      const histogram = this.#latencies.get(site.clients[0] ?? '')
      return {
        ...site,
        availability: account && availabilityOf(account, site.clients),
        latencyMs: histogram === undefined ? null : latencyMsOf(histogram),
      }
    })
  }
}
