/**
 * Smoke tests that use each main feature once through the built bundle. The other files in this folder test the
 * details.
 */
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, onTestFinished, test, vi } from 'vitest'
import { cliProgram, faultline, faultlineJson } from '../bundle.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'
import { releasedFixtures } from '../unit/released-files.ts'
import { startServer } from './server-process.ts'

function writeInput(name: string, content: string | Uint8Array): string {
  const path = join(scratchFolder(), name)
  writeFileSync(path, content)
  return path
}

test('run saves a file whose report has the same fingerprint and operation counts', async () => {
  const experiment = { name: 'Short', protocol: 'raft', nodes: 3, driver: 'simulated', durationSeconds: 1 }
  const file = writeInput('short.json', JSON.stringify(experiment))
  const out = join(scratchFolder(), 'short.faultline')
  const run = await faultlineJson<{ fingerprint: string; operations: { ok: number } }>(
    ...['run', file, '--out', out, '--json'],
  )
  expect(run).toMatchObject({ answer: 'ok' })
  expect(run.operations.ok).toBeGreaterThan(0)
  expect(await faultlineJson('report', out, '--format', 'json')).toMatchObject({
    fingerprint: run.fingerprint,
    measures: { operations: run.operations },
  })
})

test('check exits with 2 for a stale read', () => {
  const input = `{:process 0, :type :invoke, :f :write, :value 1}
    {:process 0, :type :ok, :f :write, :value 1}
    {:process 1, :type :invoke, :f :read, :value nil}
    {:process 1, :type :ok, :f :read, :value nil}`
  const command = [...cliProgram, 'check', '-', '--model', 'register']
  expect(spawnSync(process.execPath, command, { input, encoding: 'utf8' })).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('illegal linearizable:'),
  })
})

test('a misspelled preset exits with 1 and a suggestion', async () => {
  expect(await faultline('run', 'leader-die')).toMatchObject({
    code: 1,
    err: expect.stringContaining('did you mean leader-dies?'),
  })
})

test('labs grade grades a submission of an earlier release in a zip archive', async () => {
  vi.stubEnv('FAULTLINE_DATA', scratchFolder())
  onTestFinished(() => void vi.unstubAllEnvs())
  const submission = readFileSync(join(releasedFixtures, '28ac5f2d/hand-ins/leader-dies.handin'))
  const archive = writeInput('class.zip', zipSync({ 'student-1/lab.handin': submission }))
  expect(await faultlineJson('labs', 'grade', archive, '--json')).toMatchObject({
    grades: [{ student: 'student-1', lab: 'leader-dies', passed: true, points: 5 }],
    refused: [],
  })
})

test('the server serves the page and stores a setting', async () => {
  const folder = scratchFolder()
  const { address, ask } = await startServer(folder)
  expect(await (await fetch(address)).text()).toContain('<script type="module"')
  await ask('settings.set', { theme: 'dark' })
  expect(JSON.parse(readFileSync(join(folder, 'settings.json'), 'utf8'))).toMatchObject({ theme: 'dark' })
})
