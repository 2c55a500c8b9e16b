import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { afterEach, expect, test, vi } from 'vitest'
import { dropSpares, keepSpares, takeSpare } from '../../../src/platform/node/spare-threads.ts'

const entry = new URL('../../../src/platform/node/spare-threads.ts', import.meta.url)
/** Answers with its data. Its preparation reports the hint, and then fails. */
const script = `
  const { parentPort } = require('node:worker_threads')
  import(${JSON.stringify(entry)}).then(async ({ threadData }) => {
    const data = await threadData(null, (hint) => {
      parentPort.postMessage(hint)
      throw new Error('The hint is wrong.')
    })
    parentPort.postMessage(data)
  })`

/** Returns the threads that had to be started. */
function keep(count: number): Worker[] {
  const started: Worker[] = []
  keepSpares('echo', count, 'hint', (workerData, transferList) => {
    started.push(new Worker(script, { eval: true, workerData, transferList, execArgv: [] }))
    return started.at(-1)!
  })
  return started
}

afterEach(async () => {
  vi.useRealTimers()
  await dropSpares()
})

test('A spare is used once, and only under its name, even if its preparation has failed', async () => {
  const [spare] = keep(1)
  expect(await once(spare!, 'message')).toEqual(['hint'])
  expect(keep(1)).toEqual([])
  expect(takeSpare('other', 'data')).toBeNull()
  expect(await once(takeSpare('echo', 'data')!, 'message')).toEqual(['data'])
  expect(takeSpare('echo', 'data')).toBeNull()
})

test('A spare that has died is not used', async () => {
  await keep(1)[0]!.terminate()
  expect(takeSpare('echo', 'data')).toBeNull()
})

test('Spares end by themselves three minutes after they were last wanted, even while they boot', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const exit = once(keep(1)[0]!, 'exit')
  for (let turn = 0; turn < 2; turn++) {
    vi.advanceTimersByTime(179_000)
    expect(keep(1)).toEqual([])
  }
  vi.advanceTimersByTime(180_000)
  expect(takeSpare('echo', 'data')).toBeNull()
  // A thread that is terminated has the exit code 1.
  expect(await exit).toEqual([0])
})
