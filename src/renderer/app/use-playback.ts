/** The playback clock of a run's past. */
import { clamp } from '@vueuse/core'
import { onBeforeUnmount, watch } from 'vue'
import { useReplay } from '../stores/run/replay.ts'
import { MessagePrefetcher } from '../stores/run/cluster/message-prefetcher.ts'
import { useWorkbench } from '../stores/run/workbench.ts'

/** A page that is slow or hidden plays more slowly, so that it skips nothing and the nodes' states keep up. */
const frameMsMax = 100

/** Nothing else advances the playhead during playback. */
export function usePlayback(): void {
  const replay = useReplay()
  const workbench = useWorkbench()
  let prefetcher: MessagePrefetcher
  let frameRequest = 0
  let lastMs = 0

  function tick(nowMs: number): void {
    const { nowUs: fromUs, speed } = workbench
    if (workbench.isPast) workbench.seek(fromUs + clamp(nowMs - lastMs, 0, frameMsMax) * 1000 * speed)
    lastMs = nowMs
    replay.messages = prefetcher.between(fromUs, workbench.nowUs, speed * 1_000_000)
    if (!workbench.isPast || workbench.nowUs >= workbench.endUs) replay.isPlaying = false
    else frameRequest = requestAnimationFrame(tick)
  }

  watch(
    () => (replay.isPlaying ? workbench.runId : null),
    (runId) => {
      cancelAnimationFrame(frameRequest)
      lastMs = performance.now()
      if (runId === null) return
      prefetcher = new MessagePrefetcher(runId)
      frameRequest = requestAnimationFrame(tick)
    },
  )
  onBeforeUnmount(() => cancelAnimationFrame(frameRequest))
}
