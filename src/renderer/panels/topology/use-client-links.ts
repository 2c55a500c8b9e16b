/** Tracks which node each client talks to. */
import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import type { MessageMark } from '../../../contract/session.ts'
import { clientIds, isClient } from '../../../core/model/identity.ts'
import { apiClient } from '../../api/api-client.ts'
import { latestOnly } from '../../kit/latest-only.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useClientSides } from './use-client-sides.ts'
import type { ShownMessages } from './use-messages-in-flight.ts'
import { nearestHomeOf } from '../../../core/model/settings/sites.ts'
import { throttled } from '../../kit/scoped-timing.ts'

export interface ClientLink {
  readonly from: string
  readonly to: string
}

/** An older message no longer says whom the client talks to. */
const ageMaxUs = 2_000_000
/** More clients than this are drawn as one. */
const clientsMax = 16
/** Late replies from other nodes can follow a client's last request. */
const messagesMax = 10
/** Each client costs a request, and the server limits their rate. */
const fetchIntervalMs = 300

/**
 * A client is linked to the node of its latest request, or to its home node if it asks no other. The latest request is
 * unknown while the messages are sampled. A link that a partition cuts is left out.
 */
export function useClientLinks({ frozen, messages }: ShownMessages): ComputedRef<readonly ClientLink[]> {
  const workbench = useWorkbench()
  const sides = useClientSides()
  const recent = useRecentMessages(() => frozen.value !== null)
  const asked = useAskedNodes(messages)
  return computed((before) => {
    const { nowUs, ids, experiment } = workbench
    const latest = new Map(
      recent.value
        .filter(({ sentUs }) => sentUs <= nowUs && nowUs - sentUs <= ageMaxUs)
        .map(({ from, to }) => [from, to]),
    )
    const isPinned = experiment.workload.targeting === 'home'
    const links = clientIds(experiment.workload.clients).flatMap((from) => {
      const to =
        latest.get(from) ?? asked.value.get(from) ?? (isPinned ? nearestHomeOf(from, ids, experiment) : null)
      return to !== null && (sides.value.get(from)?.includes(to) ?? true) ? [{ from, to }] : []
    })
    return before !== undefined && JSON.stringify(before) === JSON.stringify(links) ? before : links
  })
}

/** The node of each client's last request in the messages that have played since the last sample or jump. */
function useAskedNodes(messages: ShownMessages['messages']): Readonly<Ref<ReadonlyMap<string, string>>> {
  const workbench = useWorkbench()
  const asked = shallowRef<ReadonlyMap<string, string>>(new Map())
  watch([() => workbench.runId, () => workbench.isPast], () => (asked.value = new Map()))
  watch(messages, ({ sample, of: total }) => {
    const requests = sample.filter(({ from }) => isClient(from)).map(({ from, to }) => [from, to] as const)
    if (total > sample.length || workbench.isPast)
      asked.value = asked.value.size === 0 ? asked.value : new Map()
    else if (requests.length > 0) asked.value = new Map([...asked.value, ...requests])
  })
  return asked
}

/** Each client's last request before a playhead that stands in the past. A sample of all messages could miss it. */
function useRecentMessages(isStill: () => boolean): Readonly<Ref<readonly MessageMark[]>> {
  const workbench = useWorkbench()
  const recent = shallowRef<readonly MessageMark[]>([])
  const stillRunId = computed(() => (isStill() ? workbench.pastRunId : null))
  const fetchRecent = latestOnly(
    async ({ id, untilUs }: { readonly id: string; readonly untilUs: number }) => {
      const query = { fromUs: Math.max(0, untilUs - ageMaxUs), untilUs, countMax: messagesMax }
      const clients = clientIds(Math.min(clientsMax, workbench.experiment.workload.clients))
      const found = await Promise.all(
        clients.map((node) => apiClient().request('runs.messages', id, { ...query, node })),
      )
      if (stillRunId.value === id)
        recent.value = found.flatMap(({ sample }) => sample.find(({ from }) => isClient(from)) ?? [])
    },
  )
  // The same failure is reported for the messages in flight.
  const refresh = throttled(
    fetchIntervalMs,
    (id: string, nowUs: number) =>
      void fetchRecent({ id, untilUs: Math.round(nowUs) }).catch(() => undefined),
  )
  watch(
    [stillRunId, () => workbench.nowUs],
    ([id, nowUs], [idBefore]) => {
      if (id !== idBefore) recent.value = []
      if (id !== null) refresh(id, nowUs)
    },
    { immediate: true },
  )
  return recent
}
