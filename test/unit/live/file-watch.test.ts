import { utimesSync } from 'node:fs'
import Database from 'better-sqlite3'
import { expect, test, vi } from 'vitest'
import type { DiskLayer } from '../../../src/core/disk/disk-layer.ts'
import { DurableRows } from '../../../src/drivers/live/control/durable-rows.ts'
import { FileWatch } from '../../../src/drivers/live/control/file-watch.ts'
import { NodeDisk } from '../../../src/drivers/live/node/node-disk.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

test('a file at rest is compared once, and again when it is edited', () => {
  const [file, tables] = [`${scratchFolder()}/n1.db`, { log: 'index' }] as const
  const stored = new NodeDisk(file, tables, null)
  stored.commit([{ writes: [{ kind: 'put', table: 'log', key: 1, value: 7 }] }], 1)
  const [pull, onEdited] = [vi.fn(), vi.fn()]
  const disk = { isChanged: false } as DiskLayer
  const watch = new FileWatch({
    file,
    tables,
    disk,
    durable: new DurableRows(),
    pull,
    onEdited,
    onDeleted: vi.fn(),
  })
  watch.onRewritten()
  const comparisonsAtAge = (seconds: number): number => {
    const time = Date.now() / 1000 - seconds
    for (const path of [file, `${file}-wal`]) utimesSync(path, time, time)
    pull.mockClear()
    for (let poll = 0; poll < 3; poll++) watch.poll('ifModified')
    return pull.mock.calls.length
  }
  expect(comparisonsAtAge(-3_600)).toBe(3)
  expect(comparisonsAtAge(3_600)).toBe(1)
  watch.poll('always')
  expect(pull).toHaveBeenCalledTimes(2)
  watch.poll('ifModified')
  expect(onEdited).not.toHaveBeenCalled()

  new Database(file).exec(`UPDATE log SET value = '8'`).close()
  watch.poll('ifModified')
  stored.close()
  expect(onEdited).toHaveBeenCalledExactlyOnceWith({ kind: 'bit-rot', table: 'log', found: 'later' })
})
