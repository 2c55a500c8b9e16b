import { test, vi, type TestContext } from 'vitest'
import { prng } from '../../src/core/base/prng.ts'
import { checkTrace } from '../../src/core/check/run/check-trace.ts'
import { untoleratedFaults } from '../../src/core/fault/untolerated-faults.ts'
import { stormFaults } from '../../src/core/fault/storm.ts'
import { isInert } from '../../src/core/trace/fault-effect.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import type { Protocol } from '../../src/core/protocol/contract.ts'
import { breadth } from '../soak.ts'
import { LiveTrial } from './live-trial.ts'

const seed = 7
const seconds = breadth(1, 6)
/** The run continues until this many faults have had an effect. */
const effectiveFaults = breadth(6, 11)
const storm = {
  kinds: ['crash', 'pause', 'partition', 'loss', 'delay', 'duplicate', 'reorder'],
  meanIntervalMs: 150,
  meanDurationMs: 200,
} as const

/** Returns the fault schedule options without the fault kinds that the protocol does not tolerate. */
function toleratedStorm(protocol: Protocol): Parameters<typeof stormFaults>[0] {
  const untolerated = untoleratedFaults(protocol)
  return { ...storm, kinds: storm.kinds.filter((kind) => !untolerated.includes(kind)) }
}

const title = `$id violates no guarantee under random faults (seed ${seed})`
const rests = ({ restMs }: Protocol): boolean => restMs !== undefined

test.for(protocols.filter((protocol) => !rests(protocol)))(title, expectNoViolation)

// These wait for seconds before their final reads. More than two at once would starve the clusters of other files.
vi.setConfig({ maxConcurrency: 2 })
test.concurrent.for(protocols.filter(rests))(title, expectNoViolation)

async function expectNoViolation(protocol: Protocol, { expect, onTestFinished }: TestContext): Promise<void> {
  const trial = await LiveTrial.start({
    protocol,
    seed,
    nodes: protocol.nodeCount.default,
    // The schedule is much longer than the run normally needs, in case the machine is busy.
    faults: stormFaults(toleratedStorm(protocol), 20 * seconds * 1000, prng(seed, 'storm')),
    workload: {
      kind: protocol.workloads[0]!,
      clients: 5,
      ratePerSecond: 200,
      mix: { read: 2, write: 3, cas: 1 },
    },
  })
  onTestFinished(() => trial.dispose())
  let remaining = effectiveFaults
  await Promise.all([
    trial.first(({ timeUs }) => timeUs >= seconds * 1_000_000),
    trial.first((event) => event.kind === 'healed' && !isInert(event.effect) && --remaining <= 0),
    trial.acknowledged(breadth(5, 21)),
  ])
  const verdicts = checkTrace(trial.checkSetup, await trial.finish())

  expect(trial.problems).toEqual([])
  expect(trial.all('healed')).toHaveLength(trial.all('injected').length)
  expect(trial.failedGuarantees(verdicts)).toEqual([])
  // The smallest protocol has one invariant, the write-ahead rule and one check of its clients.
  expect(verdicts.length).toBeGreaterThanOrEqual(3)
  trial.expectReplayToMatch()
}
