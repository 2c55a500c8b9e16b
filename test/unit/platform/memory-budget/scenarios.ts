/** Plays the scenario that the argument names, and prints its outcome. Sizes follow the budget, so Electron can run it too. */
import { RepeatingCaller } from '../../../../src/host/campaigns/repeating-caller.ts'
import { provideLocales } from '../../../../src/platform/node/locales.ts'
import { memoryBudgetMb } from '../../../../src/platform/node/memory-budget.ts'
import { sharedNumber, startThread } from '../../../../src/platform/node/threads.ts'
import { OutOfMemory, type ThreadOptions } from '../../../../src/platform/thread.ts'
import { createCaller } from '../../../../src/platform/worker-call.ts'
import type { FillerCalls } from './filler.worker.ts'

const start = (options?: ThreadOptions) => startThread('filler', import.meta.url, options)

function startJob(options?: ThreadOptions) {
  const thread = start(options)
  const failure = new Promise<Error>((resolve) => thread.onFailure(resolve))
  return { ...createCaller<FillerCalls>(thread), failure }
}

const scenarios: Record<string, () => Promise<unknown>> = {
  async largest() {
    const [small, large] = [startJob(), startJob()]
    await small.call('fill', 0.2 * memoryBudgetMb)
    void large.call('fillAndBlock', 1.2 * memoryBudgetMb, sharedNumber(), 0)
    return [(await large.failure).message, await small.call('fill', 0)]
  },
  async nested() {
    const parent = startJob()
    for (let child = 0; child < 3; child++) void parent.call('fillChild', 0.5 * memoryBudgetMb)
    return (await parent.failure).message
  },
  /** No call returns before a thread has given way. */
  repeated() {
    const gate = sharedNumber()
    const startWatched = (options: ThreadOptions) => {
      const thread = start(options)
      thread.onFailure(() => {
        Atomics.store(gate, 0, 1)
        Atomics.notify(gate, 0)
      })
      return thread
    }
    return Promise.all(
      [0, 2, 4, 6].flatMap((first) => {
        const { call } = new RepeatingCaller<FillerCalls>(startWatched)
        return [first, first + 1].map((result) => call('fillAndBlock', 0.4 * memoryBudgetMb, gate, result))
      }),
    )
  },
  tooLarge: () =>
    new RepeatingCaller<FillerCalls>(start)
      .call('fillAndBlock', 1.5 * memoryBudgetMb, sharedNumber(), 0)
      .catch((error: Error) => error.message),
  async ownLimit() {
    const job = startJob({ memoryMb: 64 })
    await job.call('growOneArray', 200)
    void job.call('fill', 1_100)
    return (await job.failure) instanceof OutOfMemory
  },
}

provideLocales()
process.stdout.write(JSON.stringify(await scenarios[process.argv[2]!]!()), () => process.exit(0))
