/** Tracks which node each client talks to. */
import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import { isClient } from '../../../../core/model/identity.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import type { ShownMessages } from './use-messages-in-flight.ts'
import { nearestHomeOf } from '../../../../core/model/settings/sites.ts'
import { ageMaxUs, useRecentMessages } from './use-recent-messages.ts'
import { useOwnRequest } from '../../../stores/run/cluster/own-request.ts'
import { ownClientsIn } from '../../../../core/model/intervention.ts'

export interface ClientLink {
  readonly from: string
  readonly to: string
}

/**
 * A client is linked to the node of its latest request, or to its home node if it asks no other. The latest request is
 * unknown while the messages are sampled.
 */
export function useClientLinks({ frozen, messages }: ShownMessages): ComputedRef<readonly ClientLink[]> {
  const workbench = useWorkbench()
  const own = useOwnRequest()
  const recent = useRecentMessages(() => frozen.value !== null)
  const asked = useAskedNodes(messages)
  return computed((before) => {
    const { nowUs, ids, experiment } = workbench
    const latest = new Map(
      (recent.data.value ?? [])
        .filter(({ sentUs }) => sentUs <= nowUs && nowUs - sentUs <= ageMaxUs)
        .map(({ from, to }) => [from, to]),
    )
    const isPinned = experiment.workload.targeting === 'home'
    const ownHomes = ownClientsIn(experiment, ids)
    const links = own.shownClients.flatMap((from) => {
      const to =
        latest.get(from) ??
        asked.value.get(from) ??
        ownHomes.get(from) ??
        (isPinned ? nearestHomeOf(from, ids, experiment) : null)
      return to === null ? [] : [{ from, to }]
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
