/** Finds out which client's request a node's step was about, so that its reason is quoted only for that request. */
import type { HandledRequest, RankedReason } from '../../model/display/node-activity.ts'
import type { Effect } from '../../model/effect.ts'
import type { ClientId } from '../../model/identity.ts'
import type { Input } from '../../model/input.ts'
import { isRoleNote } from '../../model/note.ts'

export interface WatchedStep {
  readonly input: Input
  readonly effects: readonly Effect[]
  readonly subject: string | null
  readonly reason: RankedReason | null
}

/** Every frame carries them. */
const reportedMax = 4

/**
 * A step is about a request if it receives or answers it, or has the same subject. Where messages name no subject, an
 * ordinary step is about the node's only open request, and about none if there are several.
 */
export class HandledRequests {
  /** Each client's latest request, the most recently handled last. */
  readonly #byClient: Map<ClientId, HandledRequest>

  constructor(earlier: readonly HandledRequest[] = []) {
    this.#byClient = new Map(earlier.map((request) => [request.client, request]))
  }

  get all(): HandledRequest[] {
    return [...this.#byClient.values()]
  }

  get latest(): HandledRequest[] {
    return this.all.slice(-reportedMax)
  }

  observe(step: WatchedStep): void {
    const { input, effects, subject, reason } = step
    if (input.kind === 'requested')
      this.#set({ client: input.client, seq: input.seq, subject, state: 'open', reason })
    else if (reason !== null && reason.rank !== 'routine') this.#attribute(step, reason)
    const replies = effects.filter((effect) => effect.kind === 'reply')
    for (const { client, seq } of replies) {
      const known = this.#byClient.get(client)
      const open = known?.seq === seq ? known : undefined
      // An answer that only waited for the disk was decided in the step before.
      const decisive = reason ?? (input.kind === 'persisted' ? (open?.reason ?? null) : null)
      this.#set({ client, seq, subject: open?.subject ?? subject, state: 'answered', reason: decisive })
    }
  }

  #attribute({ effects, subject }: WatchedStep, reason: RankedReason): void {
    const open = [...this.#byClient.values()].filter((one) => one.state === 'open' && one.subject === subject)
    if (subject !== null) for (const request of open) this.#set({ ...request, reason })
    else if (effects.some((effect) => effect.kind === 'note' && isRoleNote(effect.note)))
      for (const request of open) this.#set({ ...request, state: 'left', reason })
    else if (open.length === 1 && reason.rank === 'ordinary') this.#set({ ...open[0]!, reason })
  }

  #set(request: HandledRequest): void {
    this.#byClient.delete(request.client)
    this.#byClient.set(request.client, request)
  }
}
