import { computed, shallowRef, watch, type Ref } from 'vue'
import type { RunDetail } from '../../contract/run.ts'
import { lab } from '../api/lab.ts'
import { useDeadlines } from '../runs/deadlines.ts'

/** The runs, all measured with the longest of their deadlines; empty until they are. */
export function useSharedDeadline(
  runs: () => readonly RunDetail[],
  onError: (problem: unknown) => void,
): Readonly<Ref<readonly RunDetail[]>> {
  const deadlines = useDeadlines()
  const shared = shallowRef<readonly RunDetail[]>([])
  const given = computed(() =>
    runs().map((run) => ({ ...run, measures: deadlines.measuresOf(run.summary.id) ?? run.measures })),
  )
  watch(
    given,
    async (asked) => {
      shared.value = []
      const deadlineMs = Math.max(...asked.map(({ measures }) => measures.deadlineMs))
      try {
        const measured = await Promise.all(asked.map((run) => withDeadline(run, deadlineMs)))
        if (given.value === asked) shared.value = measured
      } catch (problem) {
        onError(problem)
      }
    },
    { immediate: true },
  )
  return shared
}

async function withDeadline(run: RunDetail, deadlineMs: number): Promise<RunDetail> {
  if (run.measures.deadlineMs === deadlineMs) return run
  return { ...run, measures: await lab().request('runs.measures', run.summary.id, deadlineMs) }
}
