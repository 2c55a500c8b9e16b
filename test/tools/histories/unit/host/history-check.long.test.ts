import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, onTestFinished, test, vi } from 'vitest'
import {
  openHistory,
  type HistoryInputSource,
} from '../../../../../src/tools/histories/host/history-check.ts'
import { threadMemoryLimitMb } from '../../../../../src/platform/node/memory.ts'
import { scratchFolder } from '../../../../unit/host/scratch-folder.ts'
import { usePooledThreads } from '../../../../pooled-threads.ts'

usePooledThreads('history-check')

const staleReadHistory = [
  '{:process 0, :type :invoke, :f :write, :value 1, :time 1000}',
  '{:process 0, :type :ok, :f :write, :value 1, :time 2000}',
  '{:process 1, :type :invoke, :f :read, :value nil, :time 3000}',
  '{:process 1, :type :ok, :f :read, :value nil, :time 4000}',
].join('\n')

function bytesOf(text: string | Buffer): HistoryInputSource {
  return { kind: 'bytes', name: 'given', bytes: Buffer.from(text) }
}

test('a history is parsed and checked, and cited operations have line numbers', async () => {
  const history = await openHistory(bytesOf(staleReadHistory))
  expect(history.summary).toMatchObject({
    format: 'edn',
    operations: 2,
    processes: 2,
    clock: 'us',
    chosen: 'register',
  })
  const { model, verdicts, cited } = await history.runChecks({})
  expect(model).toBe('register')
  expect(verdicts.map(({ check, answer }) => [check, answer])).toEqual([['linearizable', 'illegal']])
  expect(cited.map(({ line, f }) => [line, f])).toEqual([
    [1, 'write'],
    [3, 'read'],
  ])
  expect((await history.operations(1, 5)).map(({ process }) => process)).toEqual(['p1'])
  expect([...(await history.columns()).call]).toEqual([1, 3])
  await history.close()
})

test('a gzip archive, a chunk stream and a path give the same history', async () => {
  const folder = scratchFolder()
  const path = join(folder, 'history.edn.gz')
  writeFileSync(path, gzipSync(staleReadHistory))
  async function* byteChunks(): AsyncGenerator<Uint8Array> {
    for (const byte of Buffer.from(staleReadHistory)) yield Buffer.from([byte])
  }
  const sources: HistoryInputSource[] = [
    bytesOf(gzipSync(staleReadHistory)),
    { kind: 'path', path },
    { kind: 'chunks', name: 'pieces', chunks: byteChunks(), bytesTotal: null },
  ]
  for (const source of sources) {
    const history = await openHistory(source)
    expect(history.summary.operations).toBe(2)
    await history.close()
  }
})

test.each([
  ['an empty file', '', 'given: line 1, column 1: found an empty file, expected a history.'],
  [
    'binary junk',
    Buffer.from([0x7b, 0x0a, 0x20, 0xff, 0xfe, 0]),
    'given: line 2, column 2: the text is not valid UTF-8',
  ],
  ['a truncated line', staleReadHistory.slice(0, -10), 'given: line 4, column 1: found an incomplete record'],
  ['a truncated archive', gzipSync(staleReadHistory).subarray(0, 60), 'an incomplete record'],
  ['a truncated UTF-16 character', Buffer.from('\ufeff{}', 'utf16le').subarray(0, 5), 'not valid UTF-16LE'],
  ['UTF-16 without its mark', Buffer.from(staleReadHistory, 'utf16le'), 'UTF-16 without a byte order mark'],
  [
    'a damaged archive',
    Buffer.concat([gzipSync(staleReadHistory).subarray(0, 20), Buffer.alloc(60, 7)]),
    'archive',
  ],
])('%s is rejected with its position', async (_, content, message) => {
  await expect(openHistory(bytesOf(content))).rejects.toThrow(message)
})

test('an error of the input stream is propagated', async () => {
  async function* byteChunks(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(staleReadHistory)
    throw new Error('the line is dead')
  }
  const source = { kind: 'chunks', name: 'pieces', chunks: byteChunks(), bytesTotal: null } as const
  await expect(openHistory(source)).rejects.toThrow('the line is dead')
})

test('an unknown model, an unknown check and unsupported operations are rejected', async () => {
  const history = await openHistory(bytesOf(staleReadHistory.replaceAll(':read', ':peek')))
  await expect(history.runChecks({ model: 'nothing' })).rejects.toThrow('model: "nothing" does not exist')
  await expect(history.runChecks({ model: 'register' })).rejects.toThrow('given: line 3: found peek of p1')
  await history.close()
  const other = await openHistory(bytesOf(staleReadHistory))
  await expect(other.runChecks({ checks: ['peeks'] })).rejects.toThrow(
    'the model register has no check peeks',
  )
  await other.close()
})

test('an abort signal stops parsing and makes a check unknown', async () => {
  const signal = AbortSignal.abort()
  await expect(openHistory(bytesOf(staleReadHistory), {}, { signal })).rejects.toThrow('stopped')
  const history = await openHistory(bytesOf(slowHistory()))
  const { verdicts } = await history.runChecks({ model: 'register' }, { signal })
  expect(verdicts[0]).toMatchObject({ answer: 'unknown', sentence: { key: 'check.cancelled' } })
  // The history stays open and can be checked again.
  expect((await history.runChecks({ model: 'register' })).verdicts[0]!.answer).toBe('ok')
  await history.close()
})

test('a check that exceeds its time limit is unknown', async () => {
  const history = await openHistory(bytesOf(slowHistory()))
  const { verdicts } = await history.runChecks({ model: 'register', budgetSeconds: 1e-6 })
  expect(verdicts[0]).toMatchObject({ answer: 'unknown', sentence: { key: 'check.bound.time' } })
  await history.close()
})

test('a check may use half of the memory, and less in Electron, whose threads share four gigabytes', () => {
  const gigabytes = (count: number): number => count * 2 ** 30
  const electronVersions = { ...process.versions, electron: '45.4.1' }
  expect([0.5, 6, 64].map((count) => threadMemoryLimitMb(gigabytes(count)))).toEqual([512, 3072, 8192])
  expect([0.5, 6, 64].map((count) => threadMemoryLimitMb(gigabytes(count), electronVersions))).toEqual([
    512, 2048, 2048,
  ])
})

test('a check may use no more than the heap that the user has set', () => {
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=600')
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(threadMemoryLimitMb(2 ** 36)).toBe(600)
})

/** Builds a history with few, repeated values, which forces a search for an order. */
function slowHistory(): string {
  const events: string[] = []
  for (let i = 0; i < 4000; i++)
    for (const type of ['invoke', 'ok'])
      events.push(
        `{:process ${i % 2} :type :${type} :f :${i % 2 === 0 ? 'write' : 'read'} :value ${(i >> 1) % 3}}`,
      )
  return events.join('\n')
}
