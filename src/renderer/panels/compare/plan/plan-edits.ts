/** The changes that the Compare tab's controls make to a plan. */
import type { CampaignPlan } from '../../../../contract/campaign.ts'
import { settingTitle } from '../../../../core/comparison/setting-label.ts'
import type { OfferedSetting } from '../../../../core/comparison/varied-settings.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'

export interface SettingChoice {
  /** The setting's path; empty for none. */
  readonly value: string
  readonly label: string
  readonly group: string
}

/** The indexes of the axes that Vary and Second setting show. An axis with a single value yields to one that varies. */
export function shownAxes({ grid }: CampaignPlan): readonly [first: number, second: number] {
  const isConstant = (index: number): number => Number(grid[index]!.values.length < 2)
  const [first = 0, second = 1] = [...grid.keys()].sort((a, b) => isConstant(a) - isConstant(b))
  return [first, second]
}

/** The settings that the axis with this index can vary. */
export function settingChoices(
  plan: CampaignPlan,
  offered: readonly OfferedSetting[],
  index: number,
): SettingChoice[] {
  const choiceOf = (path: string, group: string): SettingChoice => ({
    value: path,
    label: settingTitle(plan.experiment, path, currentLanguage.value),
    group,
  })
  const isFree = (path: string): boolean =>
    plan.grid.every((axis, other) => other === index || axis.path !== path)
  // A remedy or the command line may vary a setting that is not offered.
  const own = plan.grid
    .slice(index, index + 1)
    .filter((axis) => offered.every(({ path }) => path !== axis.path))
  return [
    ...own.map(({ path }) => choiceOf(path, '')),
    { value: '', label: t('comparison.nothing'), group: '' },
    ...offered
      .filter(({ path }) => isFree(path))
      .map(({ path, group }) => choiceOf(path, t(`comparison.group.${group}`))),
  ]
}

/** An empty path removes the axis. */
export function withAxis(
  plan: CampaignPlan,
  index: number,
  path: string,
  offered: readonly OfferedSetting[],
): CampaignPlan {
  const axes = offered.filter((setting) => setting.path === path).map(({ values }) => ({ path, values }))
  return { ...plan, grid: plan.grid.toSpliced(index, 1, ...axes) }
}

export function withSeedCount(plan: CampaignPlan, count: number): CampaignPlan {
  return { ...plan, seeds: { from: plan.seeds.from, upTo: plan.seeds.from + count - 1 } }
}
