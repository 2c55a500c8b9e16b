import { computed } from 'vue'
import { repeatedFault, resolvedNow, type FaultedCluster } from '../../../core/fault/repeated-fault.ts'
import type { FaultAction } from '../../../core/model/fault.ts'
import { faultTitle } from '../../../core/narrative/fault-name.ts'
import { localize, t } from '../../kit/text/text.ts'
import { usePendingFaults } from '../run/moves/pending-faults.ts'
import { useWorkbench } from '../run/workbench.ts'

/** Returns why a fault would only repeat one that is active at the playhead, or requested; null if it would not. */
export function useRepeatedFault(): (action: FaultAction) => string | null {
  const workbench = useWorkbench()
  const pending = usePendingFaults()
  const cluster = computed((): FaultedCluster => ({
    nodes: workbench.nodes.map(({ node, up, view }) => ({
      node,
      up,
      leads: view?.leads ?? false,
      epoch: view?.epoch ?? 0,
      // Only a random choice of a node reads this, and such a fault never counts as a repeat.
      isBackup: false,
    })),
    sites: workbench.experiment.sites ?? [],
  }))
  /** The faults that will be active once the host has made the requested heals and injections, each with its nodes. */
  const active = computed(() => {
    const staying = workbench.faults.flatMap((fault) =>
      'action' in fault && !pending.healIds.includes(fault.id) ? fault : [],
    )
    const requested = pending.injections.flatMap(({ action }) => resolvedNow(action, cluster.value) ?? [])
    return [...staying, ...requested]
  })

  return (action) => {
    const repeated = active.value.length === 0 ? null : repeatedFault(action, active.value, cluster.value)
    if (repeated === null) return null
    const { targets } = repeated
    const isIsolation = repeated.action.kind === 'partition' && repeated.action.shape === 'isolate'
    if (isIsolation && targets.length === 1) return t('faults.alreadyIsolated', { node: targets[0]! })
    const name = localize(faultTitle([{ ...repeated, kind: repeated.action.kind }]))
    return t('faults.alreadyActive', { name })
  }
}
