import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'

/** The address of a Redis server, with its credentials. */
export interface RedisAddress {
  /** The address for display, without its password. */
  readonly name: string
  readonly host: string
  readonly port: number
  readonly db: number
  readonly username?: string
  readonly password?: string
  readonly isEncrypted: boolean
}

/** Reads `redis://user:password@host:port/database`. An invalid address is not echoed, because it may hold a password. */
export function parseRedisAddress(text: string, defaultPassword = ''): RedisAddress {
  const address = URL.canParse(text) ? addressOf(new URL(text)) : null
  if (address !== null) return defaultPassword === '' ? address : { password: defaultPassword, ...address }
  throw new UserError(problemAt('--queue', textFor('campaigns.invalidRedisAddress')))
}

function addressOf(url: URL): RedisAddress | null {
  const { protocol, hostname, pathname } = url
  const isRedis = ['redis:', 'rediss:'].includes(protocol) && hostname !== '' && /^\/?\d*$/.test(pathname)
  const [username, password] = [tryDecode(url.username), tryDecode(url.password)]
  if (!isRedis || username === null || password === null) return null
  const port = Number(url.port || 6379)
  const db = Number(pathname.slice(1))
  return {
    name: `${protocol}//${hostname}:${port}/${db}`,
    host: hostname.replace(/^\[|\]$/g, ''),
    port,
    db,
    ...(username === '' ? {} : { username }),
    ...(password === '' ? {} : { password }),
    isEncrypted: protocol === 'rediss:',
  }
}

/** Returns null if the text has an invalid percent escape. */
function tryDecode(text: string): string | null {
  try {
    return decodeURIComponent(text)
  } catch {
    return null
  }
}
