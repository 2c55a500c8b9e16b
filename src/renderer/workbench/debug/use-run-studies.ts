/** Starts analyses of the saved run on the workbench. */
import { computed, type ComputedRef } from 'vue'
import { isRepeatable } from '../../../core/debug/branch/branch.ts'
import { lab } from '../../api/lab.ts'
import { useNotices } from '../../shell/notices.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { useExplore } from './explore.ts'
import { useTurningPointStore } from './turning-point.ts'
import { useReplay } from '../stores/replay.ts'
import { useSelection } from '../stores/selection.ts'

export interface RunStudies {
  /** A live run, and a branch of one, cannot be replayed with another seed or event order. */
  readonly isSimulated: ComputedRef<boolean>
  /** Opens the smallest run that has the same violation. */
  readonly shrink: () => Promise<void>
  readonly findPointOfNoReturn: () => Promise<void>
  /** Explores the state space from the playhead. */
  readonly explore: () => Promise<void>
}

/** Results appear in the run's summary, errors as notices. */
export function useRunStudies(): RunStudies {
  const workbench = useWorkbench()
  const replay = useReplay()
  const selection = useSelection()
  const notices = useNotices()
  const odds = useTurningPointStore()
  const foresight = useExplore()

  async function shrink(): Promise<void> {
    const { id } = await lab().request('runs.shrink', workbench.runId!)
    await replay.open(id)
    selection.clear()
    selection.storyIsOpen = true
  }

  return {
    isSimulated: computed(() =>
      isRepeatable({ experiment: workbench.experiment, parent: replay.detail?.parent }),
    ),
    shrink: () => shrink().catch(notices.complain),
    findPointOfNoReturn: () => odds.ask(workbench.runId!).catch(notices.complain),
    explore: () => foresight.ask(workbench.runId!, Math.round(workbench.nowUs)).catch(notices.complain),
  }
}
