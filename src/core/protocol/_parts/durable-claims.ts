/** Delays what a node claims until its earlier writes are durable, like a message. A crash that loses them discards it. */
import type { NodeId } from '../../model/identity.ts'
import type { TraceEvent } from '../../trace/event.ts'

export class DurableClaims<Claim> {
  /** For each node with unsynced writes: the latest write's version, and the claims with the version that each awaits. */
  readonly #unsynced = new Map<
    NodeId,
    { version: number; claims: (readonly [needs: number, claim: Claim])[] }
  >()

  /** Returns the claim if it counts at once, or else nothing. */
  add(node: NodeId, claim: Claim): Claim[] {
    const waiting = this.#unsynced.get(node)
    waiting?.claims.push([waiting.version, claim])
    return waiting === undefined ? [claim] : []
  }

  /** Follows `wrote`, `synced` and `crashed`. Returns the claims that count from this event on. */
  observe(event: TraceEvent): Claim[] {
    if (event.kind === 'wrote')
      this.#unsynced.set(event.node, {
        version: event.version,
        claims: this.#unsynced.get(event.node)?.claims ?? [],
      })
    if (event.kind !== 'synced' && event.kind !== 'crashed') return []
    const waiting = this.#unsynced.get(event.node)
    if (waiting === undefined) return []
    // A sync that is in progress at a crash may still complete.
    const upTo = event.kind === 'synced' ? event.upTo : Math.min(...event.lost) - 1
    const durable = waiting.claims.filter(([needs]) => needs <= upTo)
    waiting.claims = waiting.claims.slice(durable.length)
    if (event.kind === 'crashed' || waiting.version <= upTo) this.#unsynced.delete(event.node)
    return durable.map(([, claim]) => claim)
  }
}
