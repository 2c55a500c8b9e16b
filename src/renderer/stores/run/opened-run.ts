/** Loads a recorded run for the workbench. */
import { computed, ref, shallowRef, type ComputedRef, type Ref, type ShallowRef } from 'vue'
import type { EventWindow, RunDetail, WindowQuery } from '../../../contract/run.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { apiClient } from '../../api/api-client.ts'
import { latestOnly } from '../../kit/latest-only.ts'
import { useNotices } from '../ui/notices.ts'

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

/** An open run, with the events around the playhead. */
export interface OpenedRun {
  readonly detail: ShallowRef<RunDetail | null>
  readonly feedWindow: ShallowRef<EventWindow>
  /** The events of the whole run, including at least all fault starts, fault ends and interventions. */
  readonly faultEvents: ShallowRef<readonly TraceEvent[]>
  readonly isLoading: Ref<boolean>
  readonly endUs: ComputedRef<number>
  /** Opens a run; `initialTimeOf` chooses the initial playhead. */
  readonly open: (id: string, initialTimeOf: (opened: RunDetail) => number) => Promise<void>
  /** Opens a branch of the open run without a gap: the parent has the same past, and is shown until the branch is loaded. */
  readonly switchTo: OpenedRun['open']
  /** Loads the feed events around that time. */
  readonly loadAround: (atUs: number) => void
  readonly close: () => void
}

export function createOpenedRun(): OpenedRun {
  const detail = shallowRef<RunDetail | null>(null)
  const feedWindow = shallowRef(emptyWindow)
  const faultEvents = shallowRef<readonly TraceEvent[]>([])
  const isLoading = ref(false)

  function open(id: string, initialTimeOf: (opened: RunDetail) => number): Promise<void> {
    close()
    return switchTo(id, initialTimeOf)
  }

  async function switchTo(id: string, initialTimeOf: (opened: RunDetail) => number): Promise<void> {
    const opened = await apiClient().request('runs.open', id)
    detail.value = opened
    isLoading.value = true
    try {
      await fetchWindow({ id, atUs: initialTimeOf(opened) })
      if (!isShown(id)) return
      const query: WindowQuery = {
        ...feedQuery,
        nearUs: null,
        kinds: ['injected', 'healed', 'intervened', 'supervised'],
      }
      const faults = isFullyLoaded() ? feedWindow.value : await apiClient().request('runs.window', id, query)
      if (isShown(id)) faultEvents.value = faults.events
    } finally {
      isLoading.value = false
    }
  }

  const fetchWindow = latestOnly(async ({ id, atUs }: { readonly id: string; readonly atUs: number }) => {
    const found = await apiClient().request('runs.window', id, { ...feedQuery, nearUs: Math.round(atUs) })
    // The run was closed or replaced during the request.
    if (isShown(id)) feedWindow.value = found
  })

  const isShown = (id: string): boolean => detail.value?.summary.id === id
  const isFullyLoaded = (): boolean => feedWindow.value.events.length === feedWindow.value.of
  function isLoaded(atUs: number): boolean {
    const { events } = feedWindow.value
    return isFullyLoaded() || (atUs >= (events[0]?.timeUs ?? 0) && atUs <= (events.at(-1)?.timeUs ?? 0))
  }

  function loadAround(atUs: number): void {
    if (detail.value !== null && !isLoaded(atUs))
      fetchWindow({ id: detail.value.summary.id, atUs }).catch(useNotices().showError)
  }

  function close(): void {
    detail.value = null
    feedWindow.value = emptyWindow
    faultEvents.value = []
  }

  const endUs = computed(() => detail.value?.summary.durationUs ?? 0)
  return { detail, feedWindow, faultEvents, isLoading, endUs, open, switchTo, loadAround, close }
}
