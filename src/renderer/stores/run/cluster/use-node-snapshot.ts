/** Replayed node states for the inspector and the logs view. */
import { computed, type ComputedRef, type Ref } from 'vue'
import type { SnapshotNode } from '../../../../contract/run.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import { divergenceNotice } from '../../../../core/replay/divergence.ts'
import { localize, t } from '../../../kit/text/text.ts'
import { useWorkbench } from '../workbench.ts'
import { useRunSnapshot } from '../run-snapshot.ts'

/**
 * The nodes' states at a playhead in the past, or the reason why they are unavailable. The reason is empty when the
 * present is shown.
 */
export function useNodeSnapshots(isNeeded: () => boolean): {
  readonly state: ComputedRef<readonly SnapshotNode[] | null>
  readonly unavailableReason: ComputedRef<string>
} {
  const workbench = useWorkbench()
  const snapshots = useRunSnapshot()
  snapshots.want(isNeeded)
  const state = computed(() => (snapshots.isCurrent ? snapshots.snapshot!.nodes : null))
  const unavailableReason = computed(() => {
    if (!workbench.isPast) return ''
    if (state.value !== null) {
      const { divergence } = snapshots.snapshot!
      return divergence === undefined ? '' : localize(divergenceNotice(divergence, 'state'))
    }
    if (workbench.isLightRecording) return t('inspector.lightAbout')
    return snapshots.error?.message ?? t('inspector.stepping')
  })
  return { state, unavailableReason }
}

/** Like `useNodeSnapshots`, for one node. */
export function useNodeSnapshot(node: Ref<NodeId | null>): {
  readonly state: ComputedRef<SnapshotNode | null>
  readonly unavailableReason: ComputedRef<string>
} {
  const { state, unavailableReason } = useNodeSnapshots(() => node.value !== null)
  const nodeState = computed(() => state.value?.find((candidate) => candidate.node === node.value) ?? null)
  const isKnown = computed(
    () => nodeState.value !== null && (!nodeState.value.up || nodeState.value.view !== null),
  )
  return {
    state: nodeState,
    unavailableReason: computed(() => (isKnown.value ? '' : unavailableReason.value)),
  }
}
