/**
 * The types of a demonstration, which is a script that shows what one of a protocol's rules is for. It is played twice on
 * the same cluster: without the rule it ends in harm, such as a lost write, and with the rule it does not.
 *
 * The script has steps. Each makes some moves (faults, heals and interventions), lets the run go on for a time, and
 * pauses. A decision is a node's explanation of what it does, such as refusing a vote. The decisions in the recording tell
 * how a step has ended.
 */
import type { Experiment } from '../../experiment/experiment.ts'
import type { Reason } from '../../model/display/guide.ts'
import type { NodeId } from '../../model/identity.ts'
import type { ScriptMove } from '../../model/meaning.ts'
import type { Verdict } from '../../model/verdict.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Language } from '../../text/language.ts'
import type { HistoryOperation } from '../../trace/history.ts'

type Translated = Readonly<Record<Language, string>>

export interface DemonstrationStep {
  /** Shown before the moves. It must be true with the rule and without it. */
  readonly say: Translated
  readonly moves: readonly ScriptMove[]
  /** The run time until the next pause. */
  readonly runMs: number
  /** The ways in which the step can end, with the rule or without it. The first whose decisions the run has is shown. */
  readonly outcomes: readonly StepOutcome[]
}

export interface StepOutcome {
  /** The sentence to show. Without it, the first decision is quoted in its node's words. */
  readonly say?: Translated
  /** The run must have them all: the first during the step, and the others by its end. */
  readonly decisions: readonly ExpectedDecision[]
}

export interface ExpectedDecision extends Pick<Reason, 'node' | 'id'> {
  /** Some of the values in the node's words, such as the index of an entry. */
  readonly values?: { readonly [name: string]: string | number }
}

/** A sentence about a step that has run, which the run's recording bears out. */
export type Statement =
  | { readonly kind: 'written'; readonly say: Translated }
  | { readonly kind: 'recorded'; readonly text: CatalogueText }

export interface DemonstrationEntry {
  readonly protocol: string
  /** The id of the rule, or of the injected bug of a protocol without rules. */
  readonly rule: string
  /** When the rule matters, in one sentence. */
  readonly when: Translated
}

export interface Demonstration extends DemonstrationEntry {
  /** Sandboxes without traffic. */
  readonly clusters: { readonly withRule: Experiment; readonly withoutRule: Experiment }
  /** The time of the first pause. */
  readonly startMs: number
  readonly steps: readonly DemonstrationStep[]
  /** The check that fails, or `unserved` if the last request does not succeed. */
  readonly harm: string
  /** The check needs the final reads, so the run is finished after the last step. */
  readonly finishes: boolean
  /** The decision with which a node prevents the harm. Its last one with this id is quoted. */
  readonly reason?: { readonly node: NodeId; readonly id: string }
}

export interface DemonstrationRequest extends Pick<Experiment, 'protocol' | 'name' | 'driver'> {
  readonly rule: string
  readonly hasRule: boolean
}

/** `spoiled`: the run did not go as written, so that it shows nothing about the rule. */
export type DemonstrationOutcome =
  | { readonly kind: 'harmed'; readonly harm: CatalogueText }
  | { readonly kind: 'prevented'; readonly reason: Reason | null }
  | { readonly kind: 'spoiled' }

/** A demonstration in progress. */
export interface DemonstrationView extends DemonstrationEntry {
  readonly hasRule: boolean
  /** The step that waits for the user or is running, from 1. It is 0 while the cluster starts. */
  readonly step: number
  readonly stepCount: number
  readonly say: Translated
  readonly isWaiting: boolean
  /** The outcome of the latest step. It is empty while a step runs. */
  readonly statements: readonly Statement[]
  /** The time of the latest moves. */
  readonly movedUs: number
  readonly outcome: DemonstrationOutcome | null
}

/** The time at which the run pauses after that many steps: `startMs` for 0, and by default the end of the last step. */
export function pauseMsOf({ startMs, steps }: Demonstration, step: number = steps.length): number {
  return steps.slice(0, step).reduce((ms, { runMs }) => ms + runMs, startMs)
}

/** The demonstration's harm in the checker's words; null if the run does not have it. */
export function harmOf(
  { harm }: Pick<Demonstration, 'harm'>,
  verdicts: readonly Verdict[],
  history: readonly HistoryOperation[],
): CatalogueText | null {
  if (harm !== 'unserved')
    return verdicts.find(({ check, answer }) => check === harm && answer === 'illegal')?.sentence ?? null
  const last = history.at(-1)
  if (last === undefined || last.outcome === 'ok') return null
  return textFor('demonstration.unserved', { client: last.client, outcome: last.outcome })
}
