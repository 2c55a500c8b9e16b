import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { scratchFolder } from '../host/scratch-folder.ts'
import { faultline, faultlineJson } from './printed-command.ts'

interface Result {
  readonly fingerprint: string
  readonly answer: string
  readonly verdicts: readonly { readonly check: string; readonly answer: string }[]
}

async function savedAndRun(...storm: string[]): Promise<{ fingerprint: string; run: Result; text: string }> {
  const out = join(scratchFolder(), 'experiment.json')
  const { fingerprint } = await faultlineJson<Result>('storm', ...storm, '--out', out, '--json')
  return {
    fingerprint,
    run: await faultlineJson<Result>('run', out, '--json'),
    text: readFileSync(out, 'utf8'),
  }
}

test('the saved experiment has the trace of the schedule, including the workload after the faults', async () => {
  const { fingerprint, run, text } = await savedAndRun('primary-backup', '2')
  expect((JSON.parse(text) as { durationSeconds: number }).durationSeconds).toBeGreaterThan(4)
  expect(run).toMatchObject({ fingerprint, answer: 'ok' })
})

// Checks and seeds are those of docs/detection.md.
test.each([
  ['raft', 'answers-reads-locally', 'R13'],
  ['lease-lock', 'never-expires', 'L4'],
])('%s with %s violates %s when it is run from the file', async (protocol, mutant, check) => {
  const { run } = await savedAndRun(protocol, '1', '--mutant', mutant)
  expect(run.answer).toBe('illegal')
  expect(run.verdicts.find((verdict) => verdict.check === check)?.answer).toBe('illegal')
})

test('partitions of a single node are left out, and the notes say so', async () => {
  const { run, text } = await savedAndRun('raft', '2')
  expect(JSON.parse(text)).toMatchObject({ nodes: 1, notes: expect.stringContaining('partition') as string })
  expect(run.answer).toBe('ok')
})

test('only an earlier saved schedule is overwritten', async () => {
  const out = join(scratchFolder(), 'experiment.json')
  for (const seed of ['1', '2']) expect((await faultline('storm', 'paxos', seed, '--out', out)).code).toBe(0)
  const own = '{"name": "Mine", "protocol": "raft"}'
  writeFileSync(out, own)
  expect((await faultline('storm', 'paxos', '1', '--out', out)).err).toContain('is not overwritten')
  expect(readFileSync(out, 'utf8')).toBe(own)
})
