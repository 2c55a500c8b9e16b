/**
 * After its window has closed, the app's process lives on while it saves the current run. If the user starts the app again in
 * that time, the new process must wait for it to exit. Otherwise it would take it for a running instance, and quit.
 */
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
  // Without an announcement, the time is 0, which is long ago.
  const [processId = 0, sinceMs = 0] = recall('closing.txt').split(' ').map(Number)
  // The clock may have been set back since.
  const isRecent = (): boolean => Math.abs(Date.now() - sinceMs) < closingMsMax
  // Nothing ever wakes this, so waiting on it is a blocking sleep.
  const sleeper = new Int32Array(new SharedArrayBuffer(4))
  while (isRecent() && processId !== process.pid && isRunning(processId)) Atomics.wait(sleeper, 0, 0, pollMs)
}
