import { utimesSync, writeFileSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import { RunIndex } from '../../../../src/host/run-store/run-index.ts'
import { scratchFolder } from '../scratch-folder.ts'

test.each([
  ['its own note', false, 1],
  ['a change that came before its own note', true, 2],
])('the index reads a run again after %s: %j', (_, isChanged, count) => {
  const path = `${scratchFolder()}/a.faultline`
  writeFileSync(path, '')
  const open = vi.fn(() => {
    throw new Error('This is no run.')
  })
  const index = new RunIndex(scratchFolder(), open)
  index.entry('a', path, [])
  if (isChanged) utimesSync(path, 1_000, 1_000)
  const renew = index.keep('a', path, 'b')
  utimesSync(path, 2_000, 2_000)
  renew()
  index.entry('a', path, [])
  expect(open).toHaveBeenCalledTimes(count)
})
