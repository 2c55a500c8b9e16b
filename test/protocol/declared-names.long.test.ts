import { expect, test } from 'vitest'
import { stormExperiment } from '../../src/core/campaign/storm-run.ts'
import { stormSetup } from '../../src/core/campaign/storm.ts'
import { nameProblem } from '../../src/core/experiment/validation/name-problem.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import { breadth } from '../soak.ts'
import { traceOf } from '../unit/replay/replayed-run.ts'

test.each(protocols)('interventions may name every timer and message type that $id uses', (protocol) => {
  const timers = new Set<string>()
  const types = new Set<string>()
  for (let seed = 1; seed <= breadth(2, 20); seed++)
    for (const event of traceOf(
      stormExperiment(stormSetup(protocol, seed, null, { disks: seed % 2 === 0 })),
    )) {
      if (event.kind === 'fired') timers.add(event.timer)
      if (event.kind === 'sent') types.add(event.message.type)
    }
  const interventions = [
    ...[...timers].map((timer) => ({ kind: 'fire', node: 'n1', timer }) as const),
    ...[...types].map((type) => ({ kind: 'intercept', next: { type }, how: { kind: 'drop' } }) as const),
  ]
  expect(protocol.timers).toBeDefined()
  expect(
    interventions.filter((intervention) => nameProblem(intervention, { detector: null }, protocol) !== null),
  ).toEqual([])
})
