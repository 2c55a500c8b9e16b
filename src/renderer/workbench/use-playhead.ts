import { useNotices } from '../shell/notices.ts'
import { useBench } from './bench.ts'
import { useReplay } from './replay.ts'
import { useSelection } from './selection.ts'

/**
 * Goes to a moment, wherever it was pressed: on the time axis, an event, a fault or a line of evidence. A run that is over
 * stands still at it and can be gone through from there; one that goes on does so, while everything shows that moment.
 */
export function usePlayhead(): (atUs: number) => Promise<void> {
  const bench = useBench()
  const replay = useReplay()
  const selection = useSelection()
  const notices = useNotices()
  return async (atUs) => {
    const isKept = bench.mode === 'session' && bench.phase === 'done'
    if (isKept && bench.runId !== null) await replay.open(bench.runId).catch(notices.complain)
    if (bench.mode === 'replay') replay.seek(atUs)
    // What is still to come cannot be shown.
    selection.pinnedUs = bench.mode === 'replay' || atUs >= bench.ranUs ? null : atUs
  }
}
