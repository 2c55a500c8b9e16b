/**
 * Detects when a node reaches a key moment: a point in its protocol, such as "a participant has voted", at which a run can
 * pause or a scheduled fault can strike. A node reaches it with a matching disk write or note (a line of its log). The
 * moment counts only once the node's writes are durable, so a crash before that discards it.
 */
import type { NodeId } from '../model/identity.ts'
import { isReachedBy, type KeyMoment } from '../protocol/_parts/key-moment.ts'
import type { TraceEventBody } from '../trace/event.ts'

export interface ReachedMoment {
  readonly node: NodeId
  /** The id of the `KeyMoment`. */
  readonly moment: string
  readonly reachedUs: number
  /**
   * The messages that the node has sent since `reachedUs`. They wait for its writes, and leave at the instant at which those
   * become durable. A crash at this moment must drop them.
   */
  readonly sentMessageIds: readonly number[]
}

/** Must observe every event of the simulation, also those that a recording leaves out. */
export class MomentWatch {
  /** The moments to watch for. */
  #moments: readonly KeyMoment[] = []
  /** The version of each node's last write, while that is not durable. */
  readonly #unsynced = new Map<NodeId, number>()
  #reached: (ReachedMoment & { readonly sentMessageIds: number[] })[] = []

  get moments(): readonly KeyMoment[] {
    return this.#moments
  }

  set moments(moments: readonly KeyMoment[]) {
    this.#moments = moments
    this.#reached = this.#reached.filter(({ moment }) => moments.some(({ id }) => id === moment))
  }

  observe(event: TraceEventBody, timeUs: number): void {
    if (event.kind === 'sent') {
      for (const { node, sentMessageIds } of this.#reached)
        if (node === event.from) sentMessageIds.push(event.id)
    } else if (event.kind === 'synced') {
      if (event.upTo === this.#unsynced.get(event.node)) this.#unsynced.delete(event.node)
    } else if (event.kind === 'crashed') {
      this.#unsynced.delete(event.node)
      this.#reached = this.#reached.filter(({ node }) => node !== event.node)
    } else if (event.kind === 'wrote' || event.kind === 'noted') {
      const { node } = event
      if (event.kind === 'wrote') this.#unsynced.set(node, event.version)
      const outputs = event.kind === 'wrote' ? event.writes : [event.note]
      for (const moment of this.#moments) {
        const isKnown = this.#reached.some((one) => one.node === node && one.moment === moment.id)
        if (!isKnown && outputs.some((output) => isReachedBy(moment, output)))
          this.#reached.push({ node, moment: moment.id, reachedUs: timeUs, sentMessageIds: [] })
      }
    }
  }

  /** Removes and returns the earliest reached moment whose node has no unsynced write. Null if there is none. */
  takeDurable(): ReachedMoment | null {
    const index = this.#reached.findIndex(({ node }) => !this.#unsynced.has(node))
    return index === -1 ? null : this.#reached.splice(index, 1)[0]!
  }
}
