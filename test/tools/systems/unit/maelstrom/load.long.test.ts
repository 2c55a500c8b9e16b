import { expect, test } from 'vitest'
import { withProgramNames } from '../../../../../src/tools/systems/core/experiment/program-names.ts'
import { nodeIdsOf } from '../../../../../src/core/model/identity.ts'
import { validExperiment } from '../../../../../src/host/experiments/experiment-text.ts'
import { maelstromExperiment } from '../../../../../src/tools/systems/host/maelstrom-experiment.ts'
import { nodesReplyingWith, correctProgram, virtualRun } from './virtual-run.ts'

const echo = { workload: 'echo', nodeCount: 1, timeLimit: 5, rate: 100 } as const

test('the rate holds while replies take 40 ms', () => {
  const { history } = virtualRun(
    { ...echo, concurrency: '10' },
    nodesReplyingWith(correctProgram()),
    {},
    20_000,
  )
  expect(history.length / 500).toBeCloseTo(1, 1)
})

test('the other clients keep up the rate while one is blocked', () => {
  const correct = correctProgram()
  const nodes = nodesReplyingWith((operation, node) => (node === 'n1' ? null : correct(operation, node)))
  expect(virtualRun({ ...echo, nodeCount: 3 }, nodes).history.length / 500).toBeCloseTo(1, 1)
})

test('a rate that the clients cannot reach keeps them busy', () => {
  const { history } = virtualRun({ ...echo, rate: 10_000 }, nodesReplyingWith(correctProgram()), {}, 50_000)
  expect(history.filter(({ callUs }) => callUs < 5_000_000)).toHaveLength(50)
})

test('many clients at a low rate start at once, and rate 0 makes no request', () => {
  const many = { workload: 'echo', nodeCount: 5, concurrency: '10n', rate: 5 } as const
  expect(virtualRun(many, nodesReplyingWith(correctProgram())).history.length).toBeGreaterThan(12)
  expect(virtualRun({ ...many, rate: 0 }, nodesReplyingWith(correctProgram())).history).toEqual([])
})

test('one kafka operation in 64 is an assignment, mostly of one key', () => {
  const { history } = virtualRun(
    { workload: 'kafka', nodeCount: 1, rate: 1_000 },
    nodesReplyingWith(correctProgram()),
  )
  const sizes = history.flatMap(({ operation }) => (operation.f === 'assign' ? operation.keys.length : []))
  expect(history.length / sizes.length).toBeGreaterThan(48)
  expect(history.length / sizes.length).toBeLessThan(85)
  expect(sizes.filter((size) => size === 1).length).toBeGreaterThan(sizes.length / 2)
})

test('final polls request only keys that were sent to, and continue after errors', () => {
  const correct = correctProgram()
  let errors = 0
  let isFinal = false
  const nodes = nodesReplyingWith((operation, node) =>
    isFinal && errors++ < 10 ? { kind: 'rejected', reason: 'error 11' } : correct(operation, node),
  )
  const { history, checked } = virtualRun({ workload: 'kafka' }, (node, input) => {
    isFinal ||= input.kind === 'requested' && 'rewind' in input.operation
    return nodes(node, input)
  })
  const sent = new Set(history.flatMap(({ operation }) => (operation.f === 'send' ? operation.key : [])))
  const polledKeys = history.flatMap(({ operation, callUs }) =>
    operation.f === 'poll' && callUs >= 14_000_000 ? Object.keys(operation.offsets) : [],
  )
  expect(new Set(polledKeys)).toEqual(sent)
  expect(checked().verdicts[0]).toMatchObject({ answer: 'ok', witness: { data: { unobserved: 0 } } })
})

test.each(['kill', 'pause'] as const)(
  'the %s nemesis targets one node, a minority, a majority or all',
  (nemesis) => {
    const { faults } = maelstromExperiment({
      workload: 'echo',
      nemesis: [nemesis],
      nemesisInterval: 0.2,
      seed: 1,
    })
    const targets = new Set(faults.map((fault) => ('target' in fault ? fault.target : null)))
    expect(targets).toEqual(new Set(['n0', 'n1', 'n2', 'n3', 'n4', 'minority', 'majority', 'all']))
  },
)

test('nodes are named from n0, or as --nodes says unless --node-count overrides it', () => {
  const names = (options: object) => nodeIdsOf(maelstromExperiment({ workload: 'echo', ...options }))
  expect(names({ nodeCount: 3 })).toEqual(['n0', 'n1', 'n2'])
  expect(names({ nodes: ['n1'] })).toEqual(['n1'])
  expect(names({ nodes: ['n7'], nodeCount: 2 })).toEqual(['n0', 'n1'])
})

test('in an experiment without node names, the last node becomes n0 and keeps its faults', () => {
  const scheduled = (last: string) => ({
    faults: [
      { kind: 'loss', links: `n1>${last}`, probability: 1, atMs: 0, untilMs: null },
      { kind: 'partition', shape: 'groups', groups: [['n1', 'n2'], [last]], atMs: 0, untilMs: null },
    ],
    deeds: [{ kind: 'intercept', next: { to: last, members: { to: 'n3' } }, how: { kind: 'drop' }, atMs: 0 }],
  })
  const earlier = validExperiment({ name: 'a', protocol: 'maelstrom', nodes: 3, ...scheduled('n3') })
  expect(validExperiment(withProgramNames(earlier))).toMatchObject({
    nodeNames: ['n1', 'n2', 'n0'],
    ...scheduled('n0'),
  })
})
