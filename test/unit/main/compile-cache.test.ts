import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { useCompileCache } from '../../../src/main/compile-cache.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

afterEach(() => void vi.unstubAllEnvs())

test.for(['PORTABLE_EXECUTABLE_DIR', 'APPIMAGE'])('With %s, no compile cache is used or deleted', (name) => {
  const folder = scratchFolder()
  writeFileSync(join(folder, 'installed'), '')
  vi.stubEnv('NODE_COMPILE_CACHE', undefined).stubEnv(name, folder)
  useCompileCache(folder)
  expect([process.env.NODE_COMPILE_CACHE, readdirSync(folder)]).toEqual([undefined, ['installed']])
})
