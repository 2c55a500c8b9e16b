import { expect, test } from 'vitest'
import { UpToDateCurve } from '../../../src/core/measure/curves/up-to-date-curve.ts'
import { TraceScript } from './trace-script.ts'

test('a replica that held every write is behind from the moment that its disk is wiped', () => {
  const holders = new Set(['n1', 'n2'])
  const curve = new UpToDateCurve({
    toleratesLies: false,
    storedWrites: () => ({
      members: () => ['n1', 'n2'],
      stored: () => undefined,
      wiped: (node) => holders.delete(node),
    }),
  })
  curve.expect((node) => holders.has(node))
  const script = new TraceScript()
    .at(0, { kind: 'started', node: 'n1', incarnation: 1 })
    .at(500, { kind: 'wiped', node: 'n2' })
  for (const event of script.trace()) curve.observe(event)
  expect(curve.steps(1_000_000)).toEqual([
    { fromUs: 0, value: 2, behind: [] },
    { fromUs: 500_000, value: 1, behind: ['n2'] },
  ])
})
