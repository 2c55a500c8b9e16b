/** The store for the summary of the run on the workbench. */
import { defineStore } from 'pinia'
import { computed, type ComputedRef } from 'vue'
import { violatedChecks, clientVisibleViolation } from '../../../../core/narrative/summary-violations.ts'
import { summarizeRun, type RunNarrative } from '../../../../core/narrative/run-summary.ts'
import { useDeadlines } from '../../library/deadlines.ts'
import { useWitness } from './use-witness.ts'
import { useWorkbench } from '../workbench.ts'
import { useStageView } from '../stage-views.ts'
import { mergeWindows, summaryWindowQueries } from '../../../../contract/summary-windows.ts'
import type { TraceEvent } from '../../../../core/trace/event.ts'
import { apiClient } from '../../../api/api-client.ts'
import { useQuery } from '../../host/use-query.ts'
import { useOnCall } from '../on-call.ts'

/**
 * The summary of a stored run comes from the host, which has the whole trace. Before the run is stored, the summary is
 * computed from the events that the renderer has seen.
 */
export const useRunSummary = defineStore('run-summary', () => {
  const workbench = useWorkbench()
  const onCall = useOnCall()
  const stage = useStageView()
  const deadlines = useDeadlines()
  const firstNoticedViolation = computed(() =>
    workbench.protocol === null
      ? null
      : clientVisibleViolation(violatedChecks(workbench.protocol, workbench.verdicts ?? [])),
  )
  const storedId = computed(() => (workbench.phase === 'done' && !onCall.isShown ? workbench.runId : null))
  const {
    data: stored,
    error,
    pending,
  } = useQuery(
    'runs.summary',
    () => (storedId.value === null ? null : [storedId.value, ...deadlines.parameter(storedId.value)]),
    // A lab's hidden bug (`secret`) may be revealed while its run is open.
    { revision: () => workbench.experiment.secret },
  )
  const witness = useWitness(() =>
    stage.view === 'summary' && storedId.value === null ? firstNoticedViolation.value : null,
  )
  const events = useSummaryEvents()
  const summary = computed<RunNarrative | null>(() => {
    if (workbench.protocol === null || !workbench.hasRun) return null
    if (stored.value !== undefined) return stored.value
    const { experiment, elapsedUs: endUs, measures, verdicts } = workbench
    const counterexample = witness.value.operations
    return summarizeRun({
      experiment,
      narratedEvents: events.value,
      moveRows: workbench.moveRows,
      endUs,
      isRunning: workbench.phase === 'running' || workbench.phase === 'paused',
      isUnfinished: workbench.isUnfinished,
      measures,
      verdicts,
      history: () => [],
      counterexample,
    })
  })
  return { summary, events, error, pending, isStored: computed(() => stored.value !== undefined) }
})

/**
 * The renderer holds only the events near the playhead of a long recorded run. So that its summary does not change
 * with the playhead, the summary's events are fetched separately.
 */
function useSummaryEvents(): ComputedRef<readonly TraceEvent[]> {
  const workbench = useWorkbench()
  const longRunId = computed(() => (workbench.partialFeedOf !== null ? workbench.runId : null))
  async function read(id: string): Promise<readonly TraceEvent[]> {
    const queries = summaryWindowQueries(workbench.measures?.outages ?? [])
    const windows = await Promise.all(queries.map((query) => apiClient().request('runs.window', id, query)))
    return mergeWindows(windows)
  }
  const { data: fetched } = useQuery(read, () => (longRunId.value === null ? null : [longRunId.value]))
  return computed(() => fetched.value ?? workbench.feedEvents)
}
