import type { CampaignPlan } from '../../../contract/campaign.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { apiClient } from '../../api/api-client.ts'
import { useCampaigns } from '../library/campaigns.ts'
import { planOf, useComparison, type RunPair } from '../run/comparison.ts'
import { useEditor } from '../run/editor.ts'
import { useReplay } from '../run/replay.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import type { ChosenFile } from '../../kit/files/file-dialog.ts'
import { usePlace, type Compared } from '../ui/place.ts'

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
  const place = usePlace()

  async function open(compared: Compared | null, prepare: () => Promise<unknown>): Promise<void> {
    await place
      .tentatively(() => {
        navigation.go({ view: 'workbench' }, 'compare')
        const prepared = comparison.whileBusy(prepare)
        place.adjust({ compared })
        return prepared
      })
      .catch(notices.showError)
  }

  function start(
    experiment: Experiment,
    gridOf: (settings: Awaited<ReturnType<typeof loadSettings>>) => CampaignPlan['grid'],
  ): Promise<void> {
    return open(null, async () => {
      const { source } = place
      const grid = gridOf(await loadSettings())
      if (place.source === source) void comparison.start(planOf(experiment, grid))
    })
  }

  /** Only a run in progress stays, or the run that the comparison is already shown for. */
  function adopt(compared: Compared | null, command: Promise<void>): Promise<void> {
    return open(compared, () => {
      if (compared === null || compared.id !== comparison.shown?.id) editor.closeRun()
      return comparison.adopt(command)
    })
  }

  return {
    vary(path) {
      const { experiment, protocol } = editor
      return start(experiment, ({ offeredSettings }) =>
        offeredSettings(experiment, protocol!)
          .filter((setting) => setting.path === path)
          .map(({ values }) => ({ path, values })),
      )
    },
    changes: (experiment, set) =>
      start(experiment, ({ changedSetting }) => [changedSetting(experiment, set)]),
    pair({ left, right }) {
      // The playhead stays where the user was looking at one of the two.
      const atUs = replay.id === right && replay.timeUs < replay.endUs ? replay.timeUs : undefined
      return open({ kind: 'run', id: right }, () => replay.open(left, atUs))
    },
    saved: (id) => adopt({ kind: 'comparison', id }, apiClient().request('campaigns.show', id)),
    file: (file) => adopt(null, campaigns.openFile(file)),
  }
}
