import { expect, test } from 'vitest'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { useReplay } from '../../src/renderer/stores/run/replay.ts'
import { useUndo } from '../../src/renderer/stores/run/undo.ts'
import { useWorkbench } from '../../src/renderer/stores/run/workbench.ts'
import { fakeApp } from './fake-app.ts'
import { installApp } from './mounted.ts'
import { runDetail } from './samples.ts'

test('each Undo stops the replay before one more move that precedes the playhead, also within one pause', async () => {
  const moves = [300_000, 600_000, 600_000, 1_100_000].map((timeUs, i) => {
    const deed = { kind: 'traffic', ratePerSecond: i } as const
    const event: TraceEvent = { kind: 'intervened', deed, timeUs, seq: 10 * (i + 1) }
    return { event, before: { atUs: timeUs, seq: event.seq - 1 } }
  })
  installApp(
    fakeApp({
      'runs.open': async () => runDetail(),
      'runs.window': async () => ({ before: { nodes: [], faults: [] }, events: [], of: 0 }),
      'runs.moves': async () => moves,
    }),
  )
  await useReplay().open('run-1', 700_000)
  useReplay().isPlaying = true
  for (const index of [2, 1, 0, 0]) {
    await useUndo().undo()
    expect([useWorkbench().moment, useReplay().isPlaying]).toEqual([moves[index]!.before, false])
  }
})
