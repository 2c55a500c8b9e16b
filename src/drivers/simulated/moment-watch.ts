/** Finds the point at which a simulation has reached a key moment. */
import type { NodeId } from '../../core/model/identity.ts'
import { isReachedBy, type KeyMoment } from '../../core/protocol/_parts/key-moment.ts'
import type { TraceEvent } from '../../core/trace/event.ts'

export interface ReachedMoment {
  readonly node: NodeId
  readonly moment: string
  /** The ids of the messages that the node has sent since. The simulator sends them at the instant of the sync. */
  readonly messages: readonly number[]
}

/** A fold over a full trace. */
export class MomentWatch {
  #moment: KeyMoment | null = null
  /** The version of each node's last write, while that is not durable. */
  readonly #unsynced = new Map<NodeId, number>()
  /** The nodes that have reached the moment, with the messages that they have sent since. */
  readonly #reached = new Map<NodeId, number[]>()

  get moment(): KeyMoment | null {
    return this.#moment
  }

  set moment(moment: KeyMoment | null) {
    this.#moment = moment
    this.#reached.clear()
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'sent') return void this.#reached.get(event.from)?.push(event.id)
    if (event.kind === 'synced' && event.upTo === this.#unsynced.get(event.node))
      this.#unsynced.delete(event.node)
    if (event.kind === 'crashed') for (const map of [this.#unsynced, this.#reached]) map.delete(event.node)
    if (event.kind === 'wrote') this.#unsynced.set(event.node, event.version)
    const moment = this.#moment
    if (
      moment === null ||
      (event.kind !== 'wrote' && event.kind !== 'noted') ||
      this.#reached.has(event.node)
    )
      return
    const outputs = event.kind === 'wrote' ? event.writes : [event.note]
    if (outputs.some((output) => isReachedBy(moment, output))) this.#reached.set(event.node, [])
  }

  /** A node that has reached the moment and whose writes are durable, once; null if there is none. */
  take(): ReachedMoment | null {
    for (const [node, messages] of this.#reached) {
      if (this.#unsynced.has(node)) continue
      this.#reached.delete(node)
      return { node, moment: this.#moment!.id, messages }
    }
    return null
  }
}
