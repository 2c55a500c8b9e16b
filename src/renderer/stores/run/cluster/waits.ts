/**
 * The store for what the overdue clients are waiting for at the playhead, the moment of the run that the screen shows. A
 * client is overdue once it has gone unanswered for longer than the run's deadline. The host finds the reason by replaying
 * the run, so it is asked only while there is such a client.
 */
import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import { isOwnClient, type ClientId } from '../../../../core/model/identity.ts'
import type { WaitQuery } from '../../../../core/model/results/wait-chain.ts'
import { overdueClients } from '../../../../core/narrative/overdue-clients.ts'
import { apiClient } from '../../../api/api-client.ts'
import { stable } from '../../../kit/stable.ts'
import { useQuery } from '../../host/use-query.ts'
import { useOnCall } from '../on-call.ts'
import { useOperations } from '../operations.ts'
import { useWorkbench } from '../workbench.ts'
import { useDemonstration } from './demonstration.ts'
import { useOwnRequest } from './own-request.ts'
import { useLeadingWait, type ClientWait } from './use-leading-wait.ts'

export const waitRefreshMs = 300
/** While the run plays at real speed or faster, a shorter wait would be over before it could be read. */
const readableUs = 500_000
/** An answer about a time further than this from the playhead is out of date. */
const lagMaxUs = 2_000_000

export const useWaits = defineStore('waits', () => {
  const workbench = useWorkbench()
  const operations = useOperations()
  const onCall = useOnCall()
  const userRequests = useOwnRequest()
  const demonstration = useDemonstration()

  const deadlineMs = computed(() => workbench.measures?.deadlineMs ?? null)
  /**
   * The clients that carry the user's latest requests. The user's own clients (u1, u2, …) send nothing else, so they
   * always count. A client of the workload (c1, c2, …) counts only while the user's request is open.
   */
  const clientsWithUserRequest = stable(() =>
    userRequests.current.flatMap(({ client, issued }) => {
      const isOpen = issued !== null && (issued.completion?.timeUs ?? Infinity) > workbench.nowUs
      return isOpen || isOwnClient(client) ? client : []
    }),
  )
  /**
   * The question to the host, or null if waits cannot be shown. They are hidden while the student is on call in a lab's
   * incident, because they would give away the fault that the student has to find.
   */
  const query = computed((): WaitQuery | null => {
    const { phase, isLightRecording, isAfterWorkload, moment } = workbench
    const hasFullTrace =
      workbench.protocol !== null && phase !== 'failed' && phase !== 'starting' && !isLightRecording
    if (!hasFullTrace || onCall.isShown || isAfterWorkload || deadlineMs.value === null) return null
    const seq = moment.seq === undefined ? {} : { seq: moment.seq }
    return { timeUs: moment.atUs, ...seq, deadlineMs: deadlineMs.value }
  })
  /** The overdue clients: those with a request of the user's first, and then the longest waiting. */
  const overdue = computed(() => {
    const { isPlaying, speed, nowUs } = workbench
    if (query.value === null) return []
    const deadlineUs = 1000 * query.value.deadlineMs
    // The user watches their own request, so it is overdue at the deadline. The workload's brief waits would only flicker.
    const userLimit = { nowUs, overdueUs: deadlineUs }
    const playsFast = isPlaying && speed >= 1
    const workloadLimit = { nowUs, overdueUs: playsFast ? Math.max(deadlineUs, readableUs) : deadlineUs }
    const workloadClients = userRequests.shownClients.filter(
      (id) => !clientsWithUserRequest.value.includes(id),
    )
    return [
      ...overdueClients(operations.events, clientsWithUserRequest.value, userLimit),
      ...overdueClients(operations.events, workloadClients, workloadLimit),
    ]
  })

  async function read(id: string, asked: WaitQuery) {
    return { atUs: asked.timeUs, requests: await apiClient().request('runs.waits', id, asked) }
  }
  const { data } = useQuery(
    read,
    () => {
      const { runId } = workbench
      return runId === null || overdue.value.length === 0
        ? null
        : ([runId, query.value!] as [string, WaitQuery])
    },
    {
      subject: () => workbench.runId,
      // The last events of a run that was just paused reach the recording a little later. While the playhead is at the
      // run's newest moment, the host is therefore asked again whenever the recording covers more.
      revision: () => workbench.isAtNow && workbench.coverage,
      intervalMs: waitRefreshMs,
    },
  )

  /** The overdue clients whose wait has a known reason. */
  const explained = computed((): ClientWait[] => {
    if (!data.value) return []
    const { atUs, requests } = data.value
    const lagUs = workbench.nowUs - atUs
    // Times are rounded to whole microseconds.
    const isAboutFuture = lagUs < -1
    if (isAboutFuture || lagUs > lagMaxUs) return []
    return overdue.value.flatMap((waiting) => {
      // The host's answer may lag, and be about a request from before the client's present wait.
      const unansweredSinceUs = waiting.sinceUs
      const found = requests.find(
        ({ client, sinceUs: requestStartUs }) =>
          client === waiting.client && requestStartUs >= unansweredSinceUs,
      )
      if (found === undefined) return []
      const { client, seq, operation, chain } = found
      return { ...waiting, chain, request: { client, seq, operation } }
    })
  })
  const isOverdue = (id: ClientId): boolean => overdue.value.some(({ client }) => client === id)

  /** A click on an overdue client pins it, so that its wait is shown until it is served or the user sends a request. */
  const pinnedClient = shallowRef<ClientId | null>(null)
  function togglePin(client: ClientId): void {
    pinnedClient.value = pinnedClient.value === client ? null : client
  }
  watch([() => workbench.runId, () => userRequests.latest?.atMs], () => (pinnedClient.value = null))
  watch(
    () => pinnedClient.value !== null && !isOverdue(pinnedClient.value),
    (isServed) => {
      if (isServed) pinnedClient.value = null
    },
  )

  /** The one wait that is worth showing, of all that there are. */
  const leading = useLeadingWait({ overdue, explained, clientsWithUserRequest, pinnedClient })
  /** The heading above the cluster sets this while it shows something more urgent than a wait, such as a violation. */
  const isLeadingHidden = shallowRef(false)
  /**
   * The wait that the panels highlight, in the colour `--wait`. It is `leading`, or null while the heading shows something
   * else or a demonstration is playing.
   */
  const highlighted = computed(() =>
    isLeadingHidden.value || demonstration.atPlayhead ? null : leading.value,
  )
  return { query, isOverdue, pinnedClient, togglePin, leading, isLeadingHidden, highlighted }
})
