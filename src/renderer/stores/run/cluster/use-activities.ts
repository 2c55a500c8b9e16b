/** The timers and reasons of the nodes at the playhead. */
import { computed, type ComputedRef } from 'vue'
import type { NodeFrame } from '../../../../contract/session.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import { useRunSnapshot } from '../run-snapshot.ts'
import { useWorkbench } from '../workbench.ts'

/** A run in progress reports them. In the past they come from the replay that `useShownNodes` asks for. */
export function useActivities(): ComputedRef<ReadonlyMap<NodeId, Pick<NodeFrame, 'activity' | 'view'>>> {
  const workbench = useWorkbench()
  const snapshots = useRunSnapshot()
  return computed(() => {
    const { nodes, isPast, nowUs } = workbench
    const isReplayed = snapshots.isCurrent && snapshots.snapshot!.atUs <= nowUs + 1
    const reported = isPast ? (isReplayed ? snapshots.snapshot!.nodes : []) : nodes
    const isUp = (id: NodeId): boolean => nodes.some(({ node, up }) => up && node === id)
    return new Map(reported.flatMap((frame) => (isUp(frame.node) ? [[frame.node, frame]] : [])))
  })
}
