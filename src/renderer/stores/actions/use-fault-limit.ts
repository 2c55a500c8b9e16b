/** The fault kinds that the system on the workbench supports. Real processes support only some kinds. */
import { computed, type ComputedRef } from 'vue'
import type { FaultKind } from '../../../core/model/fault.ts'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from '../run/workbench.ts'

export interface FaultLimit {
  readonly allows: (kind: FaultKind) => boolean
  /** The reason why some fault kinds are unavailable; null if all are available. */
  readonly reason: ComputedRef<string | null>
}

export function useFaultLimit(): FaultLimit {
  const workbench = useWorkbench()
  const external = computed(() => workbench.protocol?.external)
  return {
    allows: (kind) => external.value?.faults.includes(kind) ?? true,
    reason: computed(() => {
      if (external.value === undefined) return null
      if (external.value.faults.includes('wipe')) return t('bench.whyOnlyWipe')
      return t(external.value.carriesMessages ? 'bench.whyProcesses' : 'bench.whyOwnConnections')
    }),
  }
}
