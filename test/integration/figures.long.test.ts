import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { faultline, faultlineJson } from '../bundle.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

const file = (name: string) => fileURLToPath(new URL(`../inputs/experiments/${name}.json`, import.meta.url))

async function runAndSave(name: string, ...flags: string[]) {
  const path = join(scratchFolder(), 'run.faultline')
  const args = ['run', file(name), '--duration', '4', '--out', path, '--json', ...flags]
  return { path, result: await faultlineJson<Record<string, unknown>>(...args) }
}

test('compare prints the same figures as run, and names the deadlines if they differ', async () => {
  const [a, b] = [await runAndSave('sloppy-quorum'), await runAndSave('sloppy-quorum', '--deadline', '2000')]
  const { deadlineMs, consistency, outages, recoveryMs, successRate, availability } = a.result
  const deadlineFlags = ['--deadline', String(deadlineMs)]
  expect(await faultlineJson('compare', a.path, b.path, '--json', ...deadlineFlags)).toMatchObject({
    runs: [
      { consistency, outages, recoveryMs, successRate, availability },
      { deadlineMs, ownDeadlineMs: 2000 },
    ],
  })
  const { out } = await faultline('compare', a.path, b.path)
  expect(out).toMatch(/^stale reads +[1-9]/m)
  expect(out).toMatch(/^availability /m)
  expect(out).toContain('Each run is measured with its own deadline: 100 ms and 2000 ms')
})

test('a report states the setup, and the setting that switches a check off', async () => {
  const { path, result } = await runAndSave('cross-region-failover')
  expect(result['verdicts']).toContainEqual(
    expect.objectContaining({ check: 'PB2', answer: 'ok', applies: false }),
  )
  const { out } = await faultline('report', path, '--format', 'md')
  expect(out).toMatch(/Switched off by mode = asynchronous: .*Failover Durability/)
  expect(out).toMatch(/\| 30\sms delay /)
  expect(out).toMatch(/\| System \|.*asynchronous/i)
})
