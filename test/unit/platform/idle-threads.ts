/** Prints the size of a thread's heap after its work, later during a run, and after that run. */
import { once } from 'node:events'
import { isMainThread, parentPort, Worker } from 'node:worker_threads'
import { setOnWallClock, shrinkHeapWhenIdle, shrinkIdleHeaps } from '../../../src/platform/node/idle-heap.ts'

/** Longer than a thread waits before it counts as idle. */
const restMs = 4_000

if (isMainThread) {
  shrinkIdleHeaps()
  setOnWallClock(true)
  const worker = new Worker(new URL(import.meta.url))
  const size = async (): Promise<number> => (await worker.getHeapStatistics()).total_physical_size
  await once(worker, 'message')
  const afterWork = await size()
  await once(worker, 'message')
  const duringRun = await size()
  setOnWallClock(false)
  let afterRun = duringRun
  for (let restCount = 0; restCount < 3 && afterRun > duringRun / 4; restCount++) {
    await once(worker, 'message')
    afterRun = await size()
  }
  console.log(JSON.stringify({ afterWork, duringRun, afterRun }))
  await worker.terminate()
} else {
  shrinkHeapWhenIdle()
  parentPort!.postMessage(Array.from({ length: 1_000_000 }, (_, index) => ({ index })).length)
  setInterval(() => parentPort!.postMessage('rested'), restMs)
}
