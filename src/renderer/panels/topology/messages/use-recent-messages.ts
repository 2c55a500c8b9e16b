import { computed } from 'vue'
import type { MessageMark } from '../../../../contract/session.ts'
import { isClient } from '../../../../core/model/identity.ts'
import { apiClient } from '../../../api/api-client.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import { useQuery, type Query } from '../../../stores/host/use-query.ts'
import { useOwnRequest } from '../../../stores/run/cluster/own-request.ts'

/** An older message no longer says whom the client talks to. */
export const ageMaxUs = 2_000_000
/** More clients than this are drawn as one. */
const clientsMax = 16
/** Late replies from other nodes can follow a client's last request. */
const messagesMax = 10
/** Each client costs a request, and the server limits their rate. */
const fetchIntervalMs = 300

/** Each client's last request before a playhead that stands in the past. A sample of all messages could miss it. */
export function useRecentMessages(isStill: () => boolean): Query<readonly MessageMark[]> {
  const workbench = useWorkbench()
  const own = useOwnRequest()
  const stillRunId = computed(() => (isStill() ? workbench.pastRunId : null))
  async function read(id: string, untilUs: number): Promise<readonly MessageMark[]> {
    const query = { fromUs: Math.max(0, untilUs - ageMaxUs), untilUs, countMax: messagesMax }
    const clients = own.shownClients.slice(0, clientsMax)
    const found = await Promise.all(
      clients.map((node) => apiClient().request('runs.messages', id, { ...query, node })),
    )
    return found.flatMap(({ sample }) => sample.find(({ from }) => isClient(from)) ?? [])
  }
  return useQuery(
    read,
    () => (stillRunId.value === null ? null : [stillRunId.value, Math.round(workbench.nowUs)]),
    { subject: () => stillRunId.value, intervalMs: fetchIntervalMs },
  )
}
