import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'

test('an idle thread gives its garbage back, but not while a run follows the wall clock', async () => {
  const program = fileURLToPath(new URL('idle-threads.ts', import.meta.url))
  const { stdout } = await promisify(execFile)(process.execPath, [program])
  const { afterWork, duringRun, afterRun } = JSON.parse(stdout)
  expect(duringRun).toBeGreaterThan(0.9 * afterWork)
  expect(afterRun).toBeLessThan(0.25 * afterWork)
})
