import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { formatText } from '../../../../src/core/text/format.ts'
import { maelstromExperiment } from '../../../../src/tools/systems/host/maelstrom-experiment.ts'
import { readRunFile } from '../../../../src/host/recording/run-file.ts'
import { runExperiment } from '../../../../src/host/run/run-experiment.ts'
import { cliProgram, faultline } from '../../../bundle.ts'
import { scaledTimeout } from '../../../patience.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'
import { expectNoOrphan, launchOf, misbehaving, runMaelstromTrial } from './maelstrom-trial.ts'

const echo = ['maelstrom', 'test', '--no-store', '-w', 'echo', '--node-count', '1', '--rate', '100']

function scratch(): { folder: string; pids: string; out: string } {
  const folder = scratchFolder()
  return { folder, pids: join(folder, 'pids'), out: join(folder, 'run.faultline') }
}

function expectAborted(out: string, message: string): void {
  const { verdicts } = readRunFile(out)
  expect(verdicts.map(({ answer }) => answer)).toEqual(['unknown', 'unknown'])
  expect(formatText(verdicts[0]!.sentence, 'en')).toContain(message)
}

describe.skipIf(process.platform === 'win32')('a Maelstrom program that', () => {
  test.each([
    ['is missing', null, 'no such program'],
    ['is not executable', { text: '#!/bin/sh\n', mode: 0o644 }, 'not executable'],
    [
      'names a missing interpreter',
      { text: '#!/no/such/shell\n', mode: 0o755 },
      'its first line names the interpreter /no/such/shell',
    ],
  ])('%s aborts the run with an explanation', async (_, file, message) => {
    const { folder, out } = scratch()
    const bin = join(folder, 'node')
    if (file !== null) writeFileSync(bin, file.text, { mode: file.mode })
    const { code, err } = await faultline(...echo, '--bin', bin, '--out', out)
    expect(code).toBe(1)
    expect(err.match(/^faultline: .*/gm)).toEqual([expect.stringContaining(message)])
    expectAborted(out, message)
  })

  test.each([
    ['refuses-init', 'answered init with `{"type":"error"'],
    ['prints', 'wrote `hello` to its standard output, which is not JSON'],
    [
      'no-envelope',
      'wrote `{"type":"echo_ok"}` to its standard output, expected an object with src, dest and body',
    ],
    ['long-line', 'wrote a line of more than 16 MiB'],
    ['exits', 'exited with code 7'],
    ['forks-and-exits', 'exited with code 7'],
    ['unknown-dest', 'sent a message to `n9`'],
    [
      'malformed',
      'answered echo with `{"type":"echo_ok","in_reply_to":1}`, expected {type: "echo_ok", echo: …}',
    ],
  ])('misbehaves (%s) aborts the run with its last log lines', async (behaviour, message) => {
    const { pids, out } = scratch()
    const { code, err } = await faultline(
      ...echo,
      '--out',
      out,
      '--bin',
      process.execPath,
      '--',
      misbehaving,
      behaviour,
      pids,
    )
    expect(code).toBe(1)
    expect(err.match(/^faultline: .*/gm)).toEqual([expect.stringContaining(`Node n0 ${message}`)])
    expect(err).toContain('Its last lines:\n  last words\n')
    expectAborted(out, message)
    expect(readRunFile(out).events).toContainEqual(
      expect.objectContaining({ note: { kind: 'stderr', line: 'last words' } }),
    )
    await expectNoOrphan(pids)
  })

  test('fails is reported in the chosen language', async () => {
    const { err } = await faultline(...echo, '--language', 'zh', '--bin', join(scratch().folder, 'node'))
    expect(err).toContain('程序不存在')
  })

  test('never answers init aborts the run at the setup timeout', async () => {
    const { pids } = scratch()
    writeFileSync(pids, '')
    const reasons: string[] = []
    const launch = {
      ...launchOf('/bin/sh', '-c', 'echo $$ >> "$0"; exec sleep 600', pids),
      setupTimeoutMs: 500,
    }
    const { record } = await runExperiment(maelstromExperiment({ workload: 'echo', nodeCount: 2 }), {
      launch,
      onAborted: (reason) => reasons.push(formatText(reason, 'en')),
    })
    expect(reasons).toEqual([expect.stringMatching(/^Node n\d did not answer init within 0.5 s/)])
    expect(record.verdicts.map(({ answer }) => answer)).toEqual(['unknown', 'unknown'])
    await expectNoOrphan(pids)
  })

  test.skipIf(process.platform !== 'linux').each([
    ['forks', 3],
    ['daemon', 2],
  ])('starts a process in another session (%s) leaves nothing behind', async (behaviour, count) => {
    const { pids } = scratch()
    const launch = launchOf(process.execPath, misbehaving, behaviour, pids)
    expect(
      (await runMaelstromTrial({ workload: 'echo', nodeCount: 1 }, launch, { operations: 5 })).answers[
        'echo'
      ],
    ).toBe('ok')
    expect(await expectNoOrphan(pids)).toBe(count)
  })

  test('answers only with errors does not pass', async () => {
    const { pids } = scratch()
    const program = ['--time-limit', '0.2', '--bin', process.execPath, '--', misbehaving, 'unavailable', pids]
    const { code, out } = await faultline(...echo, ...program)
    expect(code).toBe(2)
    expect(out).toMatch(/^failed echo: \d+ on n0: error 11 \(temporarily-unavailable\)$/m)
  })

  test.each([
    ['needs-service', 'echo', 2],
    ['forwards', 'echo', 2],
    ['big-ids', 'unique-ids', 1],
    ['envelope-ids', 'unique-ids', 2],
  ] as const)('is unusual but valid (%s) passes', async (behaviour, workload, nodeCount) => {
    const launch = launchOf(process.execPath, misbehaving, behaviour, scratch().pids)
    const { answers } = await runMaelstromTrial({ workload, nodeCount, availability: 1 }, launch, {
      operations: 20,
    })
    expect(answers).toEqual({ [workload]: 'ok', 'ok-fraction': 'ok' })
  })
})

test.skipIf(process.platform === 'win32').each(['SIGINT', 'SIGKILL'] as const)(
  '%s leaves no process or folder behind',
  async (signal) => {
    const { folder, pids, out } = scratch()
    const behaviour = process.platform === 'linux' ? 'daemon' : 'forks-in-its-group'
    const program = ['--bin', process.execPath, '--', misbehaving, behaviour, pids]
    const child = spawn(process.execPath, [...cliProgram, ...echo, '--out', out, ...program], {
      env: { ...process.env, TMPDIR: folder },
    })
    let printed = ''
    child.stderr.on('data', (text: Buffer) => {
      printed += String(text)
      if (/running .*, [1-9]\d* events/.test(printed) && !child.killed) child.kill(signal)
    })
    const [code] = await once(child, 'close')
    expect(await expectNoOrphan(pids)).toBe(2)
    const nodeFolders = (): string[] =>
      readdirSync(folder).filter((name) => existsSync(join(folder, name, 'n0')))
    await expect.poll(nodeFolders, { timeout: scaledTimeout(20_000) }).toEqual([])
    if (signal === 'SIGKILL') return
    expect(code).toBe(130)
    expect(existsSync(/the run so far is saved in (.*)/.exec(printed)![1]!)).toBe(true)
    expect(readdirSync(folder).filter((name) => name.startsWith('faultline-held-'))).toEqual([])
  },
)
