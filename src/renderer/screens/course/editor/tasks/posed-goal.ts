import type { EditedText } from '../../../../../core/lab/editing/edited-lab.ts'
import type { NodeWords } from '../../../../../core/lab/events/event-goal.ts'

/** The members that say how a goal is posed, on a board and in a run. */
export interface PosedGoal {
  readonly kind: string
  readonly label?: EditedText
  readonly letters?: NodeWords
  readonly nodes?: NodeWords
  readonly anyOrder?: boolean
  readonly lastsFor?: number
  readonly countMax?: number
  readonly hidden?: boolean
}

/** The goals with one of them posed differently. That changes none of its other members, so it keeps its type. */
export function withPosed<G extends PosedGoal>(goals: readonly G[], goal: G, posed: PosedGoal): G[] {
  return goals.with(goals.indexOf(goal), posed as G)
}
