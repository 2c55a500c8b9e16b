/** A sandbox with moves by hand, repeated with another seed, size or system. The answers are the textbooks'. */
import { describe, expect, test } from 'vitest'
import { conclusionOf } from '../../../src/core/comparison/conclusion.ts'
import { offeredSettings } from '../../../src/core/comparison/varied-settings.ts'
import { experimentByMeaning, withRecoveryTime } from '../../../src/core/experiment/run-experiment.ts'
import { isRoleNote } from '../../../src/core/model/note.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { breadth } from '../../soak.ts'
import { Sandbox, simulate, type PlayedRun } from './played-sandbox.ts'
import { whatIf } from './what-if.ts'

function splitRaft(): PlayedRun {
  const sandbox = new Sandbox('raft').wait(1500)
  sandbox.partition([sandbox.leader, sandbox.followers[0]!], 2000)
  return sandbox.wait(2500).finish()
}

function crashed(protocol: string, choose: (sandbox: Sandbox) => readonly string[]): PlayedRun {
  const sandbox = new Sandbox(protocol).wait(1500)
  for (const target of choose(sandbox)) sandbox.inject({ kind: 'crash', target })
  return sandbox.wait(3000).finish()
}

test('two crashed followers stop three nodes, but not five or seven', () => {
  const { rows } = whatIf(
    crashed('raft', ({ followers }) => followers.slice(-2)),
    'nodes',
    [3, 5, 7],
    8,
  )
  expect(rows.map(({ stopped, missesFault }) => [stopped?.runs ?? 0, missesFault])).toEqual([
    [8, false],
    [0, false],
    [0, false],
  ])
  expect(rows[0]!.hits).toEqual(['crash of a follower', 'crash of a follower'])
})

test('a crash at the decision blocks plain 2PC in every run, and 2PC over Raft only until its failover', () => {
  const run = new Sandbox('two-phase-commit').wait(1200).makeSuggestedMove().wait(5000).finish()
  const [plain, replicated] = whatIf(run, 'protocol', ['two-phase-commit', 'sharded-commit']).rows
  expect(plain!.hits).toEqual(['crash of the coordinator, when a decision is on disk'])
  expect(replicated!.hits).toEqual(['crash of the coordinator, when a decision is replicated'])
  expect([plain!.blocked!.runs, plain!.stopped!.runs]).toEqual([20, 20])
  expect(Math.min(...plain!.measures.map(({ inDoubtMsMax }) => inDoubtMsMax!))).toBeGreaterThan(3000)
  expect([replicated!.failovers, replicated!.stopped, replicated!.exclusion]).toEqual([20, null, null])
  // Two elections of at most 800 ms each, and one round of inquiries.
  expect(replicated!.blocked!.longestMs).toBeLessThan(2 * 800 + 1000)
})

test('a sandbox that was finished right after its crash is repeated for long enough to show the failover', () => {
  const run = new Sandbox('two-phase-commit').wait(1200).makeSuggestedMove().wait(300).finish()
  const { rows } = whatIf(run, 'protocol', ['two-phase-commit', 'sharded-commit'], 4)
  expect(rows.map(({ failovers, exclusion }) => [failovers, exclusion])).toEqual([
    [0, null],
    [4, null],
  ])
  const { experiment } = crashed('raft', ({ leader }) => [leader])
  expect(withRecoveryTime(experiment)).toBe(experiment)
})

describe('the conclusion', () => {
  const conclusion = (...question: Parameters<typeof whatIf>) => {
    const { comparison, plan, rows } = whatIf(...question)
    const { headline, details } = conclusionOf(comparison, plan.experiment, 'en')
    return { rows, headline: headline.map(({ text }) => text).join(' '), details: details.join(' ') }
  }

  test('names only plain 2PC as blocked, and keeps a crash at the decision within the model of 3PC', () => {
    const run = new Sandbox('two-phase-commit').wait(1200).makeSuggestedMove().wait(3000).finish()
    const { headline, rows } = conclusion(run, 'protocol', [
      'two-phase-commit',
      'three-phase-commit',
      'sharded-commit',
    ])
    expect(headline).toMatch(/With Two-phase commit, transactions were blocked/)
    expect(rows.map(({ guarantee }) => guarantee)).toEqual(['guaranteed', 'delay', 'guaranteed'])
  })

  test('says that the faster mode of replication risks its data', () => {
    const { headline } = conclusion(
      new Sandbox('primary-backup').wait(3000).finish(),
      'config.mode',
      ['asynchronous', 'synchronous'],
      8,
    )
    expect(headline).toMatch(/With “Asynchronous”, no damage was found, but safe data is not guaranteed\.$/)
  })

  test('counts no stop of a row that is not compared', () => {
    const { details } = conclusion(
      crashed('raft', ({ followers }) => followers.slice(1)),
      'nodes',
      [3, 5, 7],
      2,
    )
    expect(details).toMatch(/^With 5 nodes, service stops/)
  })

  test('guarantees 3PC under a partition only with termination by a majority', () => {
    const sandbox = new Sandbox('three-phase-commit').wait(1000)
    sandbox.pauseWhen('preCommitOnDisk')
    sandbox.partition(['n1'])
    const [skeen, majority] = whatIf(
      sandbox.wait(2500).finish(),
      'config.termination',
      ['skeen', 'majority'],
      8,
    ).rows
    expect([skeen!.guarantee, skeen!.damaged > 0]).toEqual(['beyond', true])
    expect([majority!.guarantee, majority!.damaged]).toEqual(['guaranteed', 0])
  })

  test('gives both locks with fencing tokens their guarantee', () => {
    const { rows } = whatIf(
      new Sandbox('lease-lock').wait(2000).finish(),
      'protocol',
      ['lease-lock', 'consensus-lock'],
      1,
    )
    expect(rows.filter(({ guarantee }) => guarantee === 'none')).toEqual([])
  })
})

test('a drawn partition isolates no added node, and is not compared where the leader keeps its majority', () => {
  const { rows } = whatIf(splitRaft(), 'nodes', [2, 3, 5, 7, 10], 2)
  expect(rows.map(({ exclusion, problem }) => exclusion ?? problem)).toEqual([
    'Of 2 nodes, none is left for the other side of the partition.',
    'Of 3 nodes, the leader’s side keeps its quorum, so this is another fault.',
    null,
    null,
    'Raft needs 1 to 9 nodes.',
  ])
  const [, partition] = simulate(rows[3]!.experiment!).events.filter((event) => event.kind === 'injected')
  expect((partition as { sides: string[][] }).sides.map(({ length }) => length)).toEqual([2, 5])
})

test('Raft, Paxos and 2PC meet one partition, each with its own requests, and their different jobs are not ranked', () => {
  const { rows, comparison } = whatIf(splitRaft(), 'protocol', ['raft', 'paxos', 'two-phase-commit'], 12)
  expect(rows.map(({ setup, missesFault }) => [setup!.nodes, setup!.workload, missesFault])).toEqual([
    [5, 'register', false],
    [5, 'decree', false],
    [4, 'bank', false],
  ])
  expect(rows.map(({ experiment }) => experiment!.workload.ratePerSecond)).toEqual([6, 6, 6])
  expect(rows[2]!.hits).toEqual(['partition isolating the coordinator and a participant'])
  expect(rows[1]!.notes).toEqual([expect.stringMatching(/^Paxos has no such roles, so n\d, n\d are hit\.$/)])
  expect(comparison.differences).toEqual([])
})

test('every system runs after a sandbox, and no problem of a row has a path or advice for files', () => {
  const systems = whatIf(
    splitRaft(),
    'protocol',
    protocolInfos.map(({ id }) => id),
    1,
  ).rows
  expect(systems.filter(({ runs }) => runs !== 1)).toEqual([])
  const [small] = whatIf(
    crashed('erasure-coded', () => ['n5']),
    'nodes',
    [3, 5],
    1,
  ).rows
  expect(small!.problem).toMatch(/must not exceed 0/)
  expect(small!.problem).not.toMatch(/unsafe|config/)
})

test('the offered election timeouts lie on both sides of the best one', () => {
  const run = crashed('raft', ({ leader }) => [leader])
  const { path, values } = offeredSettings(run.experiment, protocolInfoOf(run.experiment)).find(
    (one) => one.path === 'config.electionTimeoutMs',
  )!
  const shares = whatIf(run, path, values, 4).rows.map(({ typical }) => typical.availability!)
  expect(Math.max(...shares.slice(1, -1))).toBeGreaterThan(Math.max(shares[0]!, shares.at(-1)!))
})

describe('a row says what it could not repeat', () => {
  test('a moment that the system lacks', () => {
    const run = new Sandbox('raft').wait(1500).makeSuggestedMove().wait(500).finish()
    const [, dynamo] = whatIf(run, 'protocol', ['raft', 'dynamo'], 1).rows
    expect(dynamo!.exclusion).toBe(
      'Dynamo has no moment when an entry is committed, so only the recorded time is kept.',
    )
    expect(dynamo!.missesFault).toBe(true)
  })

  test('a selector for a leader that the system lacks', () => {
    const { experiment } = new Sandbox('raft').wait(1500).finish()
    const faults = [
      ...experiment.faults,
      { kind: 'crash', target: 'leader', atMs: 1000, untilMs: null } as const,
    ]
    const [, paxos] = whatIf(
      { experiment: { ...experiment, faults }, moveRows: [] },
      'protocol',
      ['raft', 'paxos'],
      1,
    ).rows
    expect([paxos!.hits, paxos!.notes]).toEqual([
      ['crash of n1'],
      ['Paxos has no lasting leader, so n1 is hit in its place.'],
    ])
  })

  test('a moment that never comes', () => {
    const { experiment } = new Sandbox('raft').wait(2500).finish()
    const fault = {
      kind: 'crash',
      target: 'leader',
      atMoment: 'leaderElected',
      atMs: 2000,
      untilMs: null,
    } as const
    const [row] = whatIf(
      { experiment: { ...experiment, faults: [...experiment.faults, fault] }, moveRows: [] },
      'nodes',
      [5],
      3,
    ).rows
    expect(row!.exclusion).toBe(
      '3 of 3 runs left out “crash of the leader, when a leader is elected”, because the key moment never came.',
    )
  })

  test('more followers than exist', () => {
    const [three, five] = whatIf(
      crashed('raft', ({ followers }) => followers.slice(1)),
      'nodes',
      [3, 5],
      2,
    ).rows
    expect([three!.exclusion, five!.exclusion]).toEqual([
      '2 of 2 runs left out “crash of a follower”, because no node was free in the role.',
      null,
    ])
  })

  test('equal sides', () => {
    const sandbox = new Sandbox('raft', { nodes: 4 }).wait(2000)
    sandbox.partition([sandbox.leader, sandbox.followers[0]!])
    const { rows } = whatIf(sandbox.wait(1000).finish(), 'nodes', [3, 4, 5], 1)
    expect(rows.map(({ exclusion }) => exclusion !== null)).toEqual([true, false, false])
    expect(rows[2]!.notes).toEqual(['Your partition had equal sides; here they have 2 and 3 nodes.'])
  })

  test('nodes that are a quorum in only one system, and nodes that the settings leave idle', () => {
    const run = crashed('paxos', () => ['n4', 'n5'])
    expect(whatIf(run, 'protocol', ['paxos', 'raft'], 1).rows[1]!.exclusion).toMatch(
      /^Without these nodes it still has a quorum/,
    )
    expect(whatIf(run, 'nodes', [5, 7], 1).rows[1]!.exclusion).toMatch(/^Of 7 nodes, 2 have no role/)
  })

  test('a move on a node that was added', () => {
    const sandbox = new Sandbox('raft').wait(1500)
    sandbox.act({ kind: 'addNode', node: 'n6' })
    sandbox.wait(500).inject({ kind: 'crash', target: 'n6' })
    const run = sandbox.wait(500).finish()
    expect(whatIf(run, 'nodes', [4, 6, 8], 1).rows.map(({ hits, exclusion }) => [hits, exclusion])).toEqual([
      [['crash of n4'], null],
      [['crash of n6'], null],
      [['crash of n8'], null],
    ])
    expect(whatIf(run, 'nodes', [4], 1).rows[0]!.notes).toEqual(['It starts with 3 nodes, and n4 is added.'])
    const [, fixed] = whatIf(run, 'protocol', ['raft', 'multi-paxos'], 1).rows
    expect([fixed!.hits, fixed!.exclusion]).toEqual([
      [],
      'This cluster cannot grow, so the added node is left out.',
    ])
  })

  test('a dropped message, and a request that does not fit', () => {
    const sandbox = new Sandbox('raft').wait(1500)
    sandbox.pauseWhen('entryOnDisk')
    sandbox.act({
      kind: 'handle',
      message: sandbox.paced.inFlight().messages.at(-1)!.id,
      how: { kind: 'drop' },
    })
    sandbox.wait(100).send({ f: 'write', key: 'k1', value: 7 }, sandbox.leader)
    const { rows } = whatIf(sandbox.wait(500).finish(), 'protocol', ['raft', 'paxos'], 1)
    const message = 'One move on a single message is left out, because other runs have other messages.'
    expect(rows.map(({ notes }) => notes)).toEqual([
      [message],
      ['One request of yours does not fit here, and is left out.', message],
    ])
  })

  test('a run without recorded roles', () => {
    const { experiment, moveRows } = splitRaft()
    const old = { experiment, moveRows: moveRows.map(({ meaning: _, ...row }) => row) }
    const [, seven] = whatIf(old, 'nodes', [5, 7], 1).rows
    expect(seven!.notes).toEqual([
      expect.stringMatching(/^n\d, n\d are hit by name and time, not by role or key moment\.$/),
    ])
    expect(seven!.experiment!.faults[1]).toMatchObject({ groups: [expect.anything(), ['all']] })
  })
})

test('with two leaders, a move on the isolated one follows that node, and a move on the new one finds the leader', () => {
  const sandbox = new Sandbox('raft').wait(1500)
  const old = sandbox.leader
  sandbox.partition([old])
  sandbox.wait(2000).inject({ kind: 'pause', target: sandbox.leader })
  sandbox.inject({ kind: 'crash', target: old })
  const meant = experimentByMeaning(sandbox.wait(1200).finish())
  for (let seed = 1; seed <= 5; seed++) {
    const { events } = simulate({ ...meant, seed })
    const [, partition, ...later] = events.filter((event) => event.kind === 'injected')
    const [isolated] = (partition as { sides: string[][] }).sides[0]!
    const pause = later.find(({ faultKind }) => faultKind === 'pause')!
    expect(later.find(({ faultKind }) => faultKind === 'crash')!.targets).toEqual([isolated])
    expect(pause.targets).toEqual([events.filter(isTakeover).findLast(({ seq }) => seq < pause.seq)!.node])
    expect(pause.targets).not.toEqual([isolated])
  }
})

test('a move at a rare moment finds it also where it comes earlier than in the recorded run', () => {
  const sandbox = new Sandbox('raft').wait(1500)
  sandbox.inject({ kind: 'crash', target: sandbox.leader })
  sandbox.pauseWhen('leaderElected')
  sandbox.inject({ kind: 'crash', target: sandbox.leader })
  const [row] = whatIf(sandbox.wait(2000).finish(), 'nodes', [5]).rows
  expect(row!.hits).toEqual(['crash of the leader', 'crash of the leader, when a leader is elected'])
  expect([row!.exclusion, row!.notes]).toEqual([null, []])
})

function isTakeover(event: TraceEvent): event is TraceEvent & { kind: 'noted' } {
  return event.kind === 'noted' && isRoleNote(event.note) && event.note.leads
}

/** The note that shows the effect of each system's suggested move; null: another node takes over. */
const effects: { readonly [protocol: string]: string | null } = {
  raft: null,
  'multi-paxos': null,
  'primary-backup': null,
  'sharded-commit': null,
  'consensus-lock': null,
  pbft: 'viewChangeBegun',
  'two-phase-commit': 'blocked',
  'three-phase-commit': 'terminating',
  membership: 'detector-silent',
  'publish-subscribe': 'gap',
  'lease-lock': 'fenced',
  paxos: 'preempted',
  dynamo: 'hinted',
  'multi-primary': 'overwritten',
  sharding: 'stored',
  'erasure-coded': 'degraded',
}

test.each(protocolInfos.map(({ id }) => id))(
  'the suggested move of %s has its effect with other seeds',
  (protocol) => {
    const run = new Sandbox(protocol).wait(1500).makeSuggestedMove().wait(4000).finish()
    const meant = experimentByMeaning(run)
    const seeds = Array.from({ length: breadth(5, 20) }, (_, i) => i + 1)
    const misses = seeds.filter((seed) => {
      const { events, moveRows } = simulate({ ...meant, seed })
      const fromUs =
        moveRows.find(({ planned, kind }) => planned !== undefined || kind === 'intervention')?.timeUs ??
        Infinity
      const later = events.filter(
        ({ timeUs }) => fromUs <= timeUs && timeUs < 1_000_000 * meant.durationSeconds,
      )
      const kind = effects[protocol]
      return !later.some((event) =>
        kind === null ? isTakeover(event) : event.kind === 'noted' && event.note.kind === kind,
      )
    })
    expect(misses.length, `seeds ${misses.join()}`).toBeLessThanOrEqual(1)
  },
)
