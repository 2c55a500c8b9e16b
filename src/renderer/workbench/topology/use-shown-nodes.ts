/** The node frames that the Cluster view shows. */
import { computed, type ComputedRef } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { useReplay } from '../stores/replay.ts'
import { useRunMoment } from '../stores/run-moment.ts'
import { useNodeMoments } from '../inspector/use-node-moment.ts'

/**
 * A paused recorded run has full replayed views, like a run in progress. During playback the roles come from the
 * trace, except for nodes that never changed role.
 */
export function useShownNodes(): ComputedRef<readonly NodeFrame[]> {
  const workbench = useWorkbench()
  const replay = useReplay()
  const known = useRunMoment()
  useNodeMoments(() => !replay.isPlaying)

  return computed(() => {
    if (known.moment === null) return workbench.nodes
    const held = new Map(known.moment.nodes.map((node) => [node.node, node]))
    return workbench.nodes.map((frame) => {
      const moment = held.get(frame.node)
      if (moment === undefined || !frame.up || !moment.up || moment.view === null) return frame
      const isSure = known.isNear && !replay.isPlaying
      return isSure || frame.view?.role === '' ? { ...frame, view: moment.view } : frame
    })
  })
}
