/** The kinds of events in the simulator's queue. */
import type { Fault } from '../model/fault.ts'
import type { Intervention } from '../model/intervention.ts'
import type { Address, ClientId, NodeId } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import type { RestartPlan } from '../recovery/supervision.ts'
import type { TraceEventBody } from '../trace/event.ts'
import type { AdminCommand } from '../model/input.ts'
import type { IdentifiedIntervention } from '../trace/move-row.ts'
import type { Script } from '../driver/script.ts'
import type { ReachedMoment } from './moment-watch.ts'

/** A message in flight. `id` is its number in the trace; `as` is the node that a Byzantine sender impersonated. */
export interface InFlightMessage {
  readonly id: number
  readonly from: Address
  readonly to: Address
  readonly message: Message
  readonly as: NodeId | null
  /** The delivery event repeats the content, because the message was duplicated or modified. */
  readonly repeatsContent: boolean
}

/** A scheduled event as plain data, so that it can be displayed, held, dropped, edited and stored. */
export type ScheduledEvent =
  | { readonly kind: 'start'; readonly node: NodeId }
  | { readonly kind: 'begin'; readonly client: ClientId }
  | { readonly kind: 'arrive'; readonly inFlight: InFlightMessage }
  /** A client in another site learns that the receiver of this request was down. */
  | { readonly kind: 'refuse'; readonly inFlight: InFlightMessage }
  /** A slow node has processed its oldest message, unless a crash or a change of speed has outdated the token. */
  | { readonly kind: 'process'; readonly node: NodeId; readonly token: number }
  /** Resetting a timer changes its token, which makes this event a no-op. */
  | { readonly kind: 'fire'; readonly node: NodeId; readonly timer: string; readonly token: number }
  | { readonly kind: 'wake'; readonly client: ClientId; readonly token: number }
  /** The next request of a schedule that the clients share. */
  | { readonly kind: 'request' }
  | { readonly kind: 'sync'; readonly node: NodeId; readonly incarnation: number }
  | { readonly kind: 'scrub'; readonly node: NodeId }
  | { readonly kind: 'inject'; readonly fault: Fault }
  | { readonly kind: 'heal'; readonly fault: string }
  | { readonly kind: 'turn'; readonly fault: string }
  | { readonly kind: 'restart'; readonly plan: RestartPlan }
  | { readonly kind: 'act'; readonly intervention: Intervention }
  /** A script's turn: at its time, or because a node has `reached` its moment. */
  | {
      readonly kind: 'script'
      readonly script: Script
      readonly reached: ReachedMoment | null
      readonly begins?: true
    }
  /** A move, or a fault's command, that was on its way in the run that this one continues. */
  | { readonly kind: 'resend'; readonly move: IdentifiedIntervention }
  | { readonly kind: 'command'; readonly node: NodeId; readonly command: AdminCommand }
  | { readonly kind: 'endScript' }
  /** The end of the workload phase. */
  | { readonly kind: 'finish' }
  /** The liveness monitor decides whether the clients must go on. */
  | { readonly kind: 'poll' }
  /** Checks whether the clients have finished their final reads. */
  | { readonly kind: 'rest' }
  | { readonly kind: 'end' }

/**
 * An event before the simulation sets its `seq` and `timeUs`. Frequent kinds are created with placeholders for both, as their
 * last members, which saves the engine a second allocation for each event.
 */
export type UnsequencedEvent = TraceEventBody & { readonly seq?: 0; readonly timeUs?: 0 }

/** The trace event for a message's delivery. */
export function deliveryOf({ id, from, to, message, as, repeatsContent }: InFlightMessage): UnsequencedEvent {
  if (!repeatsContent) return { kind: 'delivered', id, from, to, seq: 0, timeUs: 0 }
  return { kind: 'delivered', id, from, to, message, ...(as === null ? {} : { as }) }
}
