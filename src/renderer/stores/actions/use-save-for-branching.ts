/** Saves the run in progress so that it can be branched. */
import { until } from '@vueuse/core'
import { computed, type ComputedRef } from 'vue'
import { useNavigation } from '../ui/navigation.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useReplay } from '../run/replay.ts'
import { useSession } from '../run/session.ts'

interface SaveForBranching {
  /** Whether the playhead is in the past of a run that can be branched. */
  readonly canBranch: ComputedRef<boolean>
  /**
   * A branch needs a saved run, so a run in progress is finished and reopened at the playhead. False if it was not
   * saved.
   */
  readonly ensureSaved: () => Promise<boolean>
}

export function useSaveForBranching(): SaveForBranching {
  const workbench = useWorkbench()
  const session = useSession()
  const navigation = useNavigation()
  const replay = useReplay()

  // Finishing a lab's run submits the student's answer, so it must not happen as a side effect.
  const canFinish = (): boolean => session.acceptsFaults && navigation.runAccess !== 'guided'
  const canBranch = computed(() => workbench.record !== null || (workbench.isPast && canFinish()))

  async function ensureSaved(): Promise<boolean> {
    const { pastUs, runId } = workbench
    const finishes = pastUs !== null && canFinish()
    try {
      if (finishes) {
        replay.isSaving = true
        await session.finish()
        await until(() => session.isActive).toBe(false)
      }
      // A run that has just ended is being reopened from the library.
      if (!replay.isOpen) await until(() => replay.isLoading).toBe(false)
    } finally {
      if (finishes) replay.isSaving = false
    }
    return workbench.record?.summary.id === runId
  }
  return { canBranch, ensureSaved }
}
