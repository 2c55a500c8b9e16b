/** The process outlives its window while it finishes a run. A start in that time must not hand over to it. */
import { isRunning } from '../platform/node/process-state.ts'
import { recall, remember } from './window-memory.ts'

/** After this time, the process id may be another program's. */
const closingMsMax = 15_000
const pollMs = 50

export function announceClosing(): void {
  remember('closing.txt', `${process.pid} ${Date.now()}`)
}

/** Blocks, because the single-instance lock must be taken before Electron is ready. */
export function awaitClosingInstance(): void {
  const [processId = 0, sinceMs = 0] = recall('closing.txt').split(' ').map(Number)
  const sleeper = new Int32Array(new SharedArrayBuffer(4))
  while (Math.abs(Date.now() - sinceMs) < closingMsMax && processId !== process.pid && isRunning(processId))
    Atomics.wait(sleeper, 0, 0, pollMs)
}
