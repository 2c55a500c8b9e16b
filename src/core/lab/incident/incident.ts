/** An incident: a cluster that is already in trouble when the student is called to repair it. */
import type { NodeId } from '../../model/identity.ts'
import type { NodeActionKind, OperatorAction } from '../../model/operator-action.ts'
import type { ExperimentStep, LabStep, LocalizedText } from '../lab.ts'

export interface LabIncident {
  /** The symptom, as the heading of the step's text. */
  readonly title: LocalizedText
  /** The experiment is simulated up to this time, and the student takes over from there. */
  readonly calledAtMs: number
  /** Those on a node are offered on every node, so that the menu reveals nothing. */
  readonly actions: readonly (NodeActionKind | 'add-node')[]
  /** The protocol's settings that the student may change, with the values on offer. */
  readonly settings: readonly {
    readonly setting: string
    readonly values: readonly (number | boolean | string)[]
  }[]
  /** The nodes whose machines and files are destroyed. */
  readonly gone: readonly NodeId[]
  /** Whether `replace-empty` starts a node that is gone. No other action does. */
  readonly replaceable?: boolean
  /** The nodes that swap their parts from student to student, in the experiment and in the texts. */
  readonly shuffled: readonly NodeId[]
  readonly goals: readonly IncidentGoal[]
  readonly hints: readonly LocalizedText[]
  /** The hidden faults that are revealed afterwards. `fault` is an index into the experiment's faults. */
  readonly causes: readonly { readonly fault: number; readonly label: LocalizedText }[]
  /** Explains how the causes led to the symptom. */
  readonly why: LocalizedText
  readonly ways: readonly IncidentWay[]
  /** The ids of built-in plays that show the mechanism move by move. */
  readonly plays: readonly string[]
}

export type IncidentGoal = { readonly label: LocalizedText } & (
  | {
      /** At least `percent` of the recent requests were answered within the experiment's `deadlineMs`. */
      readonly kind: 'served'
      readonly percent: number
    }
  /** A read finds every confirmed addition to a set. */
  | { readonly kind: 'kept' }
  /** A checker of the clients' history, such as `bank`, finds no violation after a read of all data. */
  | { readonly kind: 'guarantee'; readonly check: string }
  /** The other goals hold again after the student has crashed the leader. */
  | { readonly kind: 'drill' }
)

/**
 * `repaired`: all goals held. `harmed`: data was lost, or a guarantee violated. `fragile`: the service did not survive
 * the drill. `unrepaired`: the attempt ended before any of these.
 */
export type WayOutcome = 'repaired' | 'harmed' | 'fragile' | 'unrepaired'

/** A right or wrong repair. It is simulated, with the drill at its end if the incident has one. */
export interface IncidentWay {
  readonly title: LocalizedText
  readonly actions: readonly OperatorAction[]
  readonly outcome: WayOutcome
  /** Explains the outcome. It may contain the facts of `AttemptFacts`, such as `{lost}`. */
  readonly text: LocalizedText
  /** The id of a reason, quoted from the first time that the node, or any node, gives it after the first action. */
  readonly quote?: { readonly node?: NodeId; readonly reason: string } | undefined
}

export type IncidentStep = ExperimentStep & { readonly incident: LabIncident }

export interface Replacements {
  /** For each destroyed node that has started on a new machine, the time at which it did. */
  readonly replacedUs?: { readonly [node: NodeId]: number }
}

/** The destroyed nodes that no new machine has replaced by that time. */
export function goneAt({ gone }: LabIncident, { replacedUs }: Replacements, timeUs: number): NodeId[] {
  return gone.filter((node) => replacedUs?.[node] === undefined || timeUs < replacedUs[node])
}

export function isIncidentStep(step: LabStep | null | undefined): step is IncidentStep {
  return step?.kind === 'experiment' && step.incident !== undefined
}
