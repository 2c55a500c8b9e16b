import { spawn } from 'node:child_process'
import { expect, onTestFinished, test } from 'vitest'
import { restartChecksOf } from '../../src/core/lab/checks/restart-check.ts'
import { readLabs } from '../../src/host/labs/labs.ts'
import { LiveStepPlayer } from '../runtime/server/live-step-player.ts'
import { startServer } from '../integration/server-process.ts'
import { scaledTimeout } from '../patience.ts'
import { isSoak } from '../soak.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

const builtInSteps = (isSoak ? readLabs((problem) => expect(problem).toBeUndefined()) : []).flatMap(
  ({ id, steps }) =>
    steps.filter((step) => restartChecksOf(step).length > 0).map((step) => [id, step.id] as const),
)

test.runIf(isSoak)(
  'beside four busy processes, each built-in live step passes ten times of ten, and fails if the student does nothing',
  { timeout: scaledTimeout(1_200_000) },
  async () => {
    expect(builtInSteps.length).toBeGreaterThanOrEqual(6)
    const busy = Array.from({ length: 4 }, () =>
      spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' }),
    )
    onTestFinished(() => busy.forEach((child) => child.kill('SIGKILL')))
    const waiting = [...builtInSteps]
    const takeInTurn = async (): Promise<void> => {
      for (let ids = waiting.shift(); ids !== undefined; ids = waiting.shift())
        expect.soft(await tenPasses(...ids).catch(String), ids.join(' ')).toEqual({ idle: false, passes: 10 })
    }
    await Promise.all(Array.from({ length: 4 }, takeInTurn))
  },
)

/** Whether a run without any action passes, and how many of ten runs that follow the checklist do. */
async function tenPasses(lab: string, step: string): Promise<{ idle: boolean; passes: number }> {
  const player = await LiveStepPlayer.open(await startServer(scratchFolder()), lab, step)
  await player.run()
  await player.viewWith(({ candidates }) => candidates.length > 0)
  const idle = (await player.finishAndCheck()).passed
  let passes = 0
  for (let round = 0; round < 10; round++) {
    await player.run()
    await player.crashAndRestart(({ crashes }) => {
      expect(crashes.at(-1)!.source).toBe('file')
      return player.sendOwnRequests()
    })
    if ((await player.finishAndCheck()).passed) passes++
  }
  player.server.child.kill('SIGTERM')
  return { idle, passes }
}
