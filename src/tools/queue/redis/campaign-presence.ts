/** Distinguishes a running campaign from one that was killed and left its jobs in the queue. */
import { isReplyError, type RedisLink } from './redis-link.ts'

const leaseSeconds = 30

const leaseKey = (campaign: string): string => `bull:faultline-campaign:running:${campaign}`

/** Marks this link's campaign as running for the next `leaseSeconds`. */
export async function renewPresence({ client, id }: RedisLink): Promise<void> {
  await client.set(leaseKey(id), '', 'EX', leaseSeconds)
}

/**
 * Whether a campaign is running. Prefers Redis's client list, which is exact.
 * Falls back to the lease if the admin permission is missing.
 */
export async function isCampaignRunning({ client }: RedisLink, campaign: string): Promise<boolean> {
  const clients = await nullIfDenied(client.client('LIST') as Promise<string>)
  if (clients !== null) return clients.includes(` name=${campaign} `)
  return (await client.exists(leaseKey(campaign))) === 1
}

/** Shared and hosted servers deny or remove administrative commands. */
export async function nullIfDenied<T>(reply: Promise<T>): Promise<T | null> {
  try {
    return await reply
  } catch (error) {
    if (isReplyError(error)) return null
    throw error
  }
}
