/** The memory limit of a history check in the web edition, where the size of the heap is not available. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test, vi } from 'vitest'
import { HistorySession } from '../../../src/tools/histories/host/history-session.ts'
import { checkDefaults, openDefaults } from '../../../src/tools/histories/host/history-check.ts'
import * as memory from '../../../src/platform/node/memory.ts'
import { memoryGuard } from '../../../src/platform/web/memory.ts'
import { scratchFolder } from './scratch-folder.ts'

// `vi.mock` would miss the modules that earlier files have loaded in this worker.
beforeAll(() => {
  const spy = vi.spyOn(memory, 'memoryGuard').mockImplementation(memoryGuard)
  return () => spy.mockRestore()
})

const event = (process: number, type: string, f: string, value: unknown): string =>
  `${JSON.stringify({ process, type, f, value })}\n`

async function openWithOneMb(lines: Iterable<string>): Promise<HistorySession> {
  const session = new HistorySession({ cancelled: new Int32Array(1), memoryMb: 1 }, () => undefined)
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (const line of lines) yield Buffer.from(line)
  }
  await session.open('history', chunks(), null, openDefaults)
  return session
}

test('Reading stops when the history exceeds the limit', async () => {
  function* lines(): Generator<string> {
    for (let i = 0; i < 1_000_000; i++) yield event(i, 'invoke', 'write', i)
  }
  await expect(openWithOneMb(lines())).rejects.toThrow('The memory limit (1 MiB) was reached.')
})

test('A search that exceeds the limit answers unknown', async () => {
  // Each of the 20! orders of the writes gives another state, and none explains the read.
  const modelFile = join(scratchFolder(), 'log.mjs')
  writeFileSync(
    modelFile,
    "export default { name: 'log', init: '', step: (log, { f, input }) => f === 'write' ? log + ',' + input : undefined }",
  )
  const writes = ['invoke', 'ok'].flatMap((type) =>
    Array.from({ length: 20 }, (_, i) => event(i, type, 'write', i)),
  )
  const session = await openWithOneMb([
    ...writes,
    event(0, 'invoke', 'read', null),
    event(0, 'ok', 'read', 0),
  ])
  const { verdicts } = await session.runChecks({ ...checkDefaults, modelFile })
  expect(verdicts).toMatchObject([{ answer: 'unknown', sentence: { key: 'check.bound.memory' } }])
})
