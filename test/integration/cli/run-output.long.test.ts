import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { ExperimentFile } from '../../../src/core/experiment/experiment-file.ts'
import type { runResult } from '../../../src/host/run-store/run-result.ts'
import { faultline } from '../../bundle.ts'
import { buildExperiment, stallingPaxos } from '../../unit/experiment/budget-fixtures.ts'

const folder = mkdtempSync(join(tmpdir(), 'faultline-output-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function run(file: Partial<ExperimentFile>, ...flags: string[]): ReturnType<typeof faultline> {
  const path = join(folder, 'experiment.json')
  writeFileSync(path, JSON.stringify(buildExperiment({ durationSeconds: 2, ...file })))
  return faultline('run', path, ...flags)
}

const resultOf = ({ out }: { out: string }): ReturnType<typeof runResult> =>
  JSON.parse(out) as ReturnType<typeof runResult>

/** Every request takes at least two one-way delays of 20 ms. */
const slowLinks: Partial<ExperimentFile> = {
  faults: [{ kind: 'delay', links: 'all', meanMs: 20, jitterMs: 0, atMs: 0, untilMs: null }],
}

test('run names the violations with the main counterexample, and lists every check with --verbose', async () => {
  const buggy = { mutant: 'keeps-log-in-memory' }
  const brief = await run(buggy)
  expect(brief.out).toMatch(/^✗ Write-ahead rule violated: n\d sent /m)
  expect(brief.out).not.toContain('held')
  expect(brief.err).not.toContain('budget')
  const { out } = await run(buggy, '--verbose')
  expect(out.match(/^(illegal|ok) /gm).join('')).toMatch(/^(illegal )+(ok )+$/)
  expect(out).toContain('ok      Election Safety held: at most one leader per term.\n')
  expect(out.match(/^(illegal|ok|n\/a) /gm)).toHaveLength(
    resultOf(await run(buggy, '--json')).verdicts.length + 1,
  )
})

test('a healthy run has the same summary and figures in text and JSON', async () => {
  const { out } = await run({}, '--deadline', '250', '--verbose')
  const result = resultOf(await run({}, '--deadline', '250', '--json'))
  expect(Object.keys(result.result)).toEqual(['data', 'service', 'why', 'lostTime'])
  for (const { text } of [result.result.data, result.result.service, result.result.why])
    expect(out).toContain(text)
  expect(out).toMatch(/service: availability 100.0 %; .*deadline 250 ms; .*unanswered 0/)
  expect(out).toContain('stale reads 0; lost writes 0')
  expect(result).toMatchObject({
    availability: 1,
    deadlineMs: 250,
    successRate: 1,
    outages: [],
    longestOutageMs: 0,
    recoveryMs: null,
    recovered: true,
    consistency: { staleReads: 0, lostWrites: 0 },
    liveness: { answer: 'ok' },
    measures: { availability: 1, damage: null },
  })
})

test('a run without requests is not measurable, with the reason', async () => {
  const idle = { workload: { ratePerSecond: 0.1 } }
  expect((await run(idle)).out).toMatch(/No write was acknowledged.*\n.*Unknown, 0 requests/)
  expect((await run(idle, '--verbose')).out).toMatch(/availability.* not measurable \(no request was sent\)/)
  expect(resultOf(await run(idle, '--json'))).toMatchObject({
    availability: null,
    notMeasurable: 'no-requests',
    outages: null,
  })
})

test('a liveness violation is a warning, and exit code 2 with a budget', async () => {
  const reported = await run(stallingPaxos)
  expect(reported.code).toBe(0)
  expect(reported.out).toMatch(/^✗ Liveness violated \(not enforced\): /m)
  const enforced = await run(stallingPaxos, '--budget', 'must-survive', '--json')
  expect(enforced.code).toBe(2)
  expect(resultOf(enforced)).toMatchObject({
    recovered: false,
    liveness: { answer: 'illegal', promised: true },
  })
})

test('report says that the app writes Word, but only for a name that asks for it', async () => {
  const path = join(folder, 'word.faultline')
  await run({}, '--out', path)
  const report = (name: string) => faultline('report', path, '-o', join(folder, name))
  expect(await report('a.DOCX')).toMatchObject({
    code: 1,
    err: expect.stringContaining('only the app writes Word'),
  })
  expect((await report('a.txt')).err).not.toContain('Word')
})

test('report --deadline measures a stored run again', async () => {
  const path = join(folder, 'slow.faultline')
  await run(slowLinks, '--out', path)
  const report = (...flags: string[]): ReturnType<typeof faultline> =>
    faultline('report', path, '--format', 'json', ...flags)
  expect(resultOf(await report()).measures.availability).toBe(1)
  const { availability } = resultOf(await report('--deadline', '10')).measures
  expect(availability).toBeLessThan(0.5)
  expect(availability).toBe(resultOf(await run(slowLinks, '--deadline', '10', '--json')).availability)
})

test.each(['0', '-5', 'soon', ''])('--deadline "%s" is refused', async (text) => {
  for (const command of ['run', 'report']) {
    const { code, err } = await faultline(command, 'leader-dies', '--deadline', text)
    expect(code).toBe(1)
    expect(err).toMatch(/--deadline.*(out of range|not a valid value)/)
  }
})

test('run reports an intercept that matched nothing, as with a misspelled field', async () => {
  const dropping = async (members: object): Promise<string> => {
    const deed = {
      kind: 'intercept',
      next: { type: 'AppendEntries', members },
      how: { kind: 'drop' },
      atMs: 0,
    }
    return (await run({ deeds: [deed] } as Partial<ExperimentFile>)).err
  }
  expect(await dropping({ trem: 1 })).toContain('nothing matched')
  expect(await dropping({})).not.toContain('nothing matched')
})
