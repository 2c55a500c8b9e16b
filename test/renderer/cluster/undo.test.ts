import { expect, test, vi } from 'vitest'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { t } from '../../../src/renderer/kit/text/text.ts'
import { useUndo } from '../../../src/renderer/stores/run/moves/undo.ts'
import { useReplay } from '../../../src/renderer/stores/run/replay.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { useTimeView } from '../../../src/renderer/stores/run/time-view.ts'
import { useWorkbench } from '../../../src/renderer/stores/run/workbench.ts'
import { useNotices } from '../../../src/renderer/stores/ui/notices.ts'
import { fakeApp } from '../fake-app.ts'
import { installApp } from '../mounted.ts'
import { runDetail } from '../samples.ts'

const moves = [300_000, 600_000, 600_000, 1_100_000].map((timeUs, i) => {
  const deed = { kind: 'traffic', ratePerSecond: i } as const
  const event: TraceEvent = { kind: 'intervened', deed, timeUs, seq: 10 * (i + 1) }
  return { event, before: { atUs: timeUs, seq: event.seq - 1 } }
})

async function openRun(readMoves = async () => moves): Promise<void> {
  installApp(
    fakeApp({
      'runs.open': async () => runDetail(),
      'runs.window': async () => ({ before: { nodes: [], faults: [] }, events: [], of: 0 }),
      'runs.moves': readMoves,
    }),
  )
  await useReplay().open('run-1', 700_000)
}

test('each Undo stops the replay before one more move that precedes the playhead, also within one pause', async () => {
  await openRun()
  useReplay().isPlaying = true
  for (const index of [2, 1, 0, 0]) {
    await useUndo().undo()
    expect([useWorkbench().moment, useReplay().isPlaying]).toEqual([moves[index]!.before, false])
  }
})

test('Undo shows its moment until the playhead moves, and says when no move is left', async () => {
  await openRun()
  const reveal = vi.spyOn(useTimeView(), 'revealPlayhead')
  await Promise.all([useUndo().undo(), useUndo().undo()])
  expect([useWorkbench().moment, useUndo().isUndone]).toEqual([moves[1]!.before, true])
  expect(reveal).toHaveBeenCalled()
  useWorkbench().seek(100_000)
  expect(useUndo().isUndone).toBe(false)
  await useUndo().undo()
  expect(useNotices().notices).toMatchObject([{ text: t('bench.noMove') }])
})

test('Undo stays put if the moves cannot be read again, or while the run is being continued', async () => {
  const read = vi.fn(async () => moves)
  await openRun(read)
  await useUndo().undo()
  read.mockRejectedValue(new Error('Unreadable'))
  await useUndo().undo()
  read.mockResolvedValue(moves)
  vi.spyOn(useSession(), 'isContinuing', 'get').mockReturnValue(true)
  await useUndo().undo()
  expect([useWorkbench().moment, useNotices().notices.at(-1)!.text]).toEqual([
    moves[2]!.before,
    t('bench.continuing'),
  ])
})
