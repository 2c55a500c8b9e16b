/**
 * Returns an idle thread's garbage and young generation to the system. V8 shrinks a heap only while its thread
 * allocates, so an idle thread would keep both.
 *
 * The collection stops its thread for some tens of milliseconds, and takes a core. No thread does it while a run
 * follows the wall clock, whose timing that would change.
 */
import { PerformanceObserver } from 'node:perf_hooks'
import { getHeapStatistics } from 'node:v8'
import { getEnvironmentData, setEnvironmentData, threadId } from 'node:worker_threads'

const key = 'faultline.isOnWallClock'
/** Threads that rest together take turns, so that a click meets at most one of their collections. */
const turnMs = 100 * (threadId % 12)
/** A heap that has grown by less is not worth the pause. */
const growthBytesMin = 8 * 2 ** 20

/** Shared by all threads: 1 while a run follows the wall clock. Undefined in a process whose heaps are left alone. */
let isOnWallClock = getEnvironmentData(key) as Int32Array | undefined
let shrunkBytes = -Infinity

/** Called on the main thread of a process that lives long, before it starts any thread. */
export function shrinkIdleHeaps(): void {
  isOnWallClock = new Int32Array(new SharedArrayBuffer(4))
  setEnvironmentData(key, isOnWallClock)
  shrinkHeapWhenIdle()
}

export function setOnWallClock(isOn: boolean): void {
  if (isOnWallClock !== undefined) Atomics.store(isOnWallClock, 0, Number(isOn))
}

/** Makes this thread take part, until the returned function is called. It is idle after `idleMs` without a collection. */
export function shrinkHeapWhenIdle(idleMs = 3_000): () => void {
  const flag = isOnWallClock
  if (flag === undefined) return () => undefined
  const timer = setTimeout(() => {
    if (getHeapStatistics().total_physical_size - shrunkBytes < growthBytesMin) return
    if (Atomics.load(flag, 0) === 1) timer.refresh()
    else shrinkHeap()
  }, idleMs + turnMs).unref()
  const collections = new PerformanceObserver(() => timer.refresh())
  collections.observe({ type: 'gc' })
  return () => {
    clearTimeout(timer)
    collections.disconnect()
  }
}

/** `gc()` keeps the young generation, and its flavour `last-resort` drops all bytecode. */
function shrinkHeap(): void {
  const session = new (process.getBuiltinModule('node:inspector').Session)()
  session.connect()
  session.post('HeapProfiler.collectGarbage', () => {
    shrunkBytes = getHeapStatistics().total_physical_size
    // A session cannot end inside its own callback.
    setImmediate(() => session.disconnect())
  })
  // The collection is a task of the event loop, which must turn for it.
  setImmediate(() => undefined)
}
