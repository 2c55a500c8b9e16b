/** A goal that asks for an event, on a board or in a run. */
import type { Json } from '../../base/json.ts'
import type { Outcome } from '../../model/operation.ts'

/** A node's name, or a role such as `leader` that the node has at that time. */
export type Party = string

/** An omitted member matches anything. */
export type EventPattern =
  /** `operation` has some of the request's members, and `node` is the one that has answered, or else the first that was asked. */
  | {
      readonly kind: 'request'
      readonly operation: { readonly [member: string]: Json }
      readonly outcome: Outcome
      readonly value?: Json
      readonly node?: Party
    }
  /** A node reaches one of its protocol's key moments. */
  | { readonly kind: 'moment'; readonly moment: string; readonly node?: Party }
  /** `node` is as it was before the change. */
  | { readonly kind: 'role'; readonly role: string; readonly node?: Party }
  | { readonly kind: 'decision'; readonly decision: 'commit' | 'abort'; readonly node?: Party }
  /** A node removes entries from its log, because the leader has others. */
  | { readonly kind: 'overwrite'; readonly node?: Party }
  /** An election begins, and none of the several candidates of an earlier term can win that one. */
  | { readonly kind: 'split' }
  /** Only on a board. `fields` has some of the message's. A refusal has the `rule` of the protocol that it follows from. */
  | {
      readonly kind: 'sent'
      readonly type: string
      readonly fields?: { readonly [name: string]: Json }
      readonly rule?: string
      readonly from?: Party
      readonly to?: Party
    }
  /** It counts at any time from the message's sending to its drop, since no node can tell the difference. */
  | { readonly kind: 'lost'; readonly type: string; readonly from?: Party; readonly to?: Party }
  /** `after` is the latest key moment that any node has reached. */
  | { readonly kind: 'fault'; readonly fault: string; readonly node?: Party; readonly after?: string }
  /** `node` is as it was when the fault hit it. */
  | { readonly kind: 'heal'; readonly fault: string; readonly node?: Party }

export const nodeMembers = ['node', 'from', 'to'] as const

export type NodeMember = (typeof nodeMembers)[number]

/** A letter or a name for some of an event's nodes. */
export type NodeWords = { readonly [member in NodeMember]?: string }

/** A task's events must happen in the order of its goals. */
export interface EventGoal {
  readonly kind: 'event'
  readonly event: EventPattern
  /** Within a task, equal letters stand for the same node, and different ones for different nodes. */
  readonly letters?: NodeWords
  /** The nodes at which it must happen, besides their roles. */
  readonly nodes?: NodeWords
  /** It may also come before the event above it, and before those that may come before that. */
  readonly anyOrder?: boolean
  /** A fault must still last at the events of so many of the following goals. With 0, the author has chosen none. */
  readonly lastsFor?: number
  /** It may happen at most so often, at any nodes, from the start to the next goal's event, or else to the end. */
  readonly countMax?: number
  /** Which of several like events in the editor's list it was ticked as, from 2. It changes no grade. */
  readonly occurrence?: number
}

export function isEventGoal<G extends { readonly kind: string }>(goal: G): goal is G & EventGoal {
  return goal.kind === 'event'
}

export function partyOf(event: EventPattern, member: NodeMember): Party | undefined {
  return Reflect.get(event, member) as Party | undefined
}

/** Whether the goal's event must follow that of an earlier goal. */
export function followsAnother(goal: { readonly kind: string }, goals: readonly { kind: string }[]): boolean {
  return isEventGoal(goal) && goal.anyOrder !== true && goals.find(isEventGoal) !== goal
}
