import { expect, test } from 'vitest'
import type { DueMove } from '../../../src/core/driver/script.ts'
import {
  ScriptController,
  type ScriptControllerSetup,
} from '../../../src/drivers/live/control/script-controller.ts'

test.each([
  [1, ['f1']],
  [3, ['f1', 'f2', 'f3']],
])('a live run that is stopped after move %i of three makes no more, and lets go', async (count, healed) => {
  const made: string[] = []
  const isRunning = (): boolean => made.length < count
  let turnCount = 0
  const controller = new ScriptController({
    data: { protocol: { id: 'raft', module: null, detector: null }, moments: [] },
    clock: { nowUs: () => 1_000 },
    halt: {},
    isRunning,
    make: async (take: () => readonly DueMove[]) => {
      if (++turnCount > 10) throw new Error('The script keeps taking turns.')
      for (const { move } of take()) if (move.kind === 'heal') made.push(move.fault)
    },
  } as unknown as ScriptControllerSetup)
  await controller.play(
    ['f1', 'f2', 'f3'].map((fault) => ({ kind: 'heal', fault, atMs: 0 })),
    null,
  )
  expect(made).toEqual(healed)
})
