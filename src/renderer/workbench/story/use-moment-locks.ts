/** Loads the held locks for the summary's thumbnails. */
import { computed, shallowRef, watch } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import { lab } from '../../api/lab.ts'
import { newest } from '../../kit/newest.ts'
import { useWorkbench } from '../stores/workbench.ts'

/** Adds the locks that a node held at one of these times to its frame. The trace has only roles, so the nodes are replayed. */
export function useMomentLocks(
  timesUs: () => readonly number[],
): (frame: NodeFrame, atUs: number) => NodeFrame {
  const workbench = useWorkbench()
  const replayed = shallowRef<ReadonlyMap<number, readonly NodeFrame[]>>(new Map())
  const question = computed(() =>
    workbench.phase === 'done' &&
    workbench.runId !== null &&
    workbench.protocol?.hasLocks &&
    !workbench.isLight
      ? { id: workbench.runId, times: timesUs() }
      : null,
  )
  const load = newest(async ({ id, times }: NonNullable<typeof question.value>) => {
    for (const atUs of times) {
      const { nodes } = await lab().request('runs.moment', id, atUs)
      if (question.value?.id !== id) return
      replayed.value = new Map([...replayed.value, [atUs, nodes]])
    }
  })
  watch(
    () => JSON.stringify(question.value),
    () => {
      replayed.value = new Map()
      // A run that cannot be replayed has thumbnails without locks.
      if (question.value !== null) load(question.value).catch(() => undefined)
    },
    { immediate: true },
  )
  return (frame, atUs) => {
    const locks = replayed.value.get(atUs)?.find(({ node }) => node === frame.node)?.view?.locks
    return locks === undefined || frame.view === null ? frame : { ...frame, view: { ...frame.view, locks } }
  }
}
