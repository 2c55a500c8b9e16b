/**
 * The workload `lock`, which runs in the adapter's process. Under the system's lock, a client reads a set that Faultline
 * keeps, and writes it back with one more element. Now and then a holder stalls in between, as in a long garbage
 * collection. If the lock gives fencing tokens, the set refuses any token below the highest that it has seen
 * (Kleppmann, How to do distributed locking, 2016).
 */
import { setTimeout as delay } from 'node:timers/promises'
import * as v from 'valibot'
import type { System, SystemNode } from 'faultline'
import type { ClientId } from '../../../../core/model/identity.ts'
import type { Operation, Reply } from '../../../../core/model/operation.ts'
import { decided } from '../../../../core/model/clients/rejection.ts'
import type { SystemNote } from '../../../../core/model/external/system-note.ts'
import { errorText, returned, type Shape } from './adapter-module.ts'

export type LockNote = Extract<SystemNote, { kind: 'lockContended' | 'lockShared' }>

export interface LockCall {
  readonly user: ClientId
  readonly client: unknown
  readonly node: SystemNode
  /** Whether Faultline has closed the connection, which may have released the lock. */
  isCancelled(): boolean
}

/** The update has happened, so the adapter's `hadNoEffect` does not apply. */
export class ReleaseError extends Error {}

/** One version of a set: an element, and the version that its writer had read. */
interface Version {
  readonly element: number
  readonly writer: ClientId
  readonly before: Version | null
}

interface Resource {
  version: Version | null
  tokenMax: number
}

/** A fencing token, true for a lock without tokens, and false or null if another client holds it. */
const grant: Shape<number | boolean | null> = [
  v.nullable(v.union([v.boolean(), v.pipe(v.number(), v.safeInteger())])),
  'number | boolean | null',
]
/** The time between a holder's read and its write, so that a lock that excludes nobody also shows. */
const holdMs = 5
const holdersPerStall = 20

export class LockWorkload {
  readonly #lock: NonNullable<System['lock']>
  readonly #stallMs: number
  readonly #onNote: (note: LockNote) => void
  readonly #resources = new Map<string, Resource>()
  readonly #noted = new Set<LockNote['kind']>()
  /** Only one holder stalls at a time, so that other clients remain to contend with it. */
  #stalledKey: string | null = null
  #holdersSinceStall = 0
  #ownerCount = 0

  /** `onNote` gets the first note of each kind. */
  constructor(lock: NonNullable<System['lock']>, stallMs: number, onNote: (note: LockNote) => void) {
    this.#lock = lock
    this.#stallMs = stallMs
    this.#onNote = onNote
  }

  async perform(operation: Operation, call: LockCall): Promise<Reply> {
    if (operation.f !== 'add' && operation.f !== 'read-set')
      throw new Error(`The workload lock has no operation ${operation.f}.`)
    const { client, node, user } = call
    const resource = this.#resources.getOrInsertComputed(operation.key, () => ({
      version: null,
      tokenMax: -Infinity,
    }))
    const owner = `${user}-${++this.#ownerCount}`
    // A read takes a lock of its own. It then needs a node that serves, but not a holder that has released.
    const key = operation.f === 'add' ? operation.key : `read-${this.#ownerCount}`
    if (key === this.#stalledKey) this.#note({ kind: 'lockContended' })
    const token = returned('lock.acquire', await this.#lock.acquire(client, key, owner, node), grant)
    if (token === null || token === false) return decided('locked')
    const reply: Reply =
      operation.f === 'add'
        ? await this.#add(resource, operation, token, call)
        : { kind: 'done', value: elementsOf(resource) }
    try {
      await this.#lock.release(client, key, owner, node)
    } catch (error) {
      throw error instanceof ReferenceError ? error : new ReleaseError(`lock.release: ${errorText(error)}`)
    }
    return reply
  }

  async #add(
    resource: Resource,
    { key, element }: Extract<Operation, { f: 'add' }>,
    token: number | true,
    call: LockCall,
  ): Promise<Reply> {
    const staleToken: Reply = { kind: 'rejected', reason: 'declined: stale fencing token' }
    if (!admits(resource, token)) return staleToken
    const before = resource.version
    await this.#hold(key)
    if (call.isCancelled()) return { kind: 'rejected', reason: 'cancelled' }
    if (!admits(resource, token)) return staleToken
    if (resource.version !== before)
      this.#note({ kind: 'lockShared', key, holder: call.user, other: resource.version!.writer })
    resource.version = { element, writer: call.user, before }
    return { kind: 'done', value: null }
  }

  async #hold(key: string): Promise<void> {
    if (this.#stalledKey !== null || ++this.#holdersSinceStall < holdersPerStall) return delay(holdMs)
    this.#stalledKey = key
    await delay(this.#stallMs)
    this.#stalledKey = null
    this.#holdersSinceStall = 0
  }

  #note(note: LockNote): void {
    if (!this.#noted.has(note.kind)) this.#onNote(note)
    this.#noted.add(note.kind)
  }
}

/** A read raises the fence too. Otherwise an earlier holder could still write after it. */
function admits(resource: Resource, token: number | true): boolean {
  if (token === true) return true
  resource.tokenMax = Math.max(resource.tokenMax, token)
  return token === resource.tokenMax
}

function elementsOf(resource: Resource): number[] {
  const elements: number[] = []
  for (let { version } = resource; version !== null; version = version.before) elements.push(version.element)
  return elements.sort((a, b) => a - b)
}
