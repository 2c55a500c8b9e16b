/** The state of an attempt at an incident, as its trace shows it. */
import type { NodeId } from '../../model/identity.ts'
import type { OperatorAction } from '../../model/operator-action.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { IncidentGoal, Replacements, WayOutcome } from './incident.ts'

export interface AttemptState extends Replacements {
  /** One for each of the incident's goals, in order. */
  readonly goals: readonly GoalState[]
  readonly actions: readonly TakenAction[]
  /** `ready` while the other goals hold. Null if the incident has no drill. */
  readonly drill: 'waiting' | 'ready' | 'begun' | null
  /** One for each of the incident's causes, in order. `untilUs` is null if the fault outlasted the attempt. */
  readonly causes: readonly { readonly fromUs: number; readonly untilUs: number | null }[]
  /** The clients' view, such as "No client has had an answer for 13 s". */
  readonly symptom: CatalogueText
  readonly facts: AttemptFacts
  /** Null while the attempt goes on. Nothing changes once it is set. */
  readonly outcome: AttemptOutcome | null
}

export interface GoalState {
  readonly kind: IncidentGoal['kind']
  /** `open`: not known yet, which is no pass. */
  readonly status: 'met' | 'unmet' | 'open'
  readonly sentence: CatalogueText
}

export interface TakenAction {
  readonly action: OperatorAction
  readonly atUs: number
  /** `refused`: it had no effect. */
  readonly status: 'pending' | 'done' | 'refused'
  readonly result: CatalogueText
}

export interface AttemptOutcome {
  /** `void`: the run proves nothing about a repair, for example because it has a move that the lab does not allow. */
  readonly kind: WayOutcome | 'void'
  readonly atUs: number
  readonly sentence: CatalogueText
}

/** A fact is null if the attempt does not have it. */
export interface AttemptFacts {
  /** The number of confirmed writes that a read did not find. */
  readonly lost: number | null
  /** The share of the recent requests that were answered on time. */
  readonly percent: number | null
  /** The median latency of the recent answers. */
  readonly medianMs: number | null
  /** The time from the last action that had an effect, which may be the drill, to the next answer on time. */
  readonly servedAfterMs: number | null
  readonly leader: NodeId | null
}
