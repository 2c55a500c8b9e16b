import { expect, onTestFinished, test } from 'vitest'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import { openDataFolder } from '../../../src/host/data-folder.ts'
import { CodeTester } from '../../../src/host/code/code-tester.ts'
import { RunLibrary } from '../../../src/host/run-store/run-library.ts'
import { Workbench } from '../../../src/host/session/workbench.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { loadProtocolCode, loadExample, registerSource } from './sources.ts'
import { isSoak } from '../../soak.ts'
import { usePooledThreads } from '../../pooled-threads.ts'

usePooledThreads()

test.each(['simulated', 'live'] as const)(
  'The workbench runs and checks a protocol file on the %s driver',
  async (driver) => {
    const folder = openDataFolder(scratchFolder())
    const defaults = codeExperiment(await loadExample('chain'))
    // If slow nodes let the few updates time out, the verdict would be unknown.
    const workload = {
      ...defaults.workload,
      policy: { ...defaults.workload.policy, timeoutMs: 60_000, giveUpMs: 60_000 },
    }
    const experiment = { ...defaults, driver, durationSeconds: 1, workload }
    let onEnd = (): void => undefined
    const ended = new Promise<void>((resolve) => (onEnd = resolve))
    const workbench = new Workbench(folder, ({ state }) => {
      if (state.phase === 'done' || state.phase === 'failed') onEnd()
    })
    await workbench.start(experiment)
    await ended
    await workbench.close()
    const library = new RunLibrary(folder, () => undefined)
    const { verdicts } = library.open(library.list()[0]!.id)
    library.close()
    folder.release()
    expect(verdicts.map(({ check, answer }) => `${check}: ${answer}`)).toEqual([
      'linearizable: ok',
      'exception: ok',
      'agree: ok',
      'no node is ahead of its predecessor: ok',
    ])
  },
)

test.runIf(isSoak)('The tester works again after a test is cancelled', async () => {
  const tester = new CodeTester()
  onTestFinished(() => tester.close())
  const stop = new AbortController()
  const running = tester.test(await loadProtocolCode(registerSource()), {
    seeds: 1_000,
    signal: stop.signal,
    onProgress: () => queueMicrotask(() => stop.abort()),
  })
  await expect(running).rejects.toThrow('stopped')
  const { first } = await tester.test(await loadProtocolCode(registerSource({ handler: 'null.x' })))
  expect(first?.finding).toMatchObject({ check: 'exception', line: 8 })
})
