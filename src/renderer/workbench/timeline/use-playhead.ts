import { useNotices } from '../../shell/notices.ts'
import { useWorkbench } from '../stores/workbench.ts'
import { useReplay } from '../stores/replay.ts'
import { useSelection } from '../stores/selection.ts'
import { useTimeView } from './time-view.ts'

/**
 * Goes to a moment, wherever it was pressed: on the time axis, an event, a fault or a line of evidence. A run that is over
 * stands still at it and can be gone through from there; one that goes on does so, while everything shows that moment.
 * `zooms`: the moment is an event, so an open space-time diagram zooms to it.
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
    // What is still to come cannot be shown.
    selection.pinnedUs = bench.mode === 'replay' || atUs >= bench.ranUs ? null : atUs
    view.revealPlayhead()
    if (zooms) view.requestFocus()
  }
}
