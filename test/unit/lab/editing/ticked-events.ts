/** Tasks whose goals are ticked as in the editor, and plays of them. */
import { expect } from 'vitest'
import { deliverOldest } from '../../../../src/core/board/deliver-all.ts'
import { isWon } from '../../../../src/core/board/goal.ts'
import { Play } from '../../../../src/core/board/play.ts'
import type { PuzzleStep } from '../../../../src/core/lab/board/puzzle.ts'
import { startOfPlay } from '../../../../src/core/lab/board/saved-play.ts'
import {
  conditionKey,
  endingAtWin,
  withToggledGoal,
  type BoardStep,
  type EditedGoal,
} from '../../../../src/core/lab/editing/board-task.ts'
import { withToggledEvent } from '../../../../src/core/lab/editing/event-choice.ts'
import { stepFromRun, type RunStep } from '../../../../src/core/lab/editing/run-task.ts'
import type { EventGoal, EventPattern } from '../../../../src/core/lab/events/event-goal.ts'
import type { LabCheck } from '../../../../src/core/lab/lab.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { parseEditedLab } from '../../../../src/host/labs/editor/lab-problems.ts'
import { stepFrom } from '../../../../src/host/labs/editor/new-steps.ts'
import { findPlay } from '../../../../src/host/plays/saved-plays.ts'
import { text } from '../small-lab.ts'
import { labWith, trialOf } from './edited-labs.ts'

export const fromBoard = (id: string, moves: readonly string[]) =>
  stepFrom({ kind: 'board', play: findPlay(id), state: { ...startOfPlay, moves } }, ['en']) as BoardStep

/** The task with these events as its only goals. Each is ticked in turn, as in the editor. */
export async function ticking(
  made: BoardStep,
  ...wanted: readonly (EventPattern & { nth?: number })[]
): Promise<BoardStep> {
  const { goals, events } = (await trialOf(made)).board!
  let goal: EditedGoal[] = []
  for (const { nth = 0, ...event } of wanted) {
    const like = events.filter(
      (one) =>
        conditionKey({ ...one.goal, occurrence: 1 }) === conditionKey({ kind: 'event', event, label: {} }),
    )
    expect(like.length, JSON.stringify(events.map((one) => one.goal.event))).toBeGreaterThan(nth)
    goal = withToggledGoal(goal, { ...like[nth]!.goal, label: { en: like[nth]!.goal.label.en } }, events)
  }
  const reached = goals.filter(({ condition }) =>
    goal.some((one) => conditionKey(one) === conditionKey(condition)),
  )
  return endingAtWin({ ...made, goal }, reached)
}

export const puzzleOf = (step: BoardStep) => parseEditedLab(labWith(step), '').steps[0] as PuzzleStep

export function played(puzzle: PuzzleStep, moves: readonly string[]): Play<PuzzleStep> {
  const play = new Play(puzzle)
  for (const move of moves)
    if (move === 'deliver all') deliverOldest(play)
    else if (!isWon(play)) expect(play.take(move), move).not.toBeNull()
  return play
}
export const wins = (step: BoardStep, ...moves: string[]) => isWon(played(puzzleOf(step), moves))

export const taskOf = (fields: object): RunStep => ({
  ...stepFromRun(
    { experiment: validExperiment({ name: 'Run', driver: 'simulated', ...fields }), moveRows: [] },
    'task',
    text,
  ),
  seeds: [1, 2],
})
export async function tickingIn(made: RunStep, ...wanted: object[]): Promise<RunStep> {
  const { events } = (await trialOf(made)).run!
  const checks = wanted.reduce<readonly LabCheck[]>((goals, event) => {
    const found = events.find(
      ({ goal }) => conditionKey(goal) === conditionKey({ kind: 'event', event } as EditedGoal),
    )
    expect(found, JSON.stringify(events.map(({ goal }) => goal.event))).toBeDefined()
    return withToggledEvent(goals, { ...found!.goal, label: text } as LabCheck & EventGoal, events)
  }, [])
  return { ...made, checks }
}
