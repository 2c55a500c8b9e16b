/** Starts a thread for users' protocols. This module imports little, so a command can start one before it loads the tester. */
import { startThread } from '#platform/threads.ts'
import type { Thread } from '../../platform/thread.ts'

const threadMemoryMb = 1_024

export function startCodeThread(): Thread {
  return startThread('code', import.meta.url, { memoryMb: threadMemoryMb })
}
