/** Explains why fault injection is unavailable. */
import { computed, type ComputedRef } from 'vue'
import { useNavigation } from '../ui/navigation.ts'
import { t } from '../../kit/text.ts'
import { useWorkbench } from '../run/workbench.ts'
import { useSession } from '../run/session.ts'
import { useSaveForBranching } from './use-save-for-branching.ts'

/**
 * Returns the reason why no fault can be injected at `atUs` (by default the playhead), as text for the user; null if
 * injection is possible.
 */
export function useInjectionDisabledReason(atUs?: () => number): ComputedRef<string | null> {
  const key = useInjectionDisabledKey(atUs)
  return computed(() => (key.value === null ? null : t(key.value)))
}

/** Like `useInjectionDisabledReason`, but returns the locale key of the reason. */
export function useInjectionDisabledKey(atUs?: () => number): ComputedRef<string | null> {
  const workbench = useWorkbench()
  const session = useSession()
  const navigation = useNavigation()
  const { canBranch } = useSaveForBranching()
  const endedKey = (): string => (navigation.runAccess === 'guided' ? 'bench.whyLabEnded' : 'bench.whyEnded')

  return computed(() => {
    const isOver = workbench.isPast || workbench.phase === 'done'
    if (isOver && workbench.protocol?.external !== undefined) return 'bench.whyNoBranch'
    if (workbench.isPast) {
      if (!canBranch.value) return session.acceptsFaults ? 'bench.whyLab' : 'bench.whyStopping'
      return (atUs?.() ?? workbench.nowUs) < workbench.experiment.durationSeconds * 1_000_000
        ? null
        : endedKey()
    }
    if (workbench.hasRun && session.acceptsFaults) return null
    if (workbench.phase === 'done') return endedKey()
    if (workbench.phase === null) return session.isChanging ? 'bench.whyStarting' : 'bench.whyNotStarted'
    if (workbench.phase === 'starting') return 'bench.whyStarting'
    return workbench.phase === 'failed' ? 'bench.whyFailed' : 'bench.whyStopping'
  })
}
