import { expect, test } from 'vitest'
import { nodeIds } from '../../../src/core/model/identity.ts'
import type { RoleNote } from '../../../src/core/model/note.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../../src/core/model/verdict.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { stormSetup } from '../../../src/core/campaign/storm.ts'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { captionOf, type CaptionNode } from '../../../src/core/narrative/caption.ts'
import type { ProtocolInfo } from '../../../src/core/protocol/contract.ts'
import { noEffect } from '../../../src/core/trace/fault-effect.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'

const raft = protocolInfoOf({ protocol: 'raft' })
const at = (ms: number) => ({ seq: ms, timeUs: ms * 1000 })
const nodeState = (node: string, shape: 'leader' | 'follower' | 'candidate' | null): CaptionNode => ({
  node,
  up: shape !== null,
  paused: false,
  view: shape === null ? null : { shape, leads: shape === 'leader', trouble: null },
})
const captionTexts = (
  events: readonly TraceEvent[],
  nodes: readonly CaptionNode[],
  info: ProtocolInfo = raft,
): string[] => {
  const { latest, status } = captionOf({
    info: info,
    config: {},
    nowUs: events.at(-1)?.timeUs ?? 0,
    narratedEvents: events,
    nodes,
    verdicts: [],
  })
  return [formatText(latest, 'en'), formatText(status, 'en')]
}
const crash: TraceEvent = { ...at(4000), kind: 'crashed', node: 'n3', incarnation: 1, lost: [] }
const followerNote: RoleNote = { kind: 'role', role: 'raft.role.follower', leads: false, epoch: 2 }
const stepDown: TraceEvent = { ...at(4300), kind: 'noted', node: 'n1', note: followerNote }

test('after a leader crash the caption follows the election', () => {
  expect(
    captionTexts(
      [crash, stepDown],
      [nodeState('n1', 'follower'), nodeState('n2', 'follower'), nodeState('n3', null)],
    ),
  ).toEqual(['n3 has crashed', 'No leader is running. Requests that need one wait.'])
  expect(
    captionTexts(
      [crash],
      [nodeState('n1', 'candidate'), nodeState('n2', 'follower'), nodeState('n3', null)],
    )[1],
  ).toMatch(/^n1 is trying to become leader/)
  expect(
    captionTexts([crash], [nodeState('n1', 'leader'), nodeState('n2', 'follower'), nodeState('n3', null)])[1],
  ).toBe('2 of 3 nodes are running, which is still a quorum without n3.')
})

test.each(protocols)('the caption of a fault-free $id run says that all nodes are up', (protocol) => {
  const setup = stormSetup(protocol, 3)
  const events: TraceEvent[] = []
  const simulation = new Simulation({ ...setup, faults: [] }, (event) => events.push(event))
  while (simulation.nowUs < 3_000_000 && simulation.step());
  expect(captionTexts(events, simulation.view(), protocol)[1]).toMatch(/^All nodes are up/)
})

test('a lost quorum takes priority, and a leaderless protocol reports no missing leader', () => {
  const [, status] = captionTexts(
    [crash],
    [nodeState('n1', 'follower'), nodeState('n2', null), nodeState('n3', null)],
  )
  expect(status).toBe('No quorum: 1 of 3 nodes is running, so nothing new can commit.')
  const allFollowers = [nodeState('n1', 'follower'), nodeState('n2', 'follower'), nodeState('n3', 'follower')]
  expect(captionTexts([], allFollowers, protocolInfoOf({ protocol: 'dynamo' }))).toEqual([
    'A cluster of 3 nodes',
    'All nodes are up.',
  ])
})

test('Paxos without a quorum says which requests are still answered', () => {
  const nodes = [nodeState('n1', 'follower'), nodeState('n2', null), nodeState('n3', null)]
  expect(captionTexts([crash], nodes, protocolInfoOf({ protocol: 'paxos' }))[1]).toBe(
    'No quorum: 1 of 3 nodes is running. No new value can be chosen, but a node still answers with a value that it has learned.',
  )
})

test('a crash is not announced while its node is still up', () => {
  const injected: TraceEvent = {
    ...at(3999),
    kind: 'injected',
    fault: 'f1',
    faultKind: 'crash',
    targets: ['n3'],
    text: 'n3',
  }
  expect(captionTexts([injected], cluster(3, 'n1'))).toEqual(['A cluster of 3 nodes', 'All nodes are up.'])
  expect(captionTexts([injected, crash], cluster(3, 'n1', 'n3'))[0]).toBe('n3 has crashed')
})

test('when all nodes are down, the caption names no single node', () => {
  expect(
    captionTexts([crash], [nodeState('n1', null), nodeState('n2', null), nodeState('n3', null)])[0],
  ).toBe('All 3 nodes are down')
})

const noteAt = (ms: number, node: string, note: { kind: string; [field: string]: unknown }): TraceEvent => ({
  ...at(ms),
  kind: 'noted',
  node,
  note,
})
const cluster = (count: number, leader: string, ...down: string[]): CaptionNode[] =>
  nodeIds(count).map((node) =>
    nodeState(node, down.includes(node) ? null : node === leader ? 'leader' : 'follower'),
  )

test('a transaction is in doubt only until the participant learns the decision or crashes', () => {
  const caption = (...events: TraceEvent[]): string[] =>
    captionTexts(
      [{ ...crash, node: 'n1' }, ...events],
      cluster(3, '', 'n1'),
      protocolInfoOf({ protocol: 'two-phase-commit' }),
    )
  const blocked = (ms: number, transactionId: string): TraceEvent =>
    noteAt(ms, 'n3', { kind: 'blocked', about: transactionId, accounts: ['a1'], writes: [], restored: false })
  const learned = noteAt(4459, 'n3', { kind: 'unblocked', about: '1.51' })
  const [latest, status] = caption(blocked(4400, '1.50'), blocked(4450, '1.51'), learned)
  expect(latest).toContain('T1-50')
  expect(status).toMatch(/^The other nodes block/)
  expect(caption(blocked(4450, '1.51'), learned)).toEqual([
    'n1 has crashed',
    'n1 is not running: requests that need it wait or fail.',
  ])
  expect(caption(blocked(4450, '1.51'), { ...crash, ...at(5000) })[1]).not.toMatch(/^The other nodes block/)
})

test('a crashed participant is not blamed for another’s doubt while the coordinator runs', () => {
  const note = { kind: 'blocked', about: '1.1', accounts: ['a1'], writes: [], restored: false }
  const [, status] = captionTexts(
    [noteAt(3000, 'n2', note), crash],
    cluster(3, 'n1', 'n3'),
    protocolInfoOf({ protocol: 'two-phase-commit' }),
  )
  expect(status).toBe('n3 is not running: requests that need it wait or fail.')
})

test('a node that has stepped down is not described as leader', () => {
  const elected = noteAt(4200, 'n1', { ...followerNote, role: 'raft.role.leader', leads: true })
  expect(captionTexts([crash, elected], cluster(3, 'n1', 'n3'))[0]).toMatch(/^n1 is elected leader/)
  expect(captionTexts([crash, elected, stepDown], cluster(3, '', 'n3'))[0]).toBe('n3 has crashed')
})

test('a past event is shown with its time', () => {
  const resumed: TraceEvent = { ...at(1000), kind: 'resumed', node: 'n2' }
  expect(captionTexts([resumed], cluster(3, 'n3'))[0]).toMatch(/^n2 /)
  expect(captionTexts([resumed, stepDown], cluster(3, 'n3'))[0]).toMatch(/^At 1\.0 s: n2 /)
})

test.each([
  ['sharded-commit', 9, ['n4'], /^Group s1 still has a quorum: has 2, needs 2/],
  ['sharded-commit', 9, ['n4', 'n7'], /still has a quorum: has 2, needs 2/],
  ['sharded-commit', 9, ['n4', 'n7', 'n8'], /^Group s2 has no quorum \(has 1, needs 2\)/],
  ['lease-lock', 4, ['n3'], /^n3 is not running: watch/],
  ['lease-lock', 4, ['n1'], /^n1 is not running: requests that need it/],
  ['sharding', 5, ['n3'], /^n3 is not running: requests that need it/],
  ['multi-primary', 3, ['n2', 'n3'], /^n2, n3 are not running: watch/],
  ['pbft', 4, ['n2', 'n3'], /^No quorum: 2 of 4/],
])('%s with %i nodes and without %j is described by its own rules', (id, count, down, expected) => {
  expect(captionTexts([], cluster(count, 'n1', ...down), protocolInfoOf({ protocol: id }))[1]).toMatch(
    expected,
  )
})

test('a violated guarantee is shown until a later event occurs', () => {
  const nodes = [nodeState('n1', 'leader'), nodeState('n2', 'follower'), nodeState('n3', 'follower')]
  const violation = (check: string, atMs: number): Verdict => ({
    check,
    answer: 'illegal',
    sentence: textFor('invariant.rule', { node: 'n2', rule: 'R5', message: 'Vote' }),
    witness: noWitness,
    atUs: atMs * 1000,
  })
  const captionFor = (verdict: Verdict): string =>
    formatText(
      captionOf({ info: raft, config: {}, nowUs: 5e6, narratedEvents: [crash], nodes, verdicts: [verdict] })
        .latest,
      'en',
    )
  expect(captionFor(violation('durable-before-send', 4_100))).toBe(
    'n2 sent Vote before its state was on disk',
  )
  expect(captionFor(violation('R3', 4_100))).toMatch(/\(R3\) was violated at 4\.100 s$/)
  expect(captionFor(violation('R3', 3_900))).toBe('n3 has crashed')
  expect(captionFor({ ...violation('R3', 4_100), promised: false })).toBe('n3 has crashed')
})

test('a partition is described until it heals', () => {
  const nodes = [nodeState('n1', 'leader'), nodeState('n2', 'follower'), nodeState('n3', 'follower')]
  const partition: TraceEvent = {
    ...at(4000),
    kind: 'injected',
    fault: 'f1',
    faultKind: 'partition',
    targets: ['n1', 'n2', 'n3'],
    text: 'n1 | n2 n3',
  }
  expect(captionTexts([partition], nodes)[1]).toMatch(/^n1 is isolated/)
  const healed: TraceEvent = {
    ...at(5000),
    kind: 'healed',
    fault: 'f1',
    faultKind: 'partition',
    effect: noEffect,
  }
  expect(captionTexts([partition, healed], nodes)[1]).toMatch(/^All nodes are up/)
})

test('a node that awaits repair is given as the reason for having no leader, until it is repaired', () => {
  const noted = (kind: string): TraceEvent => ({ ...at(5000), kind: 'noted', node: 'n1', note: { kind } })
  const nodes = [nodeState('n1', 'follower'), nodeState('n2', 'follower'), nodeState('n3', null)]
  expect(captionTexts([noted('repairing')], nodes)[1]).toMatch(/^n1 is waiting for an intact replica/)
  expect(captionTexts([noted('repairing'), noted('whole')], nodes)[1]).toMatch(/^No leader/)
})

test.each([
  ['raft', 5, { connected: 2, needed: 3 }, /^No group has a quorum: the largest has 2, needs 3/],
  ['two-phase-commit', 4, { connected: 0, needed: 1 }, /^Every request needs a node that it cannot reach/],
  ['sharded-commit', 9, { connected: 1, needed: 2 }, /^Every request needs a node that it cannot reach/],
])(
  'a partition that stops %s is described so, also ahead of the Quorum track',
  (protocol, count, margin, expected) => {
    const partition = {
      ...at(4000),
      kind: 'injected',
      faultKind: 'partition',
      targets: [],
      text: 'n1 | n2 n3',
    }
    const statusAt = (nowUs: number, ...later: TraceEvent[]): string => {
      const { status } = captionOf({
        info: protocolInfoOf({ protocol }),
        config: {},
        nowUs,
        narratedEvents: [{ ...partition, fault: 'f1' }, ...later],
        nodes: cluster(count, 'n1'),
        verdicts: [],
        quorum: [{ fromUs: 4e6, untilUs: 5e6, state: 'lost', ...margin }],
      })
      return formatText(status, 'en')
    }
    expect(statusAt(4.5e6)).toMatch(expected)
    expect(statusAt(6e6)).toMatch(expected)
    expect(statusAt(6e6, { ...at(5500), kind: 'started', node: 'n2', incarnation: 2 })).not.toMatch(expected)
  },
)

test.each(['crash', 'pause'])(
  'a live %s costs the quorum only once its node is shown as stopped',
  (faultKind) => {
    const injected = { ...at(4000), kind: 'injected', fault: 'f1', faultKind, targets: ['n1'], text: 'n1' }
    const { status } = captionOf({
      info: raft,
      config: {},
      nowUs: 4e6,
      narratedEvents: [injected],
      nodes: cluster(5, 'n1', 'n4', 'n5'),
      verdicts: [],
      quorum: [{ fromUs: 4e6, untilUs: 5e6, state: 'lost', connected: 2, needed: 3 }],
    })
    expect(formatText(status, 'en')).toBe('3 of 5 nodes are running, which is still a quorum without n4, n5.')
    expect(formatText(status, 'zh-CN')).toContain('n4、n5')
  },
)

test('no quorum is counted under a bug that changes it', () => {
  const { status } = captionOf({
    info: raft,
    config: {},
    nowUs: crash.timeUs,
    narratedEvents: [crash],
    nodes: [
      nodeState('n1', 'leader'),
      nodeState('n2', 'follower'),
      nodeState('n3', null),
      nodeState('n4', null),
    ],
    verdicts: [],
    hasQuorumBug: true,
  })
  expect(formatText(status, 'en')).toBe('n3, n4 are not running: watch which clients are still served.')
})

test('the bugs that change a quorum are bugs of their protocol', () => {
  for (const { faultModel, names } of protocols)
    expect(names.mutant).toEqual(expect.arrayContaining([...(faultModel.quorumBugs ?? [])]))
})
