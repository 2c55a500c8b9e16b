import { expect, test } from 'vitest'
import { breadth } from '../soak.ts'
import { experimentFile } from '../unit/experiment/experiment-file.ts'
import { lossesOf, randomRun } from './caught-up-reads.ts'

test.each(Array.from({ length: breadth(20, 1_000) }, (_, seed) => seed))(
  'in random run %i, a write is called lost exactly if the replicas cannot give it once they have caught up',
  (seed) => {
    expect(lossesOf(randomRun(seed)).filter(({ isLost, isCalledLost }) => isLost !== isCalledLost)).toEqual(
      [],
    )
  },
)

/** The writes about which the final reads are wrong, over several seeds of a run that ends in a partition. */
function misreadWrites(change: object) {
  const seeds = Array.from({ length: breadth(25, 200) }, (_, seed) => seed + 30)
  const writes = seeds.flatMap((seed) => lossesOf(experimentFile('stale-final-reads', { ...change, seed })))
  expect(writes.filter(({ isLost, isCalledLost }) => isLost !== isCalledLost)).toEqual([])
  return writes.filter(({ isLost, isMissedAtEnd }) => isLost !== isMissedAtEnd)
}

test('a write that a deposed leader lacks in the final reads is not lost', () => {
  expect(misreadWrites({})).toContainEqual(
    expect.objectContaining({ isMissedAtEnd: true, isCalledLost: false }),
  )
})

test('a write that only a deposed primary returns in the final reads is lost', () => {
  const misread = misreadWrites({
    protocol: 'primary-backup',
    nodes: 4,
    durationSeconds: 2,
    config: { mode: 'asynchronous' },
    workload: { kind: 'set', clients: 1, ratePerSecond: 10 },
    faults: [
      { kind: 'delay', links: 'all', meanMs: 10, jitterMs: 3, atMs: 0, untilMs: null },
      {
        kind: 'partition',
        shape: 'isolate',
        target: 'leader',
        clients: 'everywhere',
        atMs: 1000,
        untilMs: null,
      },
    ],
    deeds: [],
  })
  expect(misread).toContainEqual(expect.objectContaining({ isMissedAtEnd: false, isCalledLost: true }))
})
