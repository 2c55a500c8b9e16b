import { expect, test } from 'vitest'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { experimentUpTo } from '../../../src/renderer/stores/run/moment.ts'

test.each([
  ['are recorded at once', [1000, 2000, 3000], 0, 0],
  ['are recorded 4 ms late', [1000, 2000, 3000], 4000, 0],
  ['are recorded late, and the first event is no longer kept', [1000, 2000, 3000], 4000, 1],
  ['share one pause', [1000, 1000, 1000], 0, 0],
])('Undo leaves exactly the earlier moves if they %s', (_, timesMs, lateUs, firstKept) => {
  const deeds = timesMs.map((atMs, ratePerSecond) => ({ kind: 'traffic', ratePerSecond, atMs }) as const)
  const events = deeds
    .map(({ atMs, ...deed }, i): TraceEvent => ({
      kind: 'intervened',
      deed,
      seq: i + 1,
      timeUs: 1000 * atMs + lateUs,
    }))
    .slice(firstKept)
  const experiment = { ...textbookCluster('raft'), deeds }
  for (const { timeUs, seq } of events)
    expect(experimentUpTo(experiment, events, { atUs: timeUs, seq: seq - 1 }).deeds).toEqual(
      deeds.slice(0, seq - 1),
    )
})
