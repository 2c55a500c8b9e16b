/** The store for the answer to "Was the data safe?", which is also given while a run goes on. */
import { defineStore } from 'pinia'
import { computed } from 'vue'
import { dataAnswer } from '../../../../core/narrative/result/data-answer.ts'
import { useWorkbench } from '../workbench.ts'

export const useDataAnswer = defineStore('data-answer', () => {
  const workbench = useWorkbench()
  const answer = computed(() => {
    const { experiment, measures, verdicts, feedEvents: narratedEvents, isUnfinished } = workbench
    return dataAnswer({ experiment, measures, verdicts, narratedEvents, isUnfinished })
  })
  return { answer }
})
