/** The edits that would mend a task that fails its trial, or that has a shortcut. */
import type { BoardTrial, RunTrial, Trial, TrialRowView } from '../../../../../contract/lab-editor.ts'
import { endingAtWin, type BoardStep } from '../../../../../core/lab/editing/board-task.ts'
import { formOf, type EditedLab, type EditedStep } from '../../../../../core/lab/editing/edited-lab.ts'
import { betterGoals, goalKey, isShortcut, unrepeatedGoals } from '../../../../../core/lab/editing/goals.ts'
import {
  changed,
  neededOffer,
  settingOf,
  withoutSetting,
  type RunStep,
} from '../../../../../core/lab/editing/run-task.ts'
import { labFormat } from '../../../../../core/lab/lab.ts'
import { offerName } from '../../../../../core/lab/rules/task-rules.ts'
import { currentLanguage, localize, t } from '../../../../kit/text/text.ts'
import { goalInLab, withBoardGoals } from './board-edits.ts'
import { completeTask, goalTitle, withGoals } from './run-edits.ts'
import { settingName } from './setting-names.ts'

export interface Remedy {
  readonly name: string
  readonly text: string
  readonly button: string
  readonly step: EditedStep
}

export function remediesFor(step: EditedStep, trial: Trial, lab: EditedLab): Remedy[] {
  if (trial.board !== undefined) return ofBoard(step as BoardStep, trial.board, trial.works === true, lab)
  const task = formOf(step) === 'run' ? completeTask(step, trial) : null
  if (trial.run === undefined || task === null || lab.format < labFormat) return []
  if (trial.works === false) return ofFailure(task, trial, trial.run)
  return trial.isDone && trial.rows.some(isShortcut) ? ofShortcuts(task, trial, trial.run) : []
}

/** The number of the solution's moves that follow its win. */
export function surplusOf({ solution = [] }: BoardStep, { winCount }: BoardTrial): number {
  return winCount === null || winCount === 0 ? 0 : solution.length - winCount
}

function remedy(name: string, step: EditedStep, values = {}): Remedy {
  return {
    name,
    text: t(`labEditor.remedy.${name}`, values),
    button: t(`labEditor.remedyButton.${name}`, values),
    step,
  }
}

function ofBoard(task: BoardStep, tried: BoardTrial, works: boolean, lab: EditedLab): Remedy[] {
  const { winCount, harder } = tried
  if (surplusOf(task, tried) > 0) return [remedy('shorten', endingAtWin(task, [{ counts: [winCount!] }]))]
  if (!works || harder === null) return []
  const mended = withBoardGoals(task, [...task.goal, goalInLab(harder, lab)], tried, lab)
  return [remedy('harder', mended, { goal: harder.label[currentLanguage.value] })]
}

function ofFailure(task: RunStep, { rows }: Trial, run: RunTrial): Remedy[] {
  // Another goal would hide that the repeat does not do what the author did.
  const isUnrepeated = unrepeatedGoals(task.checks, run.goals).length > 0 && rows[0]!.passedCount === 0
  const better = isUnrepeated ? null : betterGoals(task.checks, run.missedGoals, run.goals)
  const keepsGoals = task.checks.every((check) =>
    better?.checks.some((one) => goalKey(one) === goalKey(check)),
  )
  const seeds = run.goodSeeds
  const isLuck = task.perStudent === true && seeds.length > 1 && seeds.length < rows[0]!.count
  return [
    isLuck && remedy('seeds', changed(task, { seeds }), { count: seeds.length }),
    better &&
      remedy(keepsGoals ? 'goal' : 'otherGoal', withGoals(task, better.checks), {
        goal: goalTitle(better.goal, run),
      }),
    rows.find(({ isWrong }) => isWrong)?.kind === 'late' && remedy('quick', changed(task, { quick: true })),
  ].flatMap((one) => one || [])
}

function ofShortcuts(task: RunStep, { rows }: Trial, run: RunTrial): Remedy[] {
  const { stricter, strictSeeds: seeds } = run
  const others = task.checks.filter((check) => stricter && goalKey(check) !== goalKey(stricter.goal))
  const needed = task.moves ? neededOffer(task).faults : []
  const unneeded = (task.moves?.faults ?? []).filter(
    (offer) => !needed.includes(offer) && rows.some((row) => isShortcut(row) && row.offer === offer),
  )
  const faults = (task.moves?.faults ?? []).filter((offer) => !unneeded.includes(offer))
  const moves = unneeded.map((offer) => localize(offerName(offer))).join(t('text.listSeparator'))
  const { free = [] } = task
  const given = free.filter((path) => rows.some((row) => isShortcut(row) && row.setting?.path === path))
  // Students must still have something to find.
  const isStartWrong = ({ setting, passedCount }: TrialRowView): boolean =>
    setting !== undefined &&
    !given.includes(setting.path) &&
    passedCount === 0 &&
    setting.value === settingOf(task.experiment, setting.path)
  const settings = given
    .map((path) => settingName(task.experiment.protocol, path))
    .join(t('text.listSeparator'))
  return [
    stricter &&
      remedy('stricter', withGoals(task, [...others, stricter.goal]), {
        goal: goalTitle(stricter.goal, run),
        count: stricter.stoppedCount,
      }),
    task.perStudent === true &&
      seeds.length > 1 &&
      remedy('strictSeeds', changed(task, { seeds }), { count: seeds.length }),
    unneeded.length > 0 &&
      remedy('offerLess', changed(task, { moves: { ...task.moves!, faults } }), { moves }),
    given.length > 0 &&
      rows.some(isStartWrong) &&
      remedy('giveSetting', given.reduce(withoutSetting, task), { settings }),
  ].flatMap((one) => one || [])
}
