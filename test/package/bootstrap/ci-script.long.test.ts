/** Runs the real `.ci/run` on a repository whose stages are stand-ins. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { rootFolder } from '../../../src/platform/node/shipped.ts'
import { Clone } from './clone.ts'

const stages = ['quick', 'checks', 'desktop', 'sweeps', 'live', 'browser']

/** Passes two tests and skips one, unless its arguments end with `$BAD`; then it runs `$DOES`. */
const standIn = `#!/bin/bash
echo "called: $(basename "$0") $* [\${FAULTLINE_SYSTEM_INSTALL:-}] $(stat -c %a ..)"
if [ "\${!#}" = "\${BAD:-}" ]; then eval "$DOES"; exit; fi
echo '== part: 2 passed, 0 failed, 1 skipped in 1 s'
echo '2 passed, 0 failed, 1 skipped'
`

function start(env: Record<string, string>, args: string[] = [], { isRepository = true } = {}) {
  const clone = new Clone()
  clone.write('.ci/run', readFileSync(join(rootFolder, '.ci/run'), 'utf8'), 0o755)
  for (const name of ['.ci/desktop', 'bin/npm']) clone.write(name, standIn, 0o755)
  const git = (line: string) =>
    execFileSync('git', line.split(' '), { cwd: clone.folder, env: { PATH: process.env.PATH } })
  if (isRepository)
    for (const line of [
      'init -q',
      'add .ci',
      '-c user.name=test -c user.email=test@example.com commit -qm first',
    ])
      git(line)
  return clone.run('bash', ['.ci/run', ...args], {
    env: { PATH: `${clone.path('bin')}:${process.env.PATH}`, ...env },
  })
}

async function outcomeOf({ ended }: ReturnType<typeof start>) {
  const { code, stdout } = await ended
  const summary = stdout.split('==== all stages')[1]!
  const verdicts = [...summary.matchAll(/^==== (\w+: .*?)(?: \(\d+ min \d+ s\))?$/gm)].map(
    ([, verdict]) => verdict,
  )
  return { code, stdout, verdicts, last: stdout.trimEnd().split('\n').at(-1) }
}

const green = (names: string[]) => names.map((name) => `${name}: green`)

describe.runIf(process.platform === 'linux')('.ci/run', () => {
  test('starts with a plain `npm test` in a private folder, and adds up all stages', async () => {
    const { stdout, ...outcome } = await outcomeOf(start({ FAULTLINE_SYSTEM_INSTALL: '1' }))
    expect(outcome).toEqual({ code: 0, verdicts: green(stages), last: '12 passed, 0 failed, 6 skipped' })
    expect(stdout.match(/^called: .*/gm)!.slice(0, 2)).toEqual([
      'called: npm test [] 700',
      'called: npm run test:long -- types lint tidy [1] 755',
    ])
  })

  test.each([
    ['fails tests', 'echo "5 passed, 3 failed"; exit 1', 'exit code 1', '7 passed, 3 failed'],
    ['fails tests but exits with 0', 'echo "5 passed, 3 failed"', 'tests failed', '7 passed, 3 failed'],
    ['lacks a program', 'no-such-program', 'exit code 127', '2 passed, 1 failed'],
    ['prints nothing', 'true', 'it ran no test', '2 passed, 1 failed'],
    ['counts no test', 'echo "0 passed, 0 failed"', 'it ran no test', '2 passed, 1 failed'],
    [
      'skips a whole part',
      'echo "== e2e: 0 passed, 0 failed, 1 skipped in 1 s"; echo "5 passed, 0 failed"',
      'it ran no test',
      '7 passed, 1 failed',
    ],
  ])('stops at a stage that %s', async (_, DOES, problem, counts) => {
    expect(await outcomeOf(start({ BAD: 'tidy', DOES }))).toMatchObject({
      code: 1,
      verdicts: ['quick: green', `checks: RED: ${problem}`],
      last: `${counts}, 1 skipped`,
    })
  })

  test('ends a stage that hangs, with the processes that it started', async () => {
    // The stage's parent is `timeout`, to which SIGALRM means that the time is up.
    const DOES = `trap '' TERM; sleep 600 & trap - TERM
      echo "stubborn $! under $(tr '\\0' ' ' < /proc/$PPID/cmdline)"; kill -ALRM $PPID; wait`
    const outcome = await outcomeOf(start({ BAD: 'tidy', DOES }))
    expect(outcome).toMatchObject({
      code: 1,
      verdicts: ['quick: green', 'checks: RED: it did not end within 20 minutes'],
      last: '2 passed, 1 failed, 1 skipped',
    })
    expect(outcome.stdout).toMatch(/under timeout .* 20m npm /)
    const program = `/proc/${/stubborn (\d+)/.exec(outcome.stdout)![1]}/exe`
    await expect.poll(() => existsSync(program)).toBe(false)
  })

  test('does not wait for a process that a green stage left behind', async () => {
    const DOES = 'sleep 600 & echo "stray $!"; echo "1 passed, 0 failed"'
    const { code, stdout } = await outcomeOf(start({ BAD: 'e2e', DOES }))
    process.kill(Number(/stray (\d+)/.exec(stdout)![1]))
    expect(code).toBe(0)
  })

  test('with --keep-going, runs every stage, passes the flag on, and is still red', async () => {
    const run = start({ BAD: 'tidy', DOES: 'echo "5 passed, 3 failed"; exit 1' }, ['--keep-going'])
    const { stdout, ...outcome } = await outcomeOf(run)
    expect(outcome).toEqual({
      code: 1,
      verdicts: ['quick: green', 'checks: RED: exit code 1', ...green(stages.slice(2))],
      last: '15 passed, 3 failed, 5 skipped',
    })
    expect(stdout.match(/^called: npm .* -- --keep-going/gm)).toHaveLength(5)
  })

  test('after Ctrl+C, ends its stage and names it', async () => {
    const run = start({ BAD: 'tidy', DOES: 'echo waiting; sleep 600' }, ['--keep-going'])
    await run.printed(/waiting/)
    await run.interrupt()
    expect(await outcomeOf(run)).toMatchObject({
      code: 130,
      verdicts: ['quick: green', 'checks: RED: interrupted'],
      last: '2 passed, 1 failed, 1 skipped',
    })
  })

  test('is red where there is no commit to clone', async () => {
    expect(await outcomeOf(start({}, [], { isRepository: false }))).toMatchObject({
      code: 1,
      verdicts: ['clone: RED: the commit could not be cloned'],
      last: '0 passed, 1 failed',
    })
  })
})
