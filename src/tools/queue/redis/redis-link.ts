import { randomUUID } from 'node:crypto'
import { isIP } from 'node:net'
import { Redis } from 'ioredis'
import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { startHeartbeat } from './heartbeat.ts'
import type { RedisAddress } from './redis-address.ts'

const retryMsMax = 1_000
const openMsMax = 10_000
const cleanupMsMax = 2_000
/** How long the server has to close its side of a connection before the socket is destroyed. */
const disconnectMsMax = 200

/** A connection that survives server restarts, as do its duplicates. */
export class RedisLink {
  /** The server's address, without its password. */
  readonly name: string
  /** A unique connection name, which identifies this client in Redis's client list. */
  readonly id = `faultline-${randomUUID()}`
  readonly client: Redis
  readonly #notify: (sentence: CatalogueText) => void
  readonly #outageMsMax: number
  /** Rejects when the server has been unreachable for too long. */
  readonly #lost: Promise<never>
  #fail!: (error: UserError) => void
  #outageTimer: NodeJS.Timeout | null = null
  readonly #duplicates: Pick<Redis, 'disconnect'>[] = []
  #stopHeartbeat: (() => void) | null = null
  #isOpen = false
  #openedAtSeconds = 0

  /**
   * `notify` is called when the server becomes unreachable and when it is back. The default outage limit of a minute is
   * enough for a restart.
   */
  constructor(
    { name, isEncrypted, ...connection }: RedisAddress,
    notify: (sentence: CatalogueText) => void,
    outageMsMax = 60_000,
  ) {
    this.name = name
    this.#notify = notify
    this.#outageMsMax = outageMsMax
    this.#lost = new Promise((_, reject) => (this.#fail = reject))
    // Avoids an unhandled rejection if there is no waiter.
    this.#lost.catch(() => undefined)
    this.client = new Redis({
      ...connection,
      // Node sends no server name (SNI) by default, and RFC 6066 forbids an IP address as one.
      ...(isEncrypted ? { tls: isIP(connection.host) === 0 ? { servername: connection.host } : {} } : {}),
      disconnectTimeout: disconnectMsMax,
      connectionName: this.id,
      lazyConnect: true,
      // Commands issued while the server is down are sent when it is back.
      maxRetriesPerRequest: null,
      retryStrategy: (times) => (this.#isOpen ? Math.min(100 * times, retryMsMax) : null),
    })
    // BullMQ duplicates the client for blocking reads, and cannot close a duplicate whose server does not reply.
    const duplicate = this.client.duplicate.bind(this.client)
    this.client.duplicate = (options) => {
      const duplicated = duplicate(options)
      this.#duplicates.push(duplicated)
      return duplicated
    }
  }

  /** Connects, or throws a `UserError` with a one-line reason. */
  async open(signal?: AbortSignal): Promise<void> {
    let problem: unknown = null
    const recordError = (error: unknown): void => void (problem ??= error)
    // Keep the first error, which has the cause. A missing database is reported only through this event.
    this.client.on('error', recordError)
    const deadline = this.#failAfter(openMsMax)
    const connected = this.client
      .connect()
      .then(async () => (this.#openedAtSeconds = Number((await this.client.time())[0])))
      .catch(recordError)
    await this.guard(connected, signal).catch(recordError)
    clearTimeout(deadline)
    if (problem !== null) {
      this.client.disconnect()
      throw problem instanceof UserError ? problem : this.#toUserError(problem)
    }
    this.#isOpen = true
    this.client.on('close', () => this.#onUnresponsive()).on('ready', () => this.#onReady())
    this.#stopHeartbeat = startHeartbeat(() => this.client.ping(), {
      onReply: () => this.#onReady(),
      onTimeout: () => this.#onUnresponsive(),
    })
  }

  /** The time at which the connection was opened, by the server's clock. */
  get openedAtSeconds(): number {
    return this.#openedAtSeconds
  }

  get isReady(): boolean {
    return this.client.status === 'ready' && this.#outageTimer === null
  }

  /** Awaits `work`. Rejects with a `UserError` if the signal aborts or the server is unreachable for too long. */
  async guard<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    const stopped = new Promise<never>((_, reject) => {
      const stop = (): void => reject(UserError.stopped())
      if (signal?.aborted === true) stop()
      signal?.addEventListener('abort', stop, { once: true })
    })
    try {
      return await Promise.race([work, this.#lost, stopped])
    } catch (error) {
      throw isRedisError(error) ? this.#toUserError(error) : error
    }
  }

  /** Waits briefly for best-effort cleanup. Other workers recover or discard whatever it leaves in the queue. */
  async awaitCleanup(steps: readonly Promise<unknown>[]): Promise<void> {
    let timer: NodeJS.Timeout | undefined
    const timeout = new Promise((resolve) => (timer = setTimeout(resolve, this.isReady ? cleanupMsMax : 0)))
    await Promise.race([Promise.allSettled(steps), timeout])
    clearTimeout(timer)
  }

  close(): void {
    this.#isOpen = false
    this.#stopHeartbeat?.()
    for (const duplicated of this.#duplicates) duplicated.disconnect()
    if (this.#outageTimer !== null) clearTimeout(this.#outageTimer)
    this.client.disconnect()
  }

  #onUnresponsive(): void {
    if (!this.#isOpen || this.#outageTimer !== null) return
    this.#notify(textFor('campaigns.queueUnresponsive', { queue: this.name }))
    this.#outageTimer = this.#failAfter(this.#outageMsMax)
  }

  #failAfter(ms: number): NodeJS.Timeout {
    return setTimeout(
      () =>
        this.#fail(
          new UserError(problemAt(this.name, textFor('campaigns.notResponding', { seconds: ms / 1000 }))),
        ),
      ms,
    )
  }

  #onReady(): void {
    if (!this.#isOpen || this.#outageTimer === null) return
    this.#notify(textFor('campaigns.queueResponsive', { queue: this.name }))
    clearTimeout(this.#outageTimer)
    this.#outageTimer = null
  }

  #toUserError(error: unknown): UserError {
    const { message } = error as Error
    if (message.startsWith('NOAUTH'))
      return new UserError(problemAt(this.name, textFor('campaigns.redisPasswordRequired')))
    if (message.startsWith('WRONGPASS'))
      return new UserError(problemAt(this.name, textFor('campaigns.redisPasswordRejected')))
    return new UserError(problemAt(this.name, textFor('campaigns.redisUnavailable', { reason: message })))
  }
}

/** An error reply from Redis, such as out of memory or a read-only replica. */
export function isReplyError(error: unknown): boolean {
  return error instanceof Error && error.name === 'ReplyError'
}

function isRedisError(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  return isReplyError(error) || 'syscall' in error || error.message === 'Connection is closed.'
}
