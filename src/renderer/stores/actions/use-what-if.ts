/** Runs a what-if variation of a finished run. */
import { computed, type ComputedRef } from 'vue'
import type { BranchChange } from '../../../core/branch/branch.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import { useReplay } from '../run/replay.ts'
import { useSelection } from '../run/selection.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useStageView } from '../run/stage-views.ts'
import { apiClient } from '../../api/api-client.ts'

/** Only a saved run can be branched, and a lab keeps its own run open. */
export function useCanBranch(): ComputedRef<boolean> {
  const workbench = useWorkbench()
  const navigation = useNavigation()
  return computed(
    () =>
      workbench.protocol?.external === undefined &&
      workbench.phase === 'done' &&
      workbench.runId !== null &&
      workbench.experiment.recording === 'full' &&
      navigation.runAccess === 'full',
  )
}

/** Branches the finished run at a given time. A branch at time 0 jumps to its end instead of being played. */
export function useWhatIf(): (atUs: number, change: BranchChange) => Promise<void> {
  const replay = useReplay()
  const selection = useSelection()
  const stage = useStageView()
  const notices = useNotices()
  return async (atUs, change) => {
    stage.show(atUs > 0 ? 'cluster' : 'summary')
    selection.clear()
    // Playback starts at once, because the user wants to see the outcome.
    await notices.attempt(() =>
      replay.derive(
        (id) => apiClient().request('runs.branch', id, Math.round(atUs), change),
        atUs > 0 ? { atUs, plays: true } : {},
      ),
    )
  }
}
