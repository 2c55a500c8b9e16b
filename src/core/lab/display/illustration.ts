/** A text or a question may have a picture, a board, a comparison, two runs or the review of an incident beside it, in place of a run. */
import type { Experiment } from '../../experiment/experiment.ts'
import type { SettingValue } from '../../experiment/setting-value.ts'
import type { LabStep, LocalizedText } from '../lab.ts'
import type { SavedPlay } from '../board/saved-play.ts'

export const illustratedKinds = ['story', 'prediction', 'question', 'free-text', 'explanation'] as const

export interface Illustrated {
  /** Markdown, usually an image with its caption. */
  readonly picture?: LocalizedText
  readonly position?: LabPosition
  readonly comparison?: LabComparison
  /** The ids of two earlier experiment steps, whose runs are drawn aligned at their faults. */
  readonly sideBySide?: readonly string[]
  /** The id of an earlier step with an incident, whose causes and attempts are shown. */
  readonly whatHappened?: string
}

/** A position on the board of a built-in play. The student cannot move in it. */
export interface LabPosition {
  readonly play: string
  /** They follow the play's opening. */
  readonly moves: readonly string[]
  /** The move in which a node takes the decision that the question asks for. It is made once the answer is right. */
  readonly decision?: string
  /** The lines of a typed state, if the play starts from one. `drawn`: each student gets their own, from `seed`. */
  readonly given?: readonly string[] | 'drawn'
  readonly seed?: number
  /** The step asks the play's own question, such as who can be elected, and the nodes decide its options and key. */
  readonly isDerived?: true
}

export type DerivedQuestion = LabStep & {
  readonly kind: 'prediction' | 'question'
  readonly position: LabPosition
}

export function isDerived(step: LabStep): step is DerivedQuestion {
  return illustrationOf(step).position?.isDerived === true
}

export function isDrawn(step: LabStep): step is DerivedQuestion {
  return illustrationOf(step).position?.given === 'drawn'
}

/** The comparison with which the Experiment tab opens. */
export interface LabComparison {
  readonly experiment: Experiment
  /** The path of a setting. */
  readonly vary: string
  readonly values: readonly SettingValue[]
  readonly seeds: number
}

export function illustrationOf(step: LabStep | null): Illustrated {
  if (step === null) return {}
  return 'picture' in step ||
    'position' in step ||
    'comparison' in step ||
    'sideBySide' in step ||
    'whatHappened' in step
    ? step
    : {}
}

/** A play that starts at the position. Its only click makes the decision. */
export function positionPlay(
  { ruleOff: _, ...base }: SavedPlay,
  { moves, decision }: LabPosition,
): SavedPlay {
  const clicks = decision === undefined ? [[]] : [[], [decision]]
  return {
    ...base,
    kind: 'question',
    opening: [...base.opening, ...moves],
    script: clicks.map((made) => ({ moves: made, claims: {}, rules: [] })),
  }
}
