import { describe, expect, it } from 'vitest'
import { byzantineBehaviours, type ByzantineBehaviour, type Fault } from '../../../src/core/model/fault.ts'
import type { NodeId } from '../../../src/core/model/identity.ts'
import type { Protocol } from '../../../src/core/protocol/contract.ts'
import { pbft } from '../../../src/core/protocol/pbft/machine.ts'
import type { SimulationSetup } from '../../../src/core/simulator/simulation.ts'
import { workloadDefaults } from '../../../src/core/workload/workload.ts'
import { breadth } from '../../soak.ts'
import { runStorm, stormSetup, type StormOutcome } from '../../storm/storm.ts'

const protocol = pbft as Protocol

function run(behaviour: ByzantineBehaviour, byzantineNodes: readonly NodeId[], seed: number): StormOutcome {
  const faults = byzantineNodes.map((target): Fault => {
    return { kind: 'byzantine', target, behaviour, atMs: 500, untilMs: null }
  })
  const setup: SimulationSetup = {
    protocol,
    config: {},
    mutant: null,
    nodes: 4,
    workload: { ...workloadDefaults, kind: 'register', clients: 4, ratePerSecond: 40 },
    faults,
    durationUs: 3_000_000,
    settleUs: 3_000_000,
    seed,
    recording: 'full',
  }
  return runStorm(setup)
}

describe('PBFT with Byzantine replicas', () => {
  it.each(byzantineBehaviours)(
    'is safe and live with one Byzantine replica of four (%s), primary or backup',
    (behaviour) => {
      for (const [byzantineNode, seed] of [
        ['n1', 1],
        ['n2', 2],
        ['n4', 3],
      ] as const) {
        const { findings, operations } = run(behaviour, [byzantineNode], seed)
        expect(findings, `${byzantineNode}, seed ${seed}`).toEqual([])
        expect(operations.ok, `${byzantineNode}, seed ${seed}`).toBeGreaterThan(60)
        expect(operations.info).toBe(0)
      }
    },
  )

  it('two equivocating replicas of four make the correct ones diverge', () => {
    const checks = run('equivocate', ['n1', 'n2'], 3).findings.map(({ check }) => check)
    expect(checks).toEqual(expect.arrayContaining(['B1', 'B2']))
  })

  it('two mute replicas of four stop progress', () => {
    const { operations } = run('mute', ['n1', 'n2'], 1)
    const before = run('mute', ['n1'], 1).operations
    expect(operations.ok).toBeLessThan(before.ok / 2)
    expect(operations.info).toBeGreaterThan(0)
  })

  it('has no violation under random fault schedules with a Byzantine replica', () => {
    const runCount = breadth(4, 8)
    let byzantineRuns = 0
    for (let seed = 1; seed <= 60 && byzantineRuns < runCount; seed++) {
      const setup = stormSetup(protocol, seed, null, { nodes: 4 })
      if (!setup.faults.some(({ kind }) => kind === 'byzantine')) continue
      byzantineRuns++
      expect(runStorm(setup).findings, `seed ${seed}`).toEqual([])
    }
    expect(byzantineRuns).toBe(runCount)
  })

  it('does not violate B6 when a stable checkpoint was not yet durable at a crash (storm seed 870)', () => {
    expect(runStorm(stormSetup(protocol, 870)).findings).toEqual([])
  })
})
