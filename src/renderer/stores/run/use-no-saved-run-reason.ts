import { computed, type ComputedRef } from 'vue'
import { useWorkbench } from './workbench.ts'
import { t } from '../../kit/text/text.ts'

/** Returns the reason why the workbench does not show a saved run, or null if it shows one. */
export function useNoSavedRunReason(): ComputedRef<string | null> {
  const workbench = useWorkbench()
  return computed(() => {
    if (workbench.runId === null) return t('command.whyNoRun')
    if (workbench.phase === 'failed') return t('bench.whyFailed')
    return workbench.phase === 'done' ? null : t('command.whyRunning')
  })
}
