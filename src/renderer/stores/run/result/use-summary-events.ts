/** The events from which the run's summary is computed. */
import { computed, type ComputedRef } from 'vue'
import { mergeWindows, summaryWindowQueries } from '../../../../contract/summary-windows.ts'
import type { TraceEvent } from '../../../../core/trace/event.ts'
import { apiClient } from '../../../api/api-client.ts'
import { useWorkbench } from '../workbench.ts'
import { useQuery } from '../../host/use-query.ts'

/**
 * The renderer holds only the events near the playhead of a long recorded run. So that its summary does not change
 * with the playhead, the summary's events are fetched separately.
 */
export function useSummaryEvents(): ComputedRef<readonly TraceEvent[]> {
  const workbench = useWorkbench()
  const longRunId = computed(() => (workbench.partialFeedOf !== null ? workbench.runId : null))
  async function read(id: string): Promise<readonly TraceEvent[]> {
    const queries = summaryWindowQueries(workbench.measures?.downtimes ?? [])
    const windows = await Promise.all(queries.map((query) => apiClient().request('runs.window', id, query)))
    return mergeWindows(windows)
  }
  const { data: fetched } = useQuery(read, () => (longRunId.value === null ? null : [longRunId.value]))
  return computed(() => fetched.value ?? workbench.feedEvents)
}
