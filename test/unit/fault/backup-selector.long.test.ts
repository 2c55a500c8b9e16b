import { describe, expect, test } from 'vitest'
import { faultBudget } from '../../../src/core/experiment/budget/fault-budget.ts'
import type { ExperimentFile } from '../../../src/core/experiment/experiment-file.ts'
import { experimentOf } from '../../../src/core/experiment/experiment-of.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import type { Fault } from '../../../src/core/model/fault.ts'
import { faultsIn } from '../../../src/core/moves/recorded.ts'
import { rolesIn } from '../../../src/core/protocol/_parts/roles.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { buildExperiment } from '../experiment/budget-fixtures.ts'

/** Harmless faults, enough of them to hit each node that the selector can choose. */
function probes(target: string): Fault[] {
  return Array.from({ length: 40 }, (_, i) => ({
    kind: 'slow-disk',
    target,
    delayMs: 1,
    atMs: 800 + i,
    untilMs: 900,
  }))
}

function simulate(file: Partial<ExperimentFile>) {
  const experiment = buildExperiment({ durationSeconds: 1, workload: { clients: 1 }, ...file })
  const narratedEvents: TraceEvent[] = []
  const simulation = new Simulation(runSetup(experiment), (event) => void narratedEvents.push(event))
  simulation.advance(900_000)
  const faults = faultsIn(narratedEvents)
  const views = simulation.view()
  return {
    faults,
    views,
    hit: [...new Set(faults.flatMap(({ targets }) => targets))].sort(),
    nodesShownAs: (role: string) =>
      views
        .filter(({ view }) => view?.role === `${experiment.protocol}.role.${role}`)
        .map(({ node }) => node),
  }
}

test.each(protocolInfos)('in a run of $id, each node has a role that is declared for it', (info) => {
  const roles = rolesIn(info, { nodes: info.nodeCount.default, config: {} })
  for (const { node, view } of simulate({ protocol: info.id }).views) {
    const declared = roles.filter(({ key }) => key === view!.role)
    const own = declared.length > 0 ? declared : roles.filter(({ holders }) => holders === 'all')
    expect(
      own.flatMap(({ nodes }) => nodes),
      view!.role,
    ).toContain(node)
  }
})

describe('the selector `backup`', () => {
  test.each([
    ['primary-backup', 5, {}, 'backup', 2],
    ['raft', 5, { initialVoters: 3 }, 'follower', 2],
    ['multi-paxos', 3, {}, 'follower', 2],
    ['pbft', 4, {}, 'backup', 3],
    ['paxos', 5, { proposers: 1, learners: 1, acceptors: 3 }, 'isAcceptor', 3],
    ['publish-subscribe', 4, { publishers: 2 }, 'subscriber', 2],
    ['sharded-commit', 9, {}, 'shardReplica', 4],
    ['consensus-lock', 6, {}, 'lockReplica', 2],
    ['lease-lock', 5, { replicatedStore: true }, 'replica', 1],
    ['dynamo', 3, {}, 'replica', 3],
  ])(
    'in %s with %i nodes and %j hits exactly the role %s, on %i nodes, and so does `follower`',
    (protocol, nodes, config, role, count) => {
      const { hit, nodesShownAs } = simulate({ protocol, nodes, config, faults: probes('backup') })
      expect(hit).toEqual(nodesShownAs(role))
      expect(hit).toHaveLength(count)
      expect(simulate({ protocol, nodes, config, faults: probes('follower') }).hit).toEqual(hit)
    },
  )

  test('stands for another backup each time in the groups of a partition, even after `participant`', () => {
    for (const seed of [1, 2, 3, 4]) {
      const groups = [['participant'], ['backup', 'backup'], ['leader']]
      const faults: Fault[] = [{ kind: 'partition', shape: 'groups', groups, atMs: 899, untilMs: null }]
      const run = simulate({ protocol: 'primary-backup', seed, faults })
      expect(run.faults).toMatchObject([
        { sides: [['n1'], expect.arrayContaining(run.nodesShownAs('backup')), run.nodesShownAs('primary')] },
      ])
    }
  })

  test.each(['two-phase-commit', 'sharding', 'lease-lock', 'erasure-coded', 'membership', 'maelstrom'])(
    'is refused in %s, which has no backups',
    (protocol) => {
      const faults: Fault[] = [{ kind: 'loss', links: 'backup', probability: 0.1, atMs: 0, untilMs: null }]
      const result = experimentOf({ name: 'none', protocol, faults })
      expect(result.kind === 'refused' && formatText(result.sentence, 'en')).toMatch(
        /^faults\[0\]\.links: "backup" selects a replica/,
      )
    },
  )

  test('needs format 2, and `follower` does not', () => {
    expect(
      ['backup', 'follower'].map((target) => buildExperiment({ format: 1, faults: probes(target) }).format),
    ).toEqual([2, 1])
  })

  test('is within the budget of primary-backup, where `participant` may crash the view service', () => {
    const kindFor = (target: string) => {
      const faults: Fault[] = [{ kind: 'crash', target, atMs: 5000, untilMs: 6000 }]
      const experiment = buildExperiment({ protocol: 'primary-backup', faults })
      return faultBudget(experiment, protocolInfoOf(experiment)).kind
    }
    expect(['backup', 'follower', 'participant'].map(kindFor)).toEqual([
      'must-survive',
      'must-survive',
      'may-lose-availability',
    ])
  })
})

describe('the selector `follower`', () => {
  test('spares an isolated former leader', () => {
    const isolation: Fault = {
      kind: 'partition',
      shape: 'isolate',
      target: 'leader',
      atMs: 400,
      untilMs: null,
    }
    const { faults, nodesShownAs } = simulate({
      nodes: 3,
      config: { checkQuorum: false },
      faults: [isolation, ...probes('follower')],
    })
    expect(nodesShownAs('leader')).toHaveLength(2)
    expect([...new Set(faults.slice(1).flatMap(({ targets }) => targets))]).toEqual(nodesShownAs('follower'))
  })

  test('takes a node that can become a backup while there is none', () => {
    const faults = probes('follower').map((fault) => ({ ...fault, atMs: 0 }))
    expect(simulate({ protocol: 'primary-backup', nodes: 4, faults }).hit).toEqual(['n2', 'n3', 'n4'])
  })

  test('takes any other node in a cluster without backups', () => {
    expect(simulate({ protocol: 'lease-lock', nodes: 3, faults: probes('follower') }).hit).toEqual([
      'n2',
      'n3',
    ])
  })
})
