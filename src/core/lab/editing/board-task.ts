/** A task that is made from a board. It is a puzzle, whose opening and solution together are the author's moves. */
import type { BoardTool, Budget, BudgetedMove } from '../board/board.ts'
import { budgetedMoves } from '../board/board.ts'
import type { GoalCondition } from '../board/puzzle.ts'
import { withMembers, type EditedStep, type EditedText } from './edited-lab.ts'
import { isEventGoal } from '../events/event-goal.ts'
import { eventKey, withToggledEvent, type OfferedEvent } from './event-choice.ts'

export type EditedGoal = GoalCondition extends infer C
  ? C extends GoalCondition
    ? Omit<C, 'label'> & { readonly label: EditedText }
    : never
  : never

export interface BoardStep extends EditedStep {
  readonly opening?: readonly string[]
  readonly solution?: readonly string[]
  /** The author's moves after her win, which another goal may need. */
  readonly laterMoves?: readonly string[]
  readonly budget?: Budget
  readonly tools?: readonly BoardTool[]
  readonly goal: readonly EditedGoal[]
  readonly hints?: readonly EditedText[]
  readonly why?: EditedText
  readonly spareMoves?: number
}

/** A condition that the author's moves make true. */
export interface ReachedGoal {
  readonly condition: GoalCondition
  /** It is an event in which a node becomes the leader. */
  readonly isTakeover: boolean
  /** The numbers of her moves after which it holds. */
  readonly counts: readonly number[]
}

export const budgetMax = 20

/** Offered besides the solution's own, so that the offer is no hint. */
export const usualBudget: Budget = { fire: 1, crash: 1, restart: 1 }

export function usedCount(moves: readonly string[], kind: BudgetedMove): number {
  return moves.filter((move) => move.split(' ')[0] === kind).length
}

/** To restart a running node crashes it, so a task without crashes keeps only the restarts that its solution needs. */
export function budgetWith(
  { budget = {}, solution = [] }: Pick<BoardStep, 'budget' | 'solution'>,
  kind: BudgetedMove,
  count: number,
): Budget {
  const restarts = kind === 'crash' && count === 0 && { restart: usedCount(solution, 'restart') || undefined }
  return withMembers(budget, { [kind]: count || undefined, ...restarts })
}

/** The first `count` moves are made before the student begins. The budget grows if the solution needs that. */
export function withOpening<S extends Pick<BoardStep, 'opening' | 'solution' | 'budget'>>(
  step: S,
  count: number,
): S {
  const { opening = [], solution = [], budget = {} } = step
  const moves = [...opening, ...solution]
  const own = moves.slice(count)
  const counts = budgetedMoves
    .map((kind) => [kind, Math.min(budgetMax, Math.max(budget[kind] ?? 0, usedCount(own, kind)))] as const)
    .filter(([, limit]) => limit > 0)
  return { ...step, opening: moves.slice(0, count), solution: own, budget: Object.fromEntries(counts) }
}

/** A student's play ends as soon as it wins, so the solution ends where all these goals first hold. */
export function endingAtWin<S extends Pick<BoardStep, 'opening' | 'solution' | 'laterMoves' | 'budget'>>(
  step: S,
  goals: readonly Pick<ReachedGoal, 'counts'>[],
): S {
  const moves = [...(step.solution ?? []), ...(step.laterMoves ?? [])]
  const count =
    goals[0]?.counts.find((one) => goals.every(({ counts }) => counts.includes(one))) ?? moves.length
  const laterMoves = count < moves.length ? moves.slice(count) : undefined
  return withOpening(
    withMembers<S>(step, { solution: moves.slice(0, count), laterMoves } as unknown as S),
    step.opening?.length ?? 0,
  )
}

/** Equal for two conditions that differ only in their labels, their counts, and how they are posed. */
export function conditionKey(condition: EditedGoal | GoalCondition): string {
  if (condition.kind === 'event') return eventKey(condition)
  const { label: _label, min: _min, hidden: _hidden, ...subject } = { min: 0, ...condition }
  return JSON.stringify(Object.entries(subject).sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Adds the goal, or removes it if it is one of these. */
export function withToggledGoal<G extends { readonly kind: string }>(
  goals: readonly G[],
  toggled: G,
  events: readonly OfferedEvent[],
): G[] {
  if (isEventGoal(toggled)) return withToggledEvent(goals, toggled, events)
  return goals.includes(toggled) ? goals.filter((other) => other !== toggled) : [...goals, toggled]
}
