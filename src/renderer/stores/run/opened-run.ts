/** Loads a recorded run for the workbench. */
import { computed, type ComputedRef } from 'vue'
import type { EventWindow, RunDetail, WindowQuery } from '../../../contract/run.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { apiClient } from '../../api/api-client.ts'
import type { ReadError } from '../../kit/read-error.ts'
import { useQuery } from '../host/use-query.ts'

/** The query for a run's feed events from its start, up to a limit. */
const feedQuery: WindowQuery = {
  fromUs: 0,
  untilUs: Number.MAX_SAFE_INTEGER,
  countMax: 20_000,
  nearUs: 0,
  lanes: ['story'],
  kinds: null,
  node: null,
}
const emptyWindow: EventWindow = { before: { nodes: [], faults: [] }, events: [], of: 0 }
const faultQuery: WindowQuery = {
  ...feedQuery,
  nearUs: null,
  kinds: ['injected', 'healed', 'intervened', 'supervised'],
}
const isWhole = ({ events, of }: EventWindow): boolean => events.length === of

/** An open run, with the events around the playhead. */
export interface OpenedRun {
  readonly detail: ComputedRef<RunDetail | null>
  readonly feedWindow: ComputedRef<EventWindow>
  /** The events of the whole run, including at least all fault starts, fault ends and interventions. */
  readonly faultEvents: ComputedRef<readonly TraceEvent[]>
  readonly isLoading: ComputedRef<boolean>
  readonly error: ComputedRef<ReadError | null>
  readonly endUs: ComputedRef<number>
}

interface Opening {
  /** The playhead with which the run opens. */
  readonly initialUs?: (opened: RunDetail) => number
  readonly onOpened?: (opened: RunDetail) => void
  /** A run that stays until the next one is loaded. */
  readonly interimId?: () => string | undefined
}

interface Recording {
  readonly detail: RunDetail
  readonly feed: EventWindow
  readonly faultEvents: readonly TraceEvent[]
}

/** Follows the run with that id, and the playhead in it. */
export function useOpenedRun(
  id: () => string | null,
  atUs: () => number,
  { initialUs = atUs, onOpened, interimId }: Opening = {},
): OpenedRun {
  async function read(run: string): Promise<Recording> {
    const detail = await apiClient().request('runs.open', run)
    const feed = await apiClient().request('runs.window', run, feedNear(initialUs(detail)))
    const faults = isWhole(feed) ? feed : await apiClient().request('runs.window', run, faultQuery)
    return { detail, feed, faultEvents: faults.events }
  }
  const query = useQuery(read, () => (id() === null ? null : [id()!]), {
    onData: ({ detail }) => onOpened?.(detail),
  })
  const shown = computed<Recording | undefined>(
    (before) => query.data.value ?? (before?.detail.summary.id === interimId?.() ? before : undefined),
  )
  const shownId = computed(() => shown.value?.detail.summary.id)
  const isNearOpening = computed(() => shown.value === undefined || covers(shown.value.feed, atUs()))
  const around = useQuery(
    'runs.window',
    () => (isNearOpening.value ? null : [shownId.value!, feedNear(atUs())]),
    {
      subject: () => shownId.value,
      covers: (feed) => covers(feed, atUs()),
    },
  )
  return {
    detail: computed(() => shown.value?.detail ?? null),
    feedWindow: computed(
      () => (isNearOpening.value ? undefined : around.data.value) ?? shown.value?.feed ?? emptyWindow,
    ),
    faultEvents: computed(() => shown.value?.faultEvents ?? []),
    isLoading: query.pending,
    error: query.error,
    endUs: computed(() => shown.value?.detail.summary.durationUs ?? 0),
  }
}

const feedNear = (atUs: number): WindowQuery => ({ ...feedQuery, nearUs: Math.round(atUs) })

function covers(feed: EventWindow, atUs: number): boolean {
  return isWhole(feed) || (atUs >= (feed.events[0]?.timeUs ?? 0) && atUs <= (feed.events.at(-1)?.timeUs ?? 0))
}
