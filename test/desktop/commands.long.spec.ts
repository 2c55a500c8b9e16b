/** The desktop app's command line, where Electron differs from Node.js. */
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { exitCodes } from '../../src/cli/exit-code.ts'
import { resourcesFolder } from '../../src/platform/node/shipped.ts'
import { expect, test } from './desktop.fixture.ts'

const operation = (process: number, f: string, value: unknown): string =>
  ['invoke', 'ok'].map((type) => `${JSON.stringify({ process, type, f, value })}\n`).join('')

test('A file under a relative path outlives the program, and an argument may follow a URL', async ({
  program,
}) => {
  const run = 'run leader-dies --driver simulated --duration 2s --out relative.faultline'.split(' ')
  expect(await program.command(run)).toBe(exitCodes.ok)
  const saved = join(program.workingFolder, 'relative.faultline')
  expect(existsSync(saved)).toBe(true)
  rmSync(saved)
  expect(await program.command(['run', 'faultline://open', '--help'])).toBe(exitCodes.ok)
})

test("The exit code is the verdict of a user's model, also after a closed pipe and for standard input", async ({
  program,
}) => {
  const [history, model] = [join(program.dataFolder, 'read.jsonl'), join(program.dataFolder, 'model.js')]
  const input = operation(0, 'read', 1)
  writeFileSync(history, input)
  writeFileSync(model, `export default { name: 'refuses-all', init: 0, step: () => undefined }`)
  const check = ['check', '--model', model]
  expect(await program.command([...check, history], { isOutputClosed: true })).toBe(exitCodes.illegal)
  // The portable launcher is not known to pass the standard streams on.
  if (!program.isPortable) expect(await program.command([...check, '-'], { input })).toBe(exitCodes.illegal)
})

test("A user's protocol is compiled to WebAssembly and runs without a display", async ({ program }) => {
  const protocol = join(resourcesFolder, 'protocols/starter.ts')
  expect(await program.command(['run', protocol, '--driver', 'simulated', '--duration', '2s'])).toBe(
    exitCodes.ok,
  )
})

test(
  'A history that exceeds the memory limit is unknown, and does not crash the program',
  { tag: '@soak' },
  async ({ program }) => {
    const path = join(program.dataFolder, 'oversized.jsonl')
    writeFileSync(path, Array.from({ length: 600_000 }, (_, i) => operation(i, 'write', [i])).join(''))
    expect(await program.command(['check', path, '--memory', '64'])).toBe(exitCodes.unknown)
  },
)
