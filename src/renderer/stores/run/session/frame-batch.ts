/** Batches the frames of a run in progress. */
import type { SessionFrame } from '../../../../contract/session.ts'

/**
 * Handles all waiting frames at once, so that a slow page skips redraws. A busy page runs timers only after several
 * redraws, and a hidden one does not redraw, so whichever comes first handles them.
 */
export function batched(handle: (...frames: readonly SessionFrame[]) => void): (frame: SessionFrame) => void {
  const queued: SessionFrame[] = []
  return (frame) => {
    if (queued.push(frame) > 1) return
    const timer = setTimeout(flush)
    // A paused run still sends frames, which must not keep the page redrawing.
    const redraw = frame.state.phase === 'paused' ? 0 : requestAnimationFrame(flush)
    function flush(): void {
      clearTimeout(timer)
      cancelAnimationFrame(redraw)
      handle(...queued.splice(0))
    }
  }
}
