import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { NodeView } from '../../../core/model/node-view.ts'
import { lab } from '../../api/lab.ts'
import { useNotices } from '../../shell/notices.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { useRunMoment } from '../stores/run-moment.ts'
import { useSession } from '../stores/session.ts'

/** What the nodes of the run on the bench have in their logs; of those that are down, what their disks keep. */
export const useLogs = defineStore('logs', () => {
  const bench = useWorkbench()
  const session = useSession()
  const known = useRunMoment()
  const kind = computed(() => bench.protocol?.log ?? null)
  const fallen = useFallen()

  const frames = computed<readonly NodeFrame[]>(() => {
    if (kind.value === null) return []
    const { isPast } = bench
    const nodes: readonly NodeFrame[] = isPast ? (known.moment?.nodes ?? []) : bench.nodes
    return nodes.map((frame) => {
      const last = isPast ? fallen.value.get(frame.node) : session.fallen.get(frame.node)
      return frame.up || last === undefined ? frame : { ...frame, view: onDisk(last) }
    })
  })
  return { kind, frames }
})

/** Its memory is gone, and with it what had not reached the disk. */
function onDisk(view: NodeView): NodeView {
  return { ...view, leads: false, log: view.log.filter(({ isVolatile }) => isVolatile !== true) }
}

/** How nodes that are down at the past moment were just before they crashed. */
function useFallen() {
  const bench = useWorkbench()
  const known = useRunMoment()
  const views = shallowRef<ReadonlyMap<NodeId, NodeView>>(new Map())

  /** When each of them crashed; a node that was wiped has nothing any more. */
  const crashes = computed(() =>
    (known.moment?.nodes ?? []).flatMap(({ node, up }) => {
      if (up) return []
      const last = bench.story.findLast(
        (event) =>
          (event.kind === 'crashed' || event.kind === 'wiped') &&
          event.node === node &&
          event.timeUs <= known.moment!.atUs,
      )
      return last?.kind === 'crashed' ? [{ node, atUs: last.timeUs }] : []
    }),
  )
  const key = computed(() =>
    crashes.value.map(({ node, atUs }) => `${bench.pastRunId} ${node} ${atUs}`).join(),
  )

  async function look(wanted: string, id: string): Promise<void> {
    const found = new Map<NodeId, NodeView>()
    for (const { node, atUs } of crashes.value) {
      const { nodes } = await lab().request('runs.moment', id, Math.max(0, atUs - 1))
      const view = nodes.find((one) => one.node === node)?.view ?? null
      if (view !== null) found.set(node, view)
    }
    // Others may be down, or another run be shown, since the question was asked.
    if (wanted === key.value) views.value = found
  }

  watch(
    key,
    (wanted) => {
      views.value = new Map()
      const id = bench.pastRunId
      if (id !== null && wanted !== '') look(wanted, id).catch(useNotices().complain)
    },
    { immediate: true },
  )
  return views
}
