import type { CampaignPlan } from '../../../contract/campaign.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { apiClient } from '../../api/api-client.ts'
import { useCampaigns } from '../library/campaigns.ts'
import { planOf, useComparison, type RunPair } from '../run/comparison.ts'
import { useEditor } from '../run/editor.ts'
import { useReplay } from '../run/replay.ts'
import { useStageView } from '../run/stage-views.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import type { ChosenFile } from '../../kit/file-dialog.ts'

/** The ways into the Compare tab. Errors are shown as notices. */
export interface ComparisonOpeners {
  /** Varies a setting of the workbench's experiment over the values that Compare offers. */
  readonly vary: (path: string) => Promise<void>
  /** Compares an experiment without and with these changes, given as for `--set`. */
  readonly changes: (experiment: Experiment, set: readonly string[]) => Promise<void>
  readonly pair: (pair: RunPair) => Promise<void>
  readonly saved: (id: string) => Promise<void>
  readonly file: (file: ChosenFile) => Promise<void>
}

/** Loaded on demand, because it validates experiments of every protocol. */
const loadSettings = () => import('../../../core/comparison/varied-settings.ts')

export function useOpenComparison(): ComparisonOpeners {
  const campaigns = useCampaigns()
  const comparison = useComparison()
  const editor = useEditor()
  const navigation = useNavigation()
  const notices = useNotices()
  const replay = useReplay()
  const stage = useStageView()

  async function open(prepare: () => Promise<unknown>): Promise<void> {
    await notices.attempt(() =>
      comparison.whileBusy(async () => {
        await prepare()
        navigation.go({ view: 'workbench' })
        stage.show('compare')
      }),
    )
  }

  const start = (experiment: Experiment, grid: CampaignPlan['grid']): void =>
    void comparison.start(planOf(experiment, grid))
  const adopt = (load: () => Promise<void>): Promise<void> =>
    open(() => load().then(() => comparison.adopt(true)))

  return {
    vary: (path) =>
      open(async () => {
        const { offeredSettings } = await loadSettings()
        const offered = offeredSettings(editor.experiment, editor.protocol!).filter(
          (setting) => setting.path === path,
        )
        start(
          editor.experiment,
          offered.map(({ values }) => ({ path, values })),
        )
      }),
    changes: (experiment, set) =>
      open(async () => start(experiment, [(await loadSettings()).changedSetting(experiment, set)])),
    pair: (pair) =>
      open(async () => {
        const openId = replay.detail?.summary.id
        // The playhead stays where the user was looking at one of the two.
        const atUs = openId === pair.right && replay.timeUs < replay.endUs ? replay.timeUs : undefined
        if (openId !== pair.left) await replay.open(pair.left, atUs)
        comparison.chosenPair = pair
      }),
    saved: (id) => adopt(() => apiClient().request('campaigns.show', id)),
    file: (file) => adopt(() => campaigns.openFile(file)),
  }
}
