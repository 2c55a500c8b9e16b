/** The command lines of the Gossip Glomers challenges and of Maelstrom's tutorial. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { faultline, faultlineJson } from '../../../bundle.ts'

const inRepository = (path: string): string => fileURLToPath(new URL(`../../../../${path}`, import.meta.url))
const lines = readFileSync(inRepository('test/inputs/maelstrom/published-flags.txt'), 'utf8')
  .split(/\r?\n/)
  .filter((line) => line.startsWith('-'))

test('every published Maelstrom command line is accepted, and fails only for the missing program', async () => {
  expect(lines.length).toBeGreaterThan(50)
  for (const line of lines) {
    const { err } = await faultline('maelstrom', 'test', '--bin', './absent', ...line.split(' '))
    expect(err, line).toContain('no such program')
  }
})

/** Removes the flags that only scale a test or add output, and limits it to three nodes. */
function shortened(line: string): string {
  const flags = `--node-count 3 ${line}`.split(/ (?=[-–])/).map((flag) => flag.split(' '))
  const flagValues = new Map(flags.map(([name, value]) => [name!, value!]))
  const isIdle = flagValues.get('--rate') === '0'
  for (const name of [
    '--time-limit',
    '--rate',
    '--nemesis-interval',
    '--log-stderr',
    '--latency',
    '--concurrency',
  ])
    flagValues.delete(name)
  if (flagValues.has('--nodes')) flagValues.delete('--node-count')
  else if (flagValues.get('--node-count') !== '1')
    flagValues.set('--node-count', flagValues.has('--topology') ? '3' : '2')
  if (flagValues.has('--test-count')) flagValues.set('--test-count', '2')
  flagValues.set('--rate', isIdle ? '0' : '100')
  return [...flagValues]
    .map((flag) => flag.join(' '))
    .sort()
    .join(' ')
}

test.concurrent.for([...new Set(lines.map(shortened))])(
  'the bundled sample passes with %s',
  async (flags, { expect }) => {
    const workload = /-w (\S+)/.exec(flags)![1]!
    const sample = inRepository(`resources/maelstrom/js/${workload.startsWith('txn') ? 'txn' : workload}.mjs`)
    const brief =
      '--time-limit 0.4 --recovery-time 1.5 --latency 1 --concurrency 2n --seed 1 --no-store --json'
    const args = `${brief} ${flags}`.split(' ')
    const { answer, labels } = await faultlineJson<{ answer: string; labels: string[] }>(
      ...['maelstrom', 'test', '--bin', process.execPath, sample, ...args],
    )
    // A run without requests is always unknown. On an overloaded machine other runs may be unknown too.
    const allowed = flags.includes('--rate 0') ? ['unknown'] : labels.length > 0 ? ['ok', 'unknown'] : ['ok']
    expect(allowed).toContain(answer)
  },
)
