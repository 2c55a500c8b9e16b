/** Starts a thread for users' protocols. This module imports little, so a command can start one before it loads the tester. */
import { startThread } from '#platform/threads.ts'
import type { Thread } from '../../platform/thread.ts'

const threadMemoryMb = 1_024

export function startCodeThread(): Thread {
  const thread = startThread('code', import.meta.url, { memoryMb: threadMemoryMb })
  // The thread may fail before its tester exists and listens.
  const failure = new Promise<Error>((resolve) => thread.onFailure(resolve))
  return { ...thread, onFailure: (listener) => void failure.then(listener) }
}
