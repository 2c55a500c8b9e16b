/** The store for the logs of the shown run's nodes. */
import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { NodeView } from '../../../core/model/display/node-view.ts'
import { apiClient } from '../../api/api-client.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useRunSnapshot } from '../../stores/run/run-snapshot.ts'
import { useSession } from '../../stores/run/session.ts'

/** The log of a node that is down contains only its durable entries. */
export const useLogs = defineStore('logs', () => {
  const workbench = useWorkbench()
  const session = useSession()
  const snapshots = useRunSnapshot()
  const kind = computed(() => workbench.protocol?.log ?? null)
  const { views: crashedViews, isLoading } = useCrashedViews()

  const frames = computed<readonly NodeFrame[]>(() => {
    if (kind.value === null) return []
    const { isPast } = workbench
    const nodes: readonly NodeFrame[] = isPast ? (snapshots.snapshot?.nodes ?? []) : workbench.nodes
    return nodes.map((frame) => {
      const last = isPast ? crashedViews.value.get(frame.node) : session.lastViews.get(frame.node)
      return frame.up || last === undefined ? frame : { ...frame, view: durableView(last) }
    })
  })
  /** The time of the nodes' states. Their replay can lag behind a moving playhead. */
  const atUs = computed(() => (workbench.isPast ? snapshots.snapshot?.atUs : undefined) ?? workbench.nowUs)
  return { kind, frames, atUs, isLoading }
})

/** A crash discards the entries that were not durable. */
function durableView(view: NodeView): NodeView {
  return { ...view, leads: false, log: view.log.filter(({ isVolatile }) => isVolatile !== true) }
}

/** Loads the last view before the crash of each node that is down at the playhead, when the playhead is in the past. */
function useCrashedViews() {
  const workbench = useWorkbench()
  const snapshots = useRunSnapshot()
  const views = shallowRef<ReadonlyMap<NodeId, NodeView>>(new Map())
  const isLoading = shallowRef(false)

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
  const key = computed(() =>
    crashes.value.map(({ node, atUs }) => `${workbench.pastRunId} ${node} ${atUs}`).join(),
  )

  async function fetchViews(requestKey: string, id: string): Promise<void> {
    const found = new Map<NodeId, NodeView>()
    for (const { node, atUs } of crashes.value) {
      const { nodes } = await apiClient().request('runs.moment', id, Math.max(0, atUs - 1))
      const view = nodes.find((candidate) => candidate.node === node)?.view ?? null
      if (view !== null) found.set(node, view)
    }
    // The run or the set of crashed nodes may have changed since the request.
    if (requestKey === key.value) views.value = found
  }

  watch(
    key,
    (requestKey) => {
      views.value = new Map()
      const id = workbench.pastRunId
      isLoading.value = id !== null && requestKey !== ''
      if (id === null || requestKey === '') return
      void fetchViews(requestKey, id)
        .catch(useNotices().showError)
        .finally(() => {
          if (requestKey === key.value) isLoading.value = false
        })
    },
    { immediate: true },
  )
  return { views, isLoading }
}
