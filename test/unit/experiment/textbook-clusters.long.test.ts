import { describe, expect, test } from 'vitest'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { isReadOnly } from '../../../src/core/model/operation.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { isSoak } from '../../soak.ts'
import { sandboxRun } from './sandbox-run.ts'

const seeds = Array.from({ length: 20 }, (_, i) => i + 1)

describe.each(protocolInfos)('The textbook cluster of $id', ({ id, sandbox }) => {
  const cluster = { ...textbookCluster(id), name: id }

  test('is declared, and valid', () => {
    expect(sandbox).toBeDefined()
    expect(validExperiment(cluster)).toEqual(cluster)
  })

  test.each([cluster.seed, ...(isSoak ? seeds : [])])(
    'serves every request without faults (seed %i)',
    (seed) => {
      const { measures, history, final } = sandboxRun({ ...cluster, seed }, isSoak ? 10 : 5)
      expect(measures.availability).toBe(1)
      // The bank refuses to overdraw an account.
      expect(
        history.filter(({ outcome, operation }) => outcome !== 'ok' && operation.f !== 'transfer'),
      ).toEqual([])
      expect(final.verdicts.filter(({ answer, promised }) => answer !== 'ok' && promised !== false)).toEqual(
        [],
      )
    },
  )

  test.skipIf(cluster.workload.kind === 'members')(
    'begins with writes, and soon has a curve of reads',
    () => {
      const { measures, history } = sandboxRun(cluster, 3)
      const first = history.toSorted((a, b) => a.callUs - b.callUs)[0]!
      expect(isReadOnly(first.operation)).toBe(false)
      expect(history.map(({ operation }) => operation.f)).not.toContain('cas')
      expect(measures.curves!.reads!.right[0]!.fromUs).toBeLessThan(2_000_000)
    },
  )
})

test.each([
  ['raft', 'falls and recovers', 1],
  ['two-phase-commit', 'falls to zero', 0],
])('when the leader of %s crashes, the curve of availability %s in 19 of 20 seeds', (id, _, last) => {
  const cluster = textbookCluster(id)
  const faults = [...cluster.faults, { kind: 'crash', target: 'leader', atMs: 2_000, untilMs: null } as const]
  const shown = seeds.filter((seed) => {
    const steps = sandboxRun({ ...cluster, seed, faults }, 5).measures.curves!.served
    const values = steps.flatMap(({ value }) => value ?? [])
    return values[0] === 1 && Math.min(...values) < 1 && values.at(-1) === last
  })
  expect(shown.length).toBeGreaterThanOrEqual(19)
})

test.each([
  ['sharding', 2],
  ['dynamo', 5],
])('the keys of %s spread over all its %i storage nodes', (id, count) => {
  const simulation = new Simulation(runSetup(textbookCluster(id)), () => {})
  simulation.advance(3_000_000)
  const keys = simulation
    .view()
    .map(({ view }) => Object.keys(view!.store).filter((key) => key.startsWith('k')))
  expect(keys.filter(({ length }) => length > 0)).toHaveLength(count)
})

test('a node that joins the sharding cluster takes over a key', () => {
  const cluster = textbookCluster('sharding')
  const { nodes, config, faults } = cluster
  const join = { kind: 'add-member', target: `n${nodes + 1}`, atMs: 3_000, untilMs: null } as const
  const grown = {
    nodes: nodes + 1,
    config: { ...config, initialOwners: nodes - 1 },
    faults: [...faults, join],
  }
  const simulation = new Simulation(runSetup({ ...cluster, ...grown }), () => {})
  simulation.advance(4_000_000)
  expect(
    simulation.view().map(({ view }) => Object.keys(view!.store).filter((key) => key.startsWith('k')).length),
  ).toEqual([0, 1, 1, 1])
})

test.each(['raft', 'multi-paxos'])(
  'in %s, a follower takes over if it is made to time out, and only then',
  (id) => {
    const cluster = textbookCluster(id)
    const timer = id === 'raft' ? 'election' : 'suspect'
    const leadersAt = (us: number, deeds: Experiment['deeds'] = []) => {
      const simulation = new Simulation(runSetup({ ...cluster, deeds }), () => {})
      simulation.advance(us)
      return simulation.view().flatMap(({ node, view }) => (view!.leads ? node : []))
    }
    const [leader] = leadersAt(2_000_000)
    const node = leader === 'n1' ? 'n2' : 'n1'
    expect(leadersAt(4_000_000)).toEqual([leader])
    expect(leadersAt(4_000_000, [{ kind: 'fire', node, timer, atMs: 2_000 }])).toEqual([node])
  },
)
