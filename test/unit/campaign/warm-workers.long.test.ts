import { expect, onTestFinished, test, vi } from 'vitest'
import { WarmWorkers } from '../../../src/host/campaigns/warm-workers.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import * as threads from '../../../src/platform/node/threads.ts'

test('a thread is reused after a finished campaign, and replaced if a stopped one leaves it busy', async () => {
  const startThread = vi.spyOn(threads, 'startThread')
  const workers = new WarmWorkers()
  onTestFinished(() => workers.close())
  const experiment = validExperiment({
    name: 'Short',
    protocol: 'raft',
    driver: 'simulated',
    durationSeconds: 1,
  })
  const finished = new AbortController()
  const first = workers.take(finished.signal)
  const result = await first.call('seed', experiment)
  await first.terminate()
  finished.abort()

  const stopped = new AbortController()
  const second = workers.take(stopped.signal)
  expect(await second.call('seed', experiment)).toEqual(result)
  expect(startThread).toHaveBeenCalledTimes(1)
  const long = second.call('seed', { ...experiment, durationSeconds: 3_600 })
  stopped.abort()
  await expect(long).rejects.toThrow('stopped')
  await second.terminate()

  await workers.take(undefined).terminate()
  expect(startThread).toHaveBeenCalledTimes(2)
})
