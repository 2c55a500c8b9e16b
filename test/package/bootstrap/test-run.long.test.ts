import { expect, test } from 'vitest'
import { Clone } from './clone.ts'

test.skipIf(process.platform === 'win32')('an interrupted test run starts no further stage', async () => {
  const clone = new Clone()
  clone.write('test/unit/a.test.ts', '')
  clone.write('test/runtime/b.test.ts', '')
  clone.write('node_modules/vitest/package.json', { bin: 'runner.cjs' })
  clone.write(
    'node_modules/vitest/runner.cjs',
    `if (process.argv.includes('unit')) setInterval(() => {}, 1000)
    console.log('started')`,
  )
  const script = `const { runStages } = await import('./build/bootstrap/test-run.mjs')
    process.exitCode = await runStages([]).catch((error) => error.exitCode)`
  const run = clone.run(process.execPath, ['--input-type=module', '-e', script])
  await run.printed(/started/)
  const { code, stdout } = await run.interrupt()
  expect(stdout).not.toContain('== runtime')
  expect(code).toBe(130)
})
