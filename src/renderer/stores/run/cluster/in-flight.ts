/** The store for the messages in flight and pending timers of the run on the workbench. */
import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import { useWorkbench } from '../workbench.ts'
import { describeLastStep, type LastStep } from './last-step.ts'
import { useQuery } from '../../host/use-query.ts'

/** The pending messages and timers are available only while the run is paused. */
export const useInFlight = defineStore('in-flight', () => {
  const workbench = useWorkbench()
  const isPaused = computed(() => !workbench.isPast && workbench.phase === 'paused')

  /** The description and start time of the last step. */
  const step = shallowRef<LastStep | null>(null)

  const { data, retry } = useQuery('session.inFlight', () => (isPaused.value ? [] : null), {
    subject: () => isPaused.value && workbench.runId,
    onData(found, before) {
      if (before === undefined || before.atUs === found.atUs) return
      const description = describeLastStep(before, found, workbench.receivedMessages)
      step.value = description === null ? null : { description, sinceUs: before.atUs }
    },
  })
  watch([isPaused, () => workbench.elapsedUs, () => workbench.receivedMessages], (_, [wasPaused]) => {
    if (!isPaused.value) step.value = null
    else if (wasPaused) void retry()
  })
  return { pending: computed(() => data.value ?? null), step, refresh: retry }
})
