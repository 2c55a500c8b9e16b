/**
 * A run as a script: the inputs of its nodes in order, without their times. Every message is held, and only those that
 * the script names are delivered, so removing one action does not change the random delays of the rest (as in DEMi: Scott
 * et al. 2016).
 */
import type { CodeFault, Manifest } from '../code/manifest.ts'
import type { Operation } from '../model/operation.ts'

/** `id` is unique within a script. `node` is an index into the list of nodes. */
export type Action = {
  readonly id: number
  readonly node: number
  /**
   * Whether the pause after a successful operation ends here. By default it does at a request, but the timers that become
   * due in the pause precede that request, and may complete another operation.
   */
  readonly followsPause?: boolean
} & (
  | { readonly kind: 'deliver'; readonly message: MessageName }
  /** Unless `isEarly`, time passes until the timer is due. */
  | { readonly kind: 'fire'; readonly timer: string; readonly isEarly: boolean }
  /** A second request with the same `operationId` is a retry. */
  | { readonly kind: 'request'; readonly operation: Operation; readonly operationId: number }
  /** A crash and an immediate restart. With `losesWrite`, it precedes the sync of the node's step just before. */
  | { readonly kind: 'restart'; readonly losesWrite: boolean }
  | { readonly kind: 'wait'; readonly us: number }
)

/** Names a message by the action that sent it, since its id and its fields change when other actions are removed. */
export interface MessageName {
  /** The id of that action; 0 for the start of the run. */
  readonly cause: number
  readonly from: number
  readonly to: number
  readonly type: string
  /** The number of messages that the action had sent before with the same sender, receiver and type. */
  readonly nth: number
}

/** The faults that a script may use, and its ending. */
export interface ScriptRules {
  /**
   * How a timer fires before it is due. `leap`: the node's clock leaps to it, so that the node's earlier timers fire
   * first and no handler can tell. `force`: it just fires, as with the intervention `fire`.
   */
  readonly earlyTimers: 'leap' | 'force'
  readonly duplicates: boolean
  /** Whether a message may arrive while an earlier one on its link is held. On a FIFO link, that one is then lost. */
  readonly overtakes: boolean
  /**
   * For replicas that must converge, and broadcasts that must arrive: a quiet period and the final operations follow,
   * after the held messages are lost or delivered.
   */
  readonly ending: 'lose' | 'deliver' | null
  /** The requirement once the faults have ended: every kind of request is served, or the final invariants hold. */
  readonly calm?: 'service' | 'invariants'
}

/** The faults that every script uses and that a user's protocol does not declare. */
export function missingFaults({ faults, links }: Manifest): CodeFault[] {
  const needed: readonly CodeFault[] = links === 'fifo' ? ['delay'] : ['delay', 'reorder']
  return needed.filter((fault) => !faults.includes(fault))
}

/** The fate of the messages that are still held when a script ends. */
export function heldMessagesEnding({ faults }: Manifest): 'lose' | 'deliver' {
  return faults.includes('loss') ? 'lose' : 'deliver'
}

/** The rules that use only the faults that a user's protocol declares, provided that none is missing. */
export function declaredRules(
  manifest: Manifest,
  hasEnding = manifest.consistency === 'eventual',
): ScriptRules {
  const { faults, links } = manifest
  return {
    earlyTimers: 'leap',
    duplicates: faults.includes('duplicate') && links !== 'fifo',
    overtakes: links !== 'fifo' || faults.includes('loss') || faults.includes('partition'),
    ending: hasEnding ? heldMessagesEnding(manifest) : null,
  }
}
