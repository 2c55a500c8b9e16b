import { expect, test } from 'vitest'
import { checkTrace } from '../../../src/core/check/run/check-trace.ts'
import { checkSetup } from '../../../src/core/experiment/run-setup.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { simulateAttempt } from '../../../src/host/labs/verification/lab-attempt.ts'

const sessionChecks = ['read-your-writes', 'monotonic-reads']

/** c1 writes at n1 and then reads at the given nodes. The write does not reach n2 in time. */
function verdictsOf(readsAt: readonly string[], checks: readonly string[] | null) {
  const ask = (node: string, operation: object, atMs: number) => ({
    kind: 'ask',
    client: 'c1',
    node,
    operation,
    atMs,
  })
  const experiment = validExperiment({
    name: 'A lagging replica',
    protocol: 'multi-primary',
    driver: 'simulated',
    durationSeconds: 1,
    checks,
    workload: { kind: 'register', clients: 1, ratePerSecond: 0.001 },
    faults: [{ kind: 'delay', links: 'all', meanMs: 800, atMs: 0 }],
    deeds: [
      ask('n1', { f: 'write', key: 'x', value: 7 }, 100),
      ...readsAt.map((node, i) => ask(node, { f: 'read', key: 'x' }, 200 + 100 * i)),
    ],
  })
  return checkTrace(
    checkSetup(experiment),
    simulateAttempt({ experiment, faults: [], finishAtMs: null }).events,
  )
}

test.each([
  [
    ['n1', 'n1'],
    ['ok', 'ok'],
  ],
  [
    ['n2', 'n1'],
    ['illegal', 'ok'],
  ],
  [
    ['n1', 'n2'],
    ['illegal', 'illegal'],
  ],
])('reads at %j after a write at n1 give read-your-writes and monotonic reads %j', (nodes, answers) => {
  const verdicts = verdictsOf(nodes, sessionChecks)
  expect(verdicts.map(({ answer }) => answer)).toEqual(answers)
  expect(verdicts.map(({ promised }) => promised)).toEqual([false, false])
})

test('a run is checked for session guarantees only on request', () => {
  expect(verdictsOf(['n1', 'n2'], null).filter(({ check }) => sessionChecks.includes(check))).toEqual([])
})
