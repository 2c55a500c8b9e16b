/** Runs one entry after another. Only the entry's own module is evaluated again, and what it imports stays loaded. */
import { once } from 'node:events'
import { createRequire, syncBuiltinESMExports } from 'node:module'
import threads, { MessagePort } from 'node:worker_threads'
import type Database from 'better-sqlite3'
import { resolveImportsDirectly } from '../../../src/platform/node/import-resolution.ts'
import { poolThreads, returnThreads, type Job } from './thread-pool.ts'

const pool = threads.parentPort!
/** The resources that the end of a real thread would release. */
const timers = new Set<NodeJS.Timeout>()
const immediates = new Set<NodeJS.Immediate>()
const databases = new Set<Database.Database>()
let jobCount = 0
let started: Promise<Job>
let isEnding = false

function track<Handle extends object>(name: keyof typeof globalThis, handles: Set<Handle>): void {
  const start = globalThis[name] as (...parameters: unknown[]) => Handle
  const tracked = (...parameters: unknown[]): Handle => {
    const handle = start(...parameters)
    handles.add(handle)
    if (isEnding) clearTimers()
    return handle
  }
  Object.assign(globalThis, { [name]: tracked })
}

function clearTimers(): void {
  for (const timer of timers) clearTimeout(timer)
  for (const immediate of immediates) clearImmediate(immediate)
  timers.clear()
  immediates.clear()
}

async function start(job: Job): Promise<Job> {
  const { workerData, port } = job
  if (jobCount === 0) resolveImportsDirectly(workerData.entryUrl)
  Object.assign(threads, { workerData, parentPort: port })
  syncBuiltinESMExports()
  await import(`${workerData.entryUrl}?job=${++jobCount}`)
  return job
}

/** Tells the pool when nothing of the job is left. */
async function end(): Promise<void> {
  const { port, transferList } = await started
  isEnding = true
  for (const one of [port, ...transferList])
    if (one instanceof MessagePort) one.removeAllListeners('message').close()
  clearTimers()
  await returnThreads()
  pool.unref()
  await once(process, 'beforeExit')
  pool.ref()
  for (const database of databases) database.close()
  databases.clear()
  isEnding = false
  pool.postMessage('ended')
}

track('setTimeout', timers)
track('setInterval', timers)
track('setImmediate', immediates)
const { prototype } = createRequire(import.meta.url)('better-sqlite3') as typeof Database
prototype.prepare = new Proxy(prototype.prepare, {
  apply(prepare, database: Database.Database, parameters) {
    databases.add(database)
    return Reflect.apply(prepare, database, parameters) as unknown
  },
})
poolThreads()
pool.on('message', (message: Job | 'end') => {
  if (message === 'end') void end()
  else started = start(message)
})
