/** Moves the playhead to a clicked time, event or fault. */
import { useWorkbench } from '../run/workbench.ts'
import { useTimeView } from '../run/time-view.ts'

/** A finished run is paused at that time. A run in progress continues while the views show that time. */
export function usePlayhead(): (atUs: number) => Promise<void> {
  const view = useTimeView()
  const workbench = useWorkbench()
  return async (atUs) => {
    workbench.seek(atUs)
    view.revealPlayhead()
  }
}
