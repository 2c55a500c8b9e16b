/** Moves the playhead to a clicked time, event or fault. */
import { useNotices } from '../../shell/notices.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { useReplay } from '../stores/replay.ts'
import { useSelection } from '../stores/selection.ts'
import { useTimeView } from './time-view.ts'

/**
 * A finished run is paused at that moment. A run in progress continues while the views show it. `zooms`: the moment
 * is an event, so an open space-time diagram zooms to it.
 */
export function usePlayhead({ zooms = true }: { readonly zooms?: boolean } = {}): (
  atUs: number,
) => Promise<void> {
  const view = useTimeView()
  const bench = useWorkbench()
  const replay = useReplay()
  const selection = useSelection()
  const notices = useNotices()
  return async (atUs) => {
    const isKept = bench.mode === 'session' && bench.phase === 'done'
    if (isKept && bench.runId !== null)
      await replay.open(bench.runId, Math.min(atUs, bench.ranUs)).catch(notices.complain)
    if (bench.mode === 'replay') replay.seek(atUs)
    // The future cannot be shown.
    selection.pinnedUs = bench.mode === 'replay' || atUs >= bench.ranUs ? null : atUs
    view.revealPlayhead()
    if (zooms) view.requestFocus()
  }
}
