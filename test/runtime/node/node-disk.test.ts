import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { expect, onTestFinished, test, vi } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { applyWrite, type DurableWrite } from '../../../src/core/model/durable.ts'
import { NodeDisk } from '../../../src/drivers/live/node/node-disk.ts'

test('puts that share a statement keep their table and their order among all writes', () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  const disk = new NodeDisk(join(folder, 'n1.db'), { log: 'index', other: 'index' }, null)
  onTestFinished(() => {
    disk.close()
    rmSync(folder, { recursive: true })
  })
  const expected = new Map(['log', 'other'].map((table) => [table, new Map()]))
  const random = prng(1, 'writes')
  for (let version = 1; version <= 60; version++) {
    const writes = Array.from({ length: version }, (_, index): DurableWrite => {
      const row = { table: random.integer(0, 15) === 0 ? 'other' : 'log', key: random.integer(0, 20) }
      if (random.integer(0, 15) === 0) return { kind: 'deleteFrom', ...row }
      return { kind: 'put', ...row, value: [version, index] }
    })
    for (const write of writes) applyWrite(expected, write)
    expect(disk.commit([{ writes: writes.slice(0, 3) }, { writes: writes.slice(3) }], version)).toBe(true)
    expect(disk.load()).toEqual(expected)
  }
})

// Killing a process loses no unsynced write, so no crash test can see this setting.
test('every commit is synced to the disk before it returns', () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  const prepare = vi.spyOn(Database.prototype, 'prepare')
  const disk = new NodeDisk(join(folder, 'n1.db'), { log: 'index' }, null)
  const connection = prepare.mock.contexts[0] as Database.Database
  onTestFinished(() => {
    prepare.mockRestore()
    disk.close()
    rmSync(folder, { recursive: true })
  })
  disk.commit([{ writes: [{ kind: 'put', table: 'log', key: 1, value: 'a' }] }], 1)
  // In WAL mode, only FULL (2) and EXTRA (3) sync at each commit: sqlite.org/pragma.html#pragma_synchronous.
  expect(connection.pragma('synchronous', { simple: true })).toBeGreaterThanOrEqual(2)
})
