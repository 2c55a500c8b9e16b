/** The store for the replayed node states at a playhead in the past. */
import { defineStore } from 'pinia'
import { computed } from 'vue'
import { useWorkbench } from './workbench.ts'
import { useDemand } from '../host/use-demand.ts'
import { useQuery } from '../host/use-query.ts'

/** A result further than this from the playhead is out of date. */
const lagMaxUs = 500_000

/** One request serves all consumers. */
export const useRunSnapshot = defineStore('run-snapshot', () => {
  const workbench = useWorkbench()
  const { isWanted, want } = useDemand()
  const { data, error } = useQuery(
    'runs.snapshot',
    () => {
      const { pastRunId: id, isLightRecording, moment } = workbench
      if (id === null || isLightRecording || !isWanted.value) return null
      return moment.seq === undefined ? [id, moment.atUs] : [id, moment.atUs, moment.seq]
    },
    { subject: () => workbench.pastRunId },
  )
  const snapshot = computed(() => (error.value === null ? (data.value ?? null) : null))
  const isCurrent = computed(
    () => snapshot.value !== null && Math.abs(snapshot.value.atUs - workbench.nowUs) <= lagMaxUs,
  )
  return { snapshot, error, isCurrent, want }
})
