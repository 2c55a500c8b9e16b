/** The node frames that the Cluster view shows. */
import { computed, type ComputedRef } from 'vue'
import type { NodeFrame } from '../../../../contract/session.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import { useRunSnapshot } from '../../../stores/run/run-snapshot.ts'
import { useOnDisk } from '../../../stores/run/cluster/on-disk.ts'
import { useNodeSnapshots } from '../../../stores/run/cluster/use-node-snapshot.ts'

/**
 * A paused recorded run has full replayed views, like a run in progress. During playback the replayed views lag
 * behind, so one is shown only while it agrees with the role and epoch in the trace.
 */
export function useShownNodes(): {
  readonly nodes: ComputedRef<readonly NodeFrame[]>
  /** The states at a standing playhead are being replayed. */
  readonly isLoading: ComputedRef<boolean>
  /** The running nodes whose state could not be replayed, as in a run of another release. */
  readonly unreplayed: ComputedRef<readonly NodeId[]>
} {
  const workbench = useWorkbench()
  const onDisk = useOnDisk()
  const snapshots = useRunSnapshot()
  useNodeSnapshots(() => !workbench.isPlayingBack || workbench.protocol?.external === undefined)

  const isLoading = computed(
    () =>
      workbench.pastRunId !== null &&
      !workbench.isLightRecording &&
      !workbench.isPlayingBack &&
      !snapshots.isCurrent &&
      snapshots.error === null,
  )
  const nodes = computed(() => {
    if (snapshots.snapshot === null) return onDisk.nodes
    const replayedById = new Map(snapshots.snapshot.nodes.map((node) => [node.node, node]))
    return onDisk.nodes.map((frame) => {
      const replayed = replayedById.get(frame.node)
      if (replayed === undefined || !frame.up || !replayed.up || replayed.view === null) return frame
      const { view } = replayed
      const hasNoRole = frame.view?.role === ''
      const agrees = hasNoRole || (frame.view?.role === view.role && frame.view.epoch <= view.epoch)
      if (snapshots.isCurrent && (agrees || !workbench.isPlayingBack)) return { ...frame, view }
      const { face: _outdated, ...role } = view
      return hasNoRole ? { ...frame, view: { ...role, facts: [], log: [] } } : frame
    })
  })
  const unreplayed = computed(() =>
    (snapshots.snapshot?.nodes ?? []).flatMap(({ node, up, view }) => (up && view === null ? [node] : [])),
  )
  return { nodes, isLoading, unreplayed }
}
