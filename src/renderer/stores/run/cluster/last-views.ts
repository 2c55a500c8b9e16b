/** The store for what each crashed node of the shown run last looked like. */
import { defineStore } from 'pinia'
import { computed } from 'vue'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { NodeView } from '../../../../core/model/display/node-view.ts'
import { apiClient } from '../../../api/api-client.ts'
import { useRunSnapshot } from '../run-snapshot.ts'
import { useSession } from '../session/session.ts'
import { useWorkbench } from '../workbench.ts'
import { useQuery, type Query } from '../../host/use-query.ts'

export const useLastViews = defineStore('last-views', () => {
  const workbench = useWorkbench()
  const session = useSession()
  const { data: views, pending: isLoading } = useCrashedViews()

  /** The view before its crash of a node that is down at the playhead; null if it is not known. */
  function of(node: NodeId): NodeView | null {
    return (workbench.isPast ? views.value : session.lastViews)?.get(node) ?? null
  }
  return { of, isLoading }
})

/** Loads the last view before the crash of each node that is down at the playhead, when the playhead is in the past. */
function useCrashedViews(): Query<ReadonlyMap<NodeId, NodeView>> {
  const workbench = useWorkbench()
  const snapshots = useRunSnapshot()

  /** The time of each crash. A wiped node has no log. */
  const crashes = computed(() =>
    (snapshots.snapshot?.nodes ?? []).flatMap(({ node, up }) => {
      if (up) return []
      const last = workbench.feedEvents.findLast(
        (event) =>
          (event.kind === 'crashed' || event.kind === 'wiped') &&
          event.node === node &&
          event.timeUs <= snapshots.snapshot!.atUs,
      )
      return last?.kind === 'crashed' ? [{ node, atUs: last.timeUs }] : []
    }),
  )
  return useQuery(viewsBefore, () =>
    workbench.pastRunId === null || crashes.value.length === 0 ? null : [workbench.pastRunId, crashes.value],
  )
}

async function viewsBefore(
  id: string,
  crashes: readonly { readonly node: NodeId; readonly atUs: number }[],
): Promise<ReadonlyMap<NodeId, NodeView>> {
  const found = new Map<NodeId, NodeView>()
  for (const { node, atUs } of crashes) {
    const { nodes } = await apiClient().request('runs.snapshot', id, Math.max(0, atUs - 1))
    const view = nodes.find((candidate) => candidate.node === node)?.view ?? null
    if (view !== null) found.set(node, view)
  }
  return found
}
