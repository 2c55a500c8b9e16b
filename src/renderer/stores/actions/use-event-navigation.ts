/** Moves the playhead from event to event. */
import { isOwnRequest } from '../../../core/model/intervention.ts'
import { narrate } from '../../../core/narrative/narration.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { useWorkbench } from '../run/workbench.ts'
import { usePlayhead } from './use-playhead.ts'

export interface EventNavigation {
  /** Goes to the next (1) or previous (-1) event; with `majorOnly`, to a fault or violation only. */
  readonly go: (direction: 1 | -1, majorOnly?: boolean) => void
}

export function useEventNavigation(): EventNavigation {
  const workbench = useWorkbench()
  const seek = usePlayhead()
  return {
    go(direction, majorOnly = false) {
      const violationTimes = (workbench.verdicts ?? []).flatMap(({ atUs }) => atUs ?? [])
      const timesUs = majorOnly
        ? [...workbench.faultEvents.filter(isMajor).map(({ timeUs }) => timeUs), ...violationTimes]
        : workbench.feedEvents.flatMap((event) =>
            narrate(event, workbench.explain).length > 0 ? event.timeUs : [],
          )
      const candidates = timesUs.filter((atUs) => (atUs - Math.round(workbench.nowUs)) * direction > 0)
      const next = direction === 1 ? Math.min(...candidates) : Math.max(...candidates)
      if (candidates.length > 0) void seek(next)
    },
  }
}

/** Whether a fault starts or ends. As on the charts, an intervention counts as one, unless it is the user's own request. */
function isMajor(event: TraceEvent): boolean {
  if (event.kind === 'intervened') return !isOwnRequest(event.deed)
  return event.kind === 'injected' || event.kind === 'healed'
}
