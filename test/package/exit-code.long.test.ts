/** Exit code 0 means that every check held, whatever happens to the output and however the process ends. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { beforeEach, describe, expect, test } from 'vitest'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { openRunFile } from '../../src/host/recording/run-file.ts'
import { isSoak } from '../soak.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

const launcher = [process.execPath, join(rootFolder, 'build/launcher/faultline.mjs')]
const checkout = [process.execPath, join(rootFolder, 'build/bootstrap.mjs'), 'faultline']
const desktop = [process.execPath, join(rootFolder, 'test/package/stand-in/main.ts'), rootFolder]
const hasFullDisk = existsSync('/dev/full')

/** Writes 1, then reads `value`. */
const historyWithRead = (value: number): string =>
  [
    { process: 0, type: 'invoke', f: 'write', value: 1 },
    { process: 0, type: 'ok', f: 'write', value: 1 },
    { process: 0, type: 'invoke', f: 'read', value: null },
    { process: 0, type: 'ok', f: 'read', value },
  ]
    .map((operation) => `${JSON.stringify(operation)}\n`)
    .join('')

let cwd: string
let env: NodeJS.ProcessEnv
beforeEach(() => {
  cwd = scratchFolder()
  mkdirSync(join(cwd, 'tmp'))
  env = { ...process.env, FAULTLINE_DATA: join(cwd, 'data'), INIT_CWD: cwd, TMPDIR: join(cwd, 'tmp') }
  writeFileSync(join(cwd, 'held.jsonl'), historyWithRead(1))
  writeFileSync(join(cwd, 'violated.jsonl'), historyWithRead(2))
})

type Output = 'read' | 'closed' | 'full'

async function run(program: readonly string[], line: string, out: Output = 'read', err: Output = 'read') {
  const [file, ...args] = [...program, ...line.split(' ')]
  const targets = [out, err].map((output) => (output === 'full' ? openSync('/dev/full', 'w') : 'pipe'))
  const child = spawn(file!, args, { cwd, env, stdio: ['ignore', ...targets] })
  for (const target of targets) if (target !== 'pipe') closeSync(target)
  if (out === 'closed') child.stdout!.destroy()
  else child.stdout?.resume()
  if (err === 'closed') child.stderr!.destroy()
  const [[code], stderr] = await Promise.all([once(child, 'exit'), err === 'read' ? text(child.stderr!) : ''])
  return { code, stderr }
}

describe.each([
  ['the launcher', launcher],
  ['the desktop app', desktop],
])('%s', (_name, program) => {
  // Both programs write their output through the same code.
  const testsOutput = isSoak || program === launcher

  test('ends silently with the code of the verdict after a closed pipe', async () => {
    expect(await run(program, 'check violated.jsonl', 'closed')).toEqual({ code: 2, stderr: '' })
    expect(await run(program, 'check held.jsonl', 'closed')).toEqual({ code: 0, stderr: '' })
  })

  test.runIf(testsOutput)('saves the run although both pipes are closed', async () => {
    const line = 'run lost-write --driver simulated --duration 6s --out lost.faultline'
    expect((await run(program, line, 'closed', 'closed')).code).toBe(2)
    expect(() => openRunFile(join(cwd, 'lost.faultline'), 'trusting').close()).not.toThrow()
  })

  test.runIf(testsOutput && hasFullDisk)(
    'reports a full disk under standard output, and does not exit with 0',
    async () => {
      const stderr = 'faultline: standard output is incomplete: the disk is full.\n'
      expect(await run(program, 'check held.jsonl', 'full')).toEqual({ code: 1, stderr })
      expect(await run(program, 'check violated.jsonl', 'full', 'full')).toMatchObject({ code: 2 })
      expect(await run(program, '--version', 'full')).toEqual({
        code: 1,
        stderr: expect.stringContaining('standard output is incomplete'),
      })
    },
  )

  test.each([
    ['an exception in a callback', 'throw error'],
    ['an unhandled rejection', 'Promise.reject(error)'],
  ])(
    'ends its threads, removes its temporary folders and exits with 1 after %s',
    async (_what, statement) => {
      // Fails as soon as the live cluster has a thread, and thus a folder.
      const failure = `const error = new Error('a bug'); process.once('worker', () => { ${statement} })`
      env.NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(failure)}`
      expect(await run(program, 'run leader-dies --driver live --duration 2s')).toEqual({
        code: 1,
        stderr: expect.stringContaining('Error: a bug'),
      })
      expect(readdirSync(join(cwd, 'tmp'))).toEqual([])
    },
  )
})

test.runIf(isSoak)("a checkout's command ends with the code of the verdict after a closed pipe", async () => {
  expect((await run(checkout, 'check violated.jsonl', 'closed', 'closed')).code).toBe(2)
})

test.runIf(hasFullDisk)('a full disk under standard error leaves the code of the verdict', async () => {
  const line = 'run leader-dies --driver simulated --duration 6s --out held.faultline'
  expect((await run(launcher, line, 'read', 'full')).code).toBe(0)
})

test.skipIf(process.platform === 'win32')(
  'a file that takes only a part of the last write is reported',
  async () => {
    const limited = ['sh', '-c', 'ulimit -f 1; exec "$@" > presets.json', 'sh', ...launcher]
    expect(await run(limited, 'presets --json --language zh-CN')).toEqual({
      code: 1,
      stderr: expect.stringMatching(/^faultline: 标准输出不完整.*EFBIG/),
    })
  },
)
