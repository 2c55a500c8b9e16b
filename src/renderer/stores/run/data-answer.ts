/** The store for the answer to "Was the data safe?", which is also given while a run goes on. */
import { defineStore } from 'pinia'
import { computed } from 'vue'
import { dataAnswer } from '../../../core/narrative/result/data-answer.ts'
import { localize, t } from '../../kit/text.ts'
import { useWorkbench } from './workbench.ts'

export const useDataAnswer = defineStore('data-answer', () => {
  const workbench = useWorkbench()
  const answer = computed(() => {
    const { experiment, measures, verdicts, feedEvents: narratedEvents } = workbench
    return dataAnswer({ experiment, measures, verdicts, narratedEvents })
  })
  /** The answer is about the whole run so far, wherever the playhead is. */
  const text = computed(() => {
    const { state, lead, checks } = answer.value
    const isDone = workbench.phase === 'done'
    const isUnviolated = checks.length > 0 && (state === 'safe' || state === 'unknown')
    if (!isDone && isUnviolated) return t(`status.data.${state}`)
    const key = isDone ? 'status.data.whole' : 'status.data.soFar'
    return t(key, { answer: localize(lead, { fullStop: false }) })
  })
  return { answer, text }
})
