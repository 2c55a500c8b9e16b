import type { TraceEvent } from '../../../core/trace/event.ts'
import { useQuery, type Query } from '../host/use-query.ts'

/** Every change of a node's status or role in a saved run, of which the renderer may hold only a part. */
export function useClusterEvents(runId: () => string | null): Query<readonly TraceEvent[]> {
  return useQuery('runs.clusterEvents', () => (runId() === null ? null : [runId()!]))
}
