/** Starts analyses of the saved run on the workbench. */
import { computed, type ComputedRef } from 'vue'
import { isRepeatable } from '../../../core/branch/branch.ts'
import { apiClient } from '../../api/api-client.ts'
import { useNotices } from '../ui/notices.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useExplore } from '../run/result/explore.ts'
import { useTurningPointStore } from '../run/result/turning-point.ts'
import { useReplay } from '../run/replay.ts'
import { useSelection } from '../run/selection.ts'
import { useStageView } from '../run/stage-views.ts'
import { useRuns } from '../library/runs.ts'

export interface RunAnalyses {
  /** A live run, and a branch of one, cannot be replayed with another seed or event order. */
  readonly isSimulated: ComputedRef<boolean>
  /** Opens the smallest run that has the same violation. */
  readonly shrink: () => Promise<void>
  readonly findPointOfNoReturn: () => Promise<void>
  /** Explores the state space from the playhead. */
  readonly explore: () => Promise<void>
}

/** Results appear in the run's summary, errors as notices. */
export function useRunAnalyses(): RunAnalyses {
  const workbench = useWorkbench()
  const replay = useReplay()
  const selection = useSelection()
  const stage = useStageView()
  const runs = useRuns()
  const notices = useNotices()
  const turningPoints = useTurningPointStore()
  const exploration = useExplore()

  async function shrink(): Promise<void> {
    selection.clear()
    stage.show('summary')
    await replay.derive((id) => apiClient().request('runs.shrink', id))
  }

  return {
    isSimulated: computed(() => isRepeatable(workbench)),
    shrink: () => shrink().catch(notices.showError),
    findPointOfNoReturn: () =>
      runs.cancellable(turningPoints.search(workbench.runId!)).catch(notices.showError),
    explore: () =>
      runs
        .cancellable(exploration.explore(workbench.runId!, Math.round(workbench.nowUs)))
        .catch(notices.showError),
  }
}
