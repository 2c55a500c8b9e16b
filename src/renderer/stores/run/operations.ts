/** The store for the client operations of the shown run. */
import { defineStore } from 'pinia'
import { computed } from 'vue'
import type { ClientId } from '../../../core/model/identity.ts'
import type { Operation } from '../../../core/model/operation.ts'
import type { EventOf, TraceEvent } from '../../../core/trace/event.ts'
import { useWorkbench } from './workbench.ts'
import { useSession } from './session/session.ts'
import { useQuery } from '../host/use-query.ts'
import { splitAt } from './moment.ts'

/** The events around the playhead that are loaded from a recorded run. */
const windowQuery = {
  fromUs: 0,
  untilUs: Number.MAX_SAFE_INTEGER,
  countMax: 4_000,
  lanes: ['operations'],
  kinds: null,
  node: null,
} as const

/** The operations up to the playhead. For a long recorded run, only the latest ones. */
export const useOperations = defineStore('operations', () => {
  const workbench = useWorkbench()
  const session = useSession()
  /**
   * The run whose recording is read: a saved run, or a running one whose buffered operations at the playhead have
   * expired.
   */
  const recordedId = computed(() => (workbench.nowUs <= workbench.storedUntilUs ? workbench.runId : null))

  const { data: recorded } = useQuery(
    'runs.window',
    () =>
      recordedId.value === null
        ? null
        : [recordedId.value, { ...windowQuery, nearUs: Math.round(workbench.nowUs) }],
    {
      subject: () => recordedId.value,
      covers: ({ events, of: total }) =>
        events.length === total ||
        (workbench.nowUs >= events[0]!.timeUs && workbench.nowUs <= events.at(-1)!.timeUs),
    },
  )

  /** The invocations and completions, in time order. In a recorded run, some may be later than the playhead. */
  const events = computed<readonly TraceEvent[]>(() =>
    splitAt(
      recordedId.value !== null ? (recorded.value?.events ?? []) : workbench.hasRun ? session.operations : [],
      workbench.split,
    ),
  )
  /** Whether a client without an event in `events` has sent no request. */
  const isComplete = computed(() =>
    recordedId.value === null
      ? session.expired.untilUs <= 0
      : recorded.value?.events.length === recorded.value?.of,
  )
  return { events, isComplete }
})

/** A client operation, complete or pending. */
export interface ClientOperation {
  readonly client: ClientId
  /** The client's number for it. */
  readonly op: number
  readonly operation: Operation
  readonly sinceUs: number
  /** Null while it is pending. */
  readonly completion: EventOf<'completed'> | null
}

/** The client's operation with that number, if the events contain it. */
export function findOperation(
  events: readonly TraceEvent[],
  client: ClientId,
  op: number,
): ClientOperation | null {
  const matching = events.filter(
    (event): event is EventOf<'invoked' | 'completed'> =>
      (event.kind === 'invoked' || event.kind === 'completed') && event.client === client && event.op === op,
  )
  const [invocation] = matching
  if (invocation?.kind !== 'invoked') return null
  const completion =
    matching.find((event): event is EventOf<'completed'> => event.kind === 'completed') ?? null
  return { client, op, operation: invocation.operation, sinceUs: invocation.timeUs, completion }
}

export interface LatestOperation extends ClientOperation {
  /** How a pending operation ends, if the events after that time contain its end. */
  readonly laterCompletion: EventOf<'completed'> | null
}

/** The latest operation of each of these clients up to that time, in client order. */
export function latestOperations(
  events: readonly TraceEvent[],
  clients: readonly ClientId[],
  untilUs: number,
): LatestOperation[] {
  const wanted = new Set(clients)
  const found = new Map<ClientId, LatestOperation>()
  const completions = new Map<ClientId, EventOf<'completed'>>()
  const laterCompletions = new Map<ClientId, EventOf<'completed'>>()
  for (let i = events.length - 1; i >= 0 && found.size < clients.length; i--) {
    const event = events[i]!
    if (event.kind !== 'invoked' && event.kind !== 'completed') continue
    const { client, op } = event
    if (!wanted.has(client)) continue
    if (event.timeUs > untilUs) {
      if (event.kind === 'completed') laterCompletions.set(client, event)
      continue
    }
    if (found.has(client)) continue
    if (event.kind === 'completed') {
      completions.getOrInsert(client, event)
      continue
    }
    const last = completions.get(client)
    const next = laterCompletions.get(client)
    found.set(client, {
      client,
      op,
      operation: event.operation,
      sinceUs: event.timeUs,
      completion: last?.op === op ? last : null,
      laterCompletion: next?.op === op ? next : null,
    })
  }
  return clients.flatMap((client) => found.get(client) ?? [])
}
