import type { Json } from '../base/json.ts'
import type { Address, ClientId, NodeId } from './identity.ts'
import type { AdminCommand } from './input.ts'
import type { Operation } from './operation.ts'

/** What becomes of a message. Milliseconds count from its arrival, or from now if it is held. */
export type Handling =
  /** It waits until somebody lets it go, or the working time is over. */
  | { readonly kind: 'hold' }
  /** It arrives now. */
  | { readonly kind: 'deliver' }
  | { readonly kind: 'drop' }
  | { readonly kind: 'delay'; readonly byMs: number }
  /** It arrives once more, so much later. */
  | { readonly kind: 'double'; readonly afterMs: number }
  /** These members of it are others; the rest stays. */
  | { readonly kind: 'edit'; readonly members: { readonly [name: string]: Json } }

/** Messages, to come or on their way: all that is given must fit. */
export interface MessagePattern {
  readonly type?: string
  readonly from?: Address
  readonly to?: Address
  /** Members that it must have, with these values. */
  readonly members?: { readonly [name: string]: Json }
  /** How many of them pass untouched first; absent: none. */
  readonly skip?: number
  /** How many are meant after that; absent: one; null: all. */
  readonly count?: number | null
}

/** What somebody does to a run, other than breaking it with a fault. */
export type InterventionAction =
  | { readonly kind: 'administer'; readonly node: NodeId; readonly command: AdminCommand }
  /** All nodes go on with these settings, and with this planted mistake (null: none). What is absent stays. */
  | {
      readonly kind: 'configure'
      readonly config?: { readonly [name: string]: number | boolean | string }
      readonly mutant?: string | null
    }
  /** The client asks this as soon as it waits for no answer, before anything of its own. */
  | { readonly kind: 'ask'; readonly client: ClientId; readonly operation: Operation }
  /** A timer that the node has set goes off now. */
  | { readonly kind: 'fire'; readonly node: NodeId; readonly timer: string }
  /** Messages on their way: one by its number in the trace, or those that fit, in the order in which they were sent. */
  | { readonly kind: 'handle'; readonly message: number | MessagePattern; readonly how: Handling }
  /** Messages that will be sent from now on. */
  | { readonly kind: 'intercept'; readonly next: MessagePattern; readonly how: Handling }

/** Why a timer cannot go off, as a sentence without its point, or null. `set`: those that the node has set. */
export function timerProblem(
  { node, timer }: { readonly node: NodeId; readonly timer: string },
  set: readonly string[],
): string | null {
  return set.includes(timer)
    ? null
    : `${node} has no pending timer "${timer}"; pending timers: ${set.join(', ') || 'none'}`
}

/** A deed with its time, in milliseconds since the run's start: a schedule of them makes the run repeatable. */
export type Intervention = InterventionAction & { readonly atMs: number }

/** The planted mistake of a run: the one that it began with, or the first that somebody switched on later; `secret` if it is one. */
export function mistakeIn(run: {
  readonly mutant: string | null
  readonly deeds?: readonly Intervention[]
  readonly secret?: string
}): string | null {
  if (run.mutant !== null) return run.secret === undefined ? run.mutant : 'secret'
  const later = (run.deeds ?? []).flatMap((intervention) =>
    intervention.kind === 'configure' ? [intervention.mutant ?? null] : [],
  )
  return later.find((mutant) => mutant !== null) ?? null
}
