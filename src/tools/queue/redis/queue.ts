import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { SeedPool } from '../../../host/campaigns/campaign.ts'
import { queuePool } from './queue-pool.ts'
import { serveQueue, type WorkOptions } from './queue-worker.ts'
import { parseRedisAddress } from './redis-address.ts'
import { RedisLink } from './redis-link.ts'

/** The Redis queue that connects campaigns with workers on any machine. */
export interface CampaignQueue {
  /** The server's address, without the password. */
  readonly name: string
  /** Executes a campaign on the queue's workers. */
  readonly pool: SeedPool
  /** Runs queued jobs until the signal aborts. */
  work(options: WorkOptions): Promise<void>
  close(): void
}

/** The callback receives status messages for the user. */
export async function openQueue(
  address: string,
  notify: (sentence: CatalogueText) => void,
  signal?: AbortSignal,
): Promise<CampaignQueue> {
  const link = new RedisLink(parseRedisAddress(address, process.env.FAULTLINE_REDIS_PASSWORD), notify)
  await link.open(signal)
  return {
    name: link.name,
    pool: queuePool(link, notify),
    work: (options) => serveQueue(link, options),
    close: () => link.close(),
  }
}
