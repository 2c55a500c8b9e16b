import { expect, test } from 'vitest'
import { experimentDefaults } from '../../../src/core/experiment/experiment.ts'
import { turningPoints } from '../../../src/core/debug/turning-point.ts'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'
import { stormSetup } from '../../../src/core/campaign/storm.ts'
import { describeTurningPoints } from '../../../src/core/report/turning-point.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { firstCaught } from '../../storm/first-caught.ts'
import { isSoak } from '../../soak.ts'

const raft = protocols.find(({ id }) => id === 'raft')!

/** An experiment in which a node that lacks a committed entry is elected, because logs are compared only by length. */
function shorterLogWins() {
  const { name, storm } = raft.mutants.find((candidate) => candidate.name === 'compares-log-length-only')!
  const { nodes, config, workload, faults, seed, mutant } = stormSetup(raft, 47, name, storm)
  const setup = { nodes, config, workload, faults, seed, mutant }
  return { ...experimentDefaults, ...setup, name: 'storm 47', protocol: 'raft', durationSeconds: 4 }
}

test('the turning point of a bad election is the restart of the node with the longer log', async () => {
  const progress: number[] = []
  const found = await turningPoints(
    shorterLogWins(),
    ['R4'],
    async (fraction) => void progress.push(fraction),
  )
  expect(found!.certain).toMatchObject({ kind: 'started', node: 'n3', timeUs: 2_651_000 })
  const before = found!.curve.filter(({ atUs }) => atUs < 2_651_000)
  expect(before.length).toBeGreaterThan(5)
  for (const { broken, futures } of before) expect(broken).toBeLessThan(futures)
  expect(progress.every((fraction, i) => fraction >= (progress[i - 1] ?? 0) && fraction <= 1)).toBe(true)
})

test.runIf(isSoak)(
  'a dropped message is named as the turning point, rather than the next visible event',
  async () => {
    const lock = protocols.find(({ id }) => id === 'lease-lock')!
    const mutant = lock.mutants.find(({ name }) => name === 'takes-and-expires-in-two-steps')!
    const { experiment, check } = firstCaught(lock, mutant)!
    const found = await turningPoints(experiment, [check])
    expect(found!.certain).toMatchObject({ kind: 'dropped', timeUs: 3_317_404 })
    const { event } = describeTurningPoints(found!, () => null).turns.at(-1)!
    expect(formatText(event[0]!, 'en')).toBe('Expire from n5 to n1 is dropped: packet loss')
  },
)

test.runIf(isSoak)('a violation that does not depend on randomness has no turning point', async () => {
  const { experiment } = readPresets((problem) => expect.fail(problem)).find(({ id }) => id === 'lost-write')!
  const short = { ...experiment, durationSeconds: 6, workload: { ...experiment.workload, ratePerSecond: 10 } }
  const found = await turningPoints(short, ['linearizable'])
  expect(found).toMatchObject({ likely: null, certain: null })
  expect(found!.curve.every(({ broken, futures }) => broken === futures)).toBe(true)
  expect(await turningPoints({ ...short, mutant: null }, ['linearizable'])).toBeNull()
})
