import { describe, expect, test } from 'vitest'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import type { Statement } from '../../../src/core/lab/board/demonstration.ts'
import { statementsOf } from '../../../src/core/lab/board/step-statements.ts'
import { imageSource } from '../../../src/core/protocol/_parts/on-disk/image-source.ts'
import { readDisks } from '../../../src/core/protocol/_parts/on-disk/read-disks.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { readDemonstration } from '../../../src/host/demonstrations/demonstration-files.ts'
import { diskQuery } from '../../protocol/disk-samples.ts'
import { simulated } from './simulated.ts'

const inEnglish = (statements: readonly Statement[]): string =>
  statements.map((one) => (one.kind === 'written' ? one.say.en : formatText(one.text, 'en'))).join(' ')

describe('figure 8', () => {
  const demonstration = readDemonstration('raft', 'own-term')
  const { withRule, withoutRule } = demonstration.clusters
  const runs = { on: simulated(demonstration, withRule), off: simulated(demonstration, withoutRule) }

  test.for([
    ['off', 6, 'n1 has committed x = 1'],
    ['off', 9, 'n2 and n3 vote for n5'],
    ['off', 10, 'x = 1 was committed, and now n5 has overwritten it'],
    ['off', 13, 'x = 1 was committed too early, and then overwritten'],
    ['on', 6, 'n1 does not commit it'],
    ['on', 9, 'n2 and n3 vote for n5'],
    ['on', 10, 'x = 1 was never committed'],
    ['on', 13, 'x = 1 was overwritten before any node had committed it'],
  ] as const)('with the rule %s, step %i ends on “%s”', ([rule, step, expected]) => {
    expect(inEnglish(runs[rule].statements[step - 1]!)).toContain(expected)
  })

  test('the overwrite is not stated if the run lacks it, its earlier commit, or has it at another time', () => {
    const { reasons } = runs.off
    for (const changed of [
      reasons.filter(({ id }) => id !== 'overwritten'),
      reasons.filter(({ id, node }) => id !== 'committed' || node !== 'n1'),
      reasons.map((reason) => ({ ...reason, timeUs: 0 })),
    ])
      expect(statementsOf(demonstration, 10, { reasons: changed, history: [] })).toEqual([])
  })

  test.for([
    ['off', 'refused', 'term 1: committed, overwritten elsewhere'],
    ['on', 'open', 'term 1'],
  ] as const)('with the rule %s, x=1 on the disk of n1 is %s and reads “%s”', ([rule, mark, note]) => {
    const { simulation } = runs[rule]
    // The overwritten entry stays in view, although the columns otherwise follow the user's latest request.
    const lastRead = { client: 'u4', seq: 1, operation: { f: 'read', key: 'y' }, subject: null } as const
    const narrowQuery = diskQuery({ width: 4, stops: ['request', 'disagreement'], requests: [lastRead] })
    const nodes = simulation.view().map(({ node, view }) => ({ node, view, disk: simulation.diskOf(node) }))
    const { files } = readDisks(imageSource(runSetup(withRule).protocol, nodes, null), narrowQuery)
    const cells = files.flatMap((file) => file.cells.flat()).filter(({ epoch }) => epoch === 1)
    expect(
      cells.map((cell) => [formatText(cell.text, 'en'), cell.mark, formatText(cell.note!, 'en')]),
    ).toEqual([['x=1', mark, note]])
  })
})

test.for([
  ['withoutRule', /^n1 said: “I execute entry 2.*” Your write x 1 is acknowledged\.$/],
  ['withRule', /^n1 said: “.*I do not commit it yet\.” Your write x 1 has no answer yet\.$/],
] as const)(
  'a write at an isolated leader ends on its decision and the client’s answer (%s)',
  ([cluster, expected]) => {
    const demonstration = readDemonstration('raft', 'majority-commits')
    expect(inEnglish(simulated(demonstration, demonstration.clusters[cluster]).statements[1]!)).toMatch(
      expected,
    )
  },
)
