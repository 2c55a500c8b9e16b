import { driverCapabilities, type Experiment } from '../experiment/experiment.ts'
import type { Measures } from '../measure/measures.ts'
import { duration } from '../protocol/_parts/key-figure.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'

/** The line on what only a live run measures; null for any other run. */
export function liveLine({ driver, recording }: Experiment, { live }: Measures): CatalogueText | null {
  if (live === undefined || !driverCapabilities[driver].hasNodeThreads) return null
  const { syncs, syncMs, restarts, restartMs } = live
  return textFor('result.live', {
    syncs:
      syncMs === null
        ? textFor(recording === 'light' ? 'result.live.unrecorded' : 'result.live.noSync')
        : textFor('result.live.syncs', { count: syncs, time: syncTime(syncMs) }),
    restarts:
      restartMs === null
        ? textFor('result.live.noRestart')
        : textFor('result.live.restarts', { count: restarts, time: duration(1000 * restartMs) }),
  })
}

/** A disk in memory syncs in much less than 0.1 ms. */
function syncTime(ms: number): CatalogueText {
  return ms < 1 ? textFor('story.milliseconds', { value: ms.toFixed(2) }) : duration(1000 * ms)
}
