import { expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { scopeOf, type FaultScope } from '../../../src/core/fault/scope.ts'
import { topologyOf } from '../../../src/core/model/settings/sites.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

const placement = {
  sites: [
    { name: 'east', nodes: ['n1', 'n2'], clients: ['c1'] },
    { name: 'west', nodes: ['n3'], clients: ['c2'] },
  ],
  latencies: [{ between: ['east', 'west'], oneWayMs: 10 }],
} as const

/** The scope of the fault as the trace records it, and the links on which the network dropped a message. */
function run(fault: object): FaultScope & { dropped: Set<string> } {
  const experiment = validExperiment({
    name: 'sites',
    protocol: 'raft',
    driver: 'simulated',
    nodes: 3,
    durationSeconds: 2,
    workload: { clients: 2 },
    faults: [{ atMs: 0, untilMs: 1500, ...fault }],
    ...placement,
  })
  const topology = topologyOf(['n1', 'n2', 'n3'], ['c1', 'c2'], placement)
  const scopes: FaultScope[] = []
  const dropped = new Set<string>()
  checkExperiment(experiment, {
    measured: false,
    onEvent(event) {
      if (event.kind === 'injected') scopes.push(scopeOf({ ...event, kind: event.faultKind }, topology))
      if (event.kind === 'dropped' && event.reason !== 'down') dropped.add(`${event.from}>${event.to}`)
    },
  })
  return { ...scopes[0]!, dropped }
}

const intoWest = ['n1>n3', 'n2>n3', 'c1>n3', 'n1>c2', 'n2>c2']
const aroundWest = [...intoWest, 'n3>n1', 'n3>n2', 'n3>c1', 'c2>n1', 'c2>n2']
const aroundN3 = ['n1>n3', 'n2>n3', 'n3>n1', 'n3>n2']

test.each([
  [{ kind: 'loss', links: 'site:west', probability: 1 }, [], aroundWest],
  [{ kind: 'partition', shape: 'isolate', target: 'site:west' }, [], aroundWest],
  [{ kind: 'partition', shape: 'isolate', target: 'n3', clients: 'home' }, [], aroundWest],
  [{ kind: 'partition', shape: 'one-way', target: 'site:west' }, [], intoWest],
  [{ kind: 'partition', shape: 'isolate', target: 'site:west', clients: 'everywhere' }, [], aroundN3],
  [{ kind: 'corrupt', links: 'site:west', probability: 1, checksum: 'crc32' }, [], aroundN3],
  [{ kind: 'byzantine', target: 'n3', behaviour: 'mute' }, ['n3'], ['n3>n1', 'n3>n2', 'n3>c1', 'n3>c2']],
])('%j resolves to its nodes and links, and no other link drops a message', (fault, nodes, links) => {
  const scope = run(fault)
  expect(scope.nodes).toEqual(nodes)
  expect(scope.links.toSorted()).toEqual(links.toSorted())
  expect(scope.dropped.size).toBeGreaterThan(0)
  expect(links).toEqual(expect.arrayContaining([...scope.dropped]))
})

test('the crash of a site resolves to its nodes and to no link', () => {
  expect(run({ kind: 'crash', target: 'site:east' })).toMatchObject({ nodes: ['n1', 'n2'], links: [] })
})
