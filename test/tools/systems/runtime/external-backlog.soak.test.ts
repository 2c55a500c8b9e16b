import { expect, onTestFinished, test } from 'vitest'
import type { TracePortMessage } from '../../../../src/drivers/driver.ts'
import { startInteractiveRun } from '../../../../src/tools/systems/drivers/interactive-run.ts'
import { createSystem } from '../../../../src/tools/systems/drivers/systems.ts'
import { backlogLengthMax } from '../../../../src/drivers/trace-sink.ts'
import { maelstromExperiment } from '../../../../src/tools/systems/host/maelstrom-experiment.ts'
import { launchOf } from './maelstrom-trial.ts'

const initOk = '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}'
/** A program that logs as fast as it can from its first request on. */
const flooding = launchOf('/bin/sh', '-c', `read l; echo '${initOk}'; read l; yes ${'x'.repeat(1_000)} >&2`)

test.skipIf(process.platform === 'win32')(
  'a program that floods the recorder is throttled until the recorder catches up',
  async () => {
    let postedLength = 0
    let frameCount = 0
    let sendReceipt: (length: number) => void = () => {}
    let onFrame: () => void = () => {}
    const frameWith = (isReached: () => boolean): Promise<void> =>
      new Promise((resolve) => (onFrame = () => (isReached() ? resolve() : undefined)))
    const run = startInteractiveRun(
      maelstromExperiment({ workload: 'echo', nodeCount: 1, rate: 100, timeLimit: 3_600 }),
      (context) => createSystem(flooding, context),
      {
        postMessage: (message: TracePortMessage) =>
          void (postedLength += message.kind === 'events' ? message.events.length : 0),
        on: (_, listener) => (sendReceipt = listener),
      },
      {
        onFrame() {
          frameCount++
          onFrame()
        },
        onEnd() {},
      },
    )
    onTestFinished(run.stop)

    await frameWith(() => postedLength > backlogLengthMax)
    const [fullLength, fullFrame] = [postedLength, frameCount]
    await frameWith(() => frameCount >= fullFrame + 10)
    expect(postedLength - fullLength).toBeLessThan(2 ** 20)

    sendReceipt(postedLength)
    await frameWith(() => postedLength > fullLength + 2 ** 22)
  },
)
