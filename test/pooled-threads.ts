import { syncBuiltinESMExports } from 'node:module'
import threads from 'node:worker_threads'
import { beforeAll } from 'vitest'
import { poolThreads } from './app/harness/thread-pool.ts'

/**
 * In this test file, the host's computing threads, and those of `moreNames`, have their code loaded by earlier tests. They
 * keep their first environment and memory limit, so a file about the start, the end or the limits of threads goes without.
 */
export function usePooledThreads(...moreNames: string[]): void {
  beforeAll(() => {
    const { Worker } = threads
    poolThreads(moreNames)
    return () => {
      threads.Worker = Worker
      syncBuiltinESMExports()
    }
  })
}
