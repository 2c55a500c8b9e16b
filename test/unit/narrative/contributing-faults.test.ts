import { expect, test } from 'vitest'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { blameStatement } from '../../../src/core/narrative/result/blame-statement.ts'

const faults = [1, 2].map((number) => ({
  fault: `f${number}`,
  kind: 'pause',
  targets: [`n${number}`],
  action: { kind: 'pause', target: `n${number}` },
  fromUs: number * 1e6,
  untilUs: number * 1e6 + 5e5,
}))
const run = { experiment: textbookCluster('raft'), measures: { faults }, narratedEvents: [] }

test.for([
  [[0.3, 0.7], ['f1', 'f2'], 'why.several'],
  [[0.3, 1], ['f1'], 'why.several.one'],
  [[1, 1], ['f1', 'f2'], 'why.several.enough'],
] as const)(
  'with the shares %j of the damage left without each fault, %j are named by %s',
  ([shares, named, key]) => {
    const without = faults.map(({ fault }, i) => ({ fault, share: shares[i] }))
    const blame = { method: 'rerun', sets: [['f1', 'f2']], without }
    expect(blameStatement(blame, () => ({ name: 'same' }), run, { hasMechanism: true })).toMatchObject({
      faults: named,
      sentences: [{ key }],
    })
  },
)
