import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import { joinedWindows, turningPointQuestions } from '../../../contract/turning-point.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { lab } from '../../api/lab.ts'
import { newest } from '../../kit/newest.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { useReplay } from '../stores/replay.ts'

/**
 * What a story is told from. Of a long recorded run the page holds only what happened around the shown moment, and the same
 * run would be told in another way at each: there its turning points are asked for.
 */
export function useTurningPoints(): ComputedRef<readonly TraceEvent[]> {
  const bench = useWorkbench()
  const replay = useReplay()
  const found = shallowRef<readonly TraceEvent[] | null>(null)
  const longId = computed(() =>
    replay.detail !== null && replay.story.events.length < replay.story.of ? replay.detail.summary.id : null,
  )
  const ask = newest(async (id: string) => {
    const questions = turningPointQuestions(bench.measures?.downtimes ?? [])
    const windows = await Promise.all(questions.map((one) => lab().request('runs.window', id, one)))
    if (longId.value === id) found.value = joinedWindows(windows)
  })
  watch(
    longId,
    (id) => {
      found.value = null
      // Until the answer comes, and where none does, the part that is held has to do.
      if (id !== null) ask(id).catch(() => undefined)
    },
    { immediate: true },
  )
  return computed(() => found.value ?? bench.story)
}
