/**
 * Several clients may be overdue at once, but the heading above the cluster explains only one wait: the leading wait. A
 * wait's chain leads from node to node up to an obstacle, such as a crash.
 *
 * During playback the waits change faster than anyone can read. So `choose` keeps its previous choice if the new one would
 * say less, and each choice then stays on the screen long enough to be read (`mayStay`).
 */
import { computed, type ComputedRef, type Ref } from 'vue'
import { isOwnClient, type ClientId } from '../../../../core/model/identity.ts'
import {
  blockedSources,
  clientWaitPrefix,
  isClientWait,
  type WaitChain,
  type WaitingRequest,
} from '../../../../core/model/results/wait-chain.ts'
import type { OverdueClient } from '../../../../core/narrative/overdue-clients.ts'
import { stable } from '../../../kit/stable.ts'
import { useHeld } from '../../../kit/use-held.ts'
import { useOperations } from '../operations.ts'
import { useWorkbench } from '../workbench.ts'

export interface ClientWait extends OverdueClient {
  readonly chain: WaitChain
  /** The request that the chain explains. Its client may have gone on to another since. */
  readonly request: Pick<WaitingRequest, 'client' | 'seq' | 'operation'>
}

export interface LeadingWait extends ClientWait {
  /** The user has sent the request. */
  readonly isUserRequest: boolean
  /** The user has pinned its client, by clicking it. */
  readonly isPinned: boolean
  /** The request has ended without an answer, so the chain describes the past. */
  readonly hasEnded: boolean
}

interface Candidates {
  readonly overdue: Readonly<Ref<readonly OverdueClient[]>>
  /** The overdue clients whose wait has a known reason. */
  readonly explained: Readonly<Ref<readonly ClientWait[]>>
  readonly clientsWithUserRequest: Readonly<Ref<readonly ClientId[]>>
  readonly pinnedClient: Readonly<Ref<ClientId | null>>
}

interface Choice extends Pick<ClientWait, 'client' | 'chain' | 'request'> {
  /** The number of fault events in the run when it was chosen. If that has changed, the wait may have another cause. */
  readonly faultCount: number
}

export function useLeadingWait({
  overdue,
  explained,
  clientsWithUserRequest,
  pinnedClient,
}: Candidates): ComputedRef<LeadingWait | null> {
  const workbench = useWorkbench()
  const operations = useOperations()

  const isPinned = (client: ClientId): boolean => client === pinnedClient.value
  const hasUserRequest = (client: ClientId): boolean => clientsWithUserRequest.value.includes(client)
  const overdueOf = (id: ClientId): OverdueClient | undefined =>
    overdue.value.find(({ client }) => client === id)

  function mostRelevantWait(previousClient: ClientId | undefined): ClientWait | undefined {
    return (
      explained.value.find(({ client }) => isPinned(client)) ??
      explained.value.find(({ client }) => hasUserRequest(client)) ??
      workloadWait(explained.value, previousClient)
    )
  }

  /** Only during playback is an earlier choice kept, and only while its client is overdue. */
  function canKeep(choice: Choice): boolean {
    return workbench.isPlaying && overdueOf(choice.client) !== undefined
  }

  function choose(previous: Choice | null): Choice | null {
    const wait = mostRelevantWait(previous?.client)
    const faultCount = workbench.faultEvents.length
    const next = wait ? { client: wait.client, chain: wait.chain, request: wait.request, faultCount } : null
    if (previous === null || !canKeep(previous)) return next
    // Between two attempts a client has no wait for an instant. The heading must not flicker then.
    if (next === null) return previous
    // Nor may it leave a pinned client in that instant.
    if (next.client !== previous.client) return isPinned(previous.client) ? previous : next
    return addsNothing(next, previous) ? previous : next
  }

  const latestChoice = stable<Choice | null>((previous) => choose(previous ?? null))

  /** Whether the shown choice may delay the latest one. An action of the user's takes effect at once. */
  function mayStay(shown: Choice | null): boolean {
    if (shown === null || !canKeep(shown)) return false
    const nextClient = latestChoice.value?.client
    if (nextClient === undefined || nextClient === shown.client) return true
    const isNewUserRequest = hasUserRequest(nextClient) && !hasUserRequest(shown.client)
    return !isPinned(nextClient) && !isNewUserRequest
  }

  const shownChoice = useHeld(() => latestChoice.value, mayStay)

  function hasEnded({ client, seq }: ClientWait['request']): boolean {
    const lastEvent = operations.events.findLast(
      (event) =>
        (event.kind === 'invoked' || event.kind === 'completed') &&
        event.client === client &&
        event.timeUs <= workbench.nowUs,
    )
    return lastEvent?.kind !== 'invoked' || lastEvent.op !== seq
  }

  return computed(() => {
    if (shownChoice.value === null) return null
    const { client, chain, request } = shownChoice.value
    const waiting = overdueOf(client)
    if (waiting === undefined) return null
    return {
      ...waiting,
      chain,
      request,
      isUserRequest: hasUserRequest(client),
      isPinned: isPinned(client),
      hasEnded: hasEnded(request),
    }
  })
}

/** The wait of one of the workload's clients (c1, c2, …), if possible of the same client as before. */
function workloadWait(
  waits: readonly ClientWait[],
  previousClient: ClientId | undefined,
): ClientWait | undefined {
  const ofWorkload = waits.filter(({ client }) => !isOwnClient(client))
  // A wait that a node states says more than one that only the client sees.
  const statedByNodes = ofWorkload.filter(({ chain }) => !isClientWait(chain))
  const candidates = statedByNodes.length > 0 ? statedByNodes : ofWorkload
  return candidates.find(({ client }) => client === previousClient) ?? candidates[0]
}

/** Whether a client's next wait says less about the same cause than its earlier one. */
function addsNothing(next: Choice, earlier: Choice): boolean {
  const hasSameFaults = next.faultCount === earlier.faultCount
  if (hasSameFaults && endsInRefusal(next.chain, earlier.chain)) return true
  return repeatsObstacle(next.chain, earlier.chain)
}

/**
 * Whether the new chain only says that a node has refused the request, where the earlier one said which obstacle that node
 * was waiting behind. For example:
 *
 * - earlier: n1 needs votes from n2 and n3, which have crashed.
 * - new: n1 has refused the request.
 */
function endsInRefusal([step]: WaitChain, earlier: WaitChain): boolean {
  const isRefusal = step!.kind === `${clientWaitPrefix}refused`
  return isRefusal && step!.node === earlier[0]!.node && blockedSources(earlier).length > 0
}

/**
 * Whether the new chain only says that the client asks a node behind an obstacle, which the earlier chain has already
 * named. For example:
 *
 * - earlier: n2 redirects the request to its leader n1, which has crashed.
 * - new: the client asks n1, which has crashed.
 */
function repeatsObstacle(chain: WaitChain, earlier: WaitChain): boolean {
  const [asked] = blockedSources(chain)
  if (asked === undefined || !isClientWait(chain) || isClientWait(earlier)) return false
  return blockedSources(earlier).some(
    ({ node, obstacle }) => node === asked.node && obstacle === asked.obstacle,
  )
}
