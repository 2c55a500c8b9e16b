import { expect, test } from 'vitest'
import { budgetOf } from '../../../src/core/experiment/all-faults.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { nodeIds } from '../../../src/core/model/identity.ts'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { isSoak } from '../../soak.ts'
import { allPairs } from './site-fixtures.ts'

const names = ['east', 'west', 'asia']
const sample = ['raft', 'dynamo', 'two-phase-commit', 'primary-backup', 'consensus-lock']
const cases = protocols
  .filter(({ id }) => isSoak || sample.includes(id))
  .flatMap((protocol) =>
    (isSoak ? [10, 35, 85, 150] : [150]).map((oneWayMs) => ({ id: protocol.id, protocol, oneWayMs })),
  )

test.each(cases)(
  '$id serves with its defaults when sites are $oneWayMs ms apart',
  ({ id, protocol, oneWayMs }) => {
    const nodes = nodeIds(protocol.nodeCount.default)
    const experiment = validExperiment({
      name: id,
      protocol: id,
      driver: 'simulated',
      liveness: true,
      sites: names.map((name, site) => ({ name, nodes: nodes.filter((_, i) => i % names.length === site) })),
      latencies: allPairs(names, oneWayMs),
      // Contenders for a lock that is held across sites would overload it.
      workload:
        protocol.family === 'locks' ? { clients: 2, ratePerSecond: 1 } : { mix: { read: 50, write: 40 } },
    })
    const { verdicts, measures } = checkExperiment(experiment, { fingerprinted: false })

    expect(budgetOf(experiment).kind).toBe('must-survive')
    expect(verdicts.filter(({ answer, promised }) => answer !== 'ok' && promised !== false)).toEqual([])
    expect(measures.availability).toBe(1)
    expect(measures.operations.info).toBe(0)
  },
)
