/**
 * The store for the requests that the user has sent in the shown run. The experiment lists them among its interventions
 * (`deeds`). A request is sent when the user clicks, and issued when its client begins it, which is later if that client
 * is busy.
 *
 * An own client (u1, u2, …) is one that was created for such a request, as opposed to the workload's clients. Everything
 * here is as of the playhead, the moment of the run that the screen shows.
 */
import { defineStore } from 'pinia'
import { computed } from 'vue'
import { jsonDifference } from '../../../../core/base/json-difference.ts'
import { clientIds, isOwnClient, type ClientId } from '../../../../core/model/identity.ts'
import { isOwnRequest } from '../../../../core/model/intervention.ts'
import {
  findOperation,
  latestOperations,
  useOperations,
  type ClientOperation,
  type LatestOperation,
} from '../operations.ts'
import { useWorkbench } from '../workbench.ts'
import { stable } from '../../../kit/stable.ts'
import { wrongKindOf } from '../../../../core/narrative/wrong-answer.ts'

/** Requests that are typed during one pause are this close in run time. */
const togetherMs = 1
/** A request's time is in milliseconds, and may be off by a fraction of this once it is converted. */
const roundingUs = 1
/** An own client shows its answer for this long on the screen. */
const answerShownUs = 4_000_000

export const useOwnRequest = defineStore('own-request', () => {
  const workbench = useWorkbench()
  const operations = useOperations()

  const all = computed(() => (workbench.experimentSoFar.deeds ?? []).filter(isOwnRequest))
  /** A long run forgets its old operations. Requests before this time are left out. */
  const knownFromUs = (): number => (operations.isComplete ? 0 : (operations.events[0]?.timeUs ?? Infinity))
  /** The latest request at the playhead. */
  const latest = computed(
    () => all.value.findLast(({ atMs }) => atMs * 1000 < workbench.nowUs + roundingUs) ?? null,
  )
  /**
   * The latest request and those that were sent in the same pause. `issued` is a request's operation, or null until its
   * client has issued it.
   */
  const current = computed(() => {
    const latestMs = latest.value?.atMs ?? Infinity
    const isWithLatest = (atMs: number): boolean => atMs <= latestMs && atMs > latestMs - togetherMs
    const fromUs = knownFromUs()
    return all.value
      .filter(({ atMs }) => isWithLatest(atMs) && atMs * 1000 >= fromUs)
      .map((request) => ({ ...request, issued: issuedFor(request) }))
  })
  /** The operation of the latest request. */
  const issued = computed(() => current.value.at(-1)?.issued ?? null)

  /** The own clients at the playhead, each with the completion of its request; null while that is open. */
  const completions = computed(() => {
    const fromUs = knownFromUs()
    const ends = new Map<ClientId, LatestOperation['completion']>()
    for (const ask of workbench.cluster.deeds ?? [])
      if (ask.kind === 'ask' && isOwnClient(ask.client) && ask.atMs * 1000 >= fromUs)
        ends.set(ask.client, null)
    const atPlayhead = latestOperations(operations.events, [...ends.keys()], workbench.nowUs)
    for (const { client, completion } of atPlayhead) ends.set(client, completion)
    return [...ends]
  })
  /** The own clients whose request is still open, or has ended after that time. */
  const endingAfter = (timeUs: number): ClientId[] =>
    completions.value.flatMap(([client, end]) => (end === null || end.timeUs > timeUs ? client : []))
  const openClients = computed(() => endingAfter(workbench.nowUs))
  /** The last own client whose request has ended without success since the latest Send. */
  const failedClient = computed(() => {
    const sentUs = (latest.value?.atMs ?? 0) * 1000
    return completions.value.findLast(
      ([, end]) => end !== null && end.outcome !== 'ok' && end.timeUs >= sentUs,
    )?.[0]
  })
  /**
   * The clients that are drawn: those of the workload, and the own clients that are waiting or were just answered.
   * An own client stays for longer if its request has failed, or if it is the latest and got a surprising answer.
   */
  const shownClients = stable(() => {
    const { experiment, nowUs, speed } = workbench
    // In slow motion, the same time on the screen is less run time.
    const shownRunUs = answerShownUs * Math.min(1, speed)
    const recent = endingAfter(nowUs - shownRunUs)
    const shownOwnClients = completions.value
      .map(([client]) => client)
      .filter((client) => client === failedClient.value || recent.includes(client))
    const last = issued.value
    const surprised = last !== null && hasSurprisingAnswer(last) ? [last.client] : []
    return [...new Set([...clientIds(experiment.workload.clients), ...shownOwnClients, ...surprised])]
  })

  /** The answer was wrong, or the nodes have chosen another value than the one proposed. */
  function hasSurprisingAnswer(request: ClientOperation): boolean {
    const { operation, completion } = request
    if (!completion) return false
    if (wrongKindOf({ ...request, completion }, workbench.measures?.curves?.reads)) return true
    return operation.f === 'propose' && jsonDifference(operation.value, completion.value) !== null
  }

  /** The operation that the client has issued for this request; null until it has done so. */
  function issuedFor({ client, operation, atMs }: (typeof all.value)[number]): ClientOperation | null {
    const invocation = operations.events.find(
      (event) =>
        event.timeUs > atMs * 1000 - roundingUs &&
        event.kind === 'invoked' &&
        event.client === client &&
        jsonDifference(event.operation, operation) === null,
    )
    return invocation?.kind === 'invoked' ? findOperation(operations.events, client, invocation.op) : null
  }

  /** Whether the client waits for an answer at the playhead, so that a request of the user's has to queue. */
  function isBusy(client: ClientId): boolean {
    const clients = clientIds(workbench.experiment.workload.clients)
    return latestOperations(operations.events, clients, workbench.nowUs).some(
      (one) => one.client === client && one.completion === null,
    )
  }

  return { all, latest, current, isBusy, openClients, shownClients }
})
