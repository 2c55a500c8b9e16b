import { describe, expect, test } from 'vitest'
import { withoutLaterMoves } from '../../../src/core/branch/undo.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { inCurrentFormat } from '../../../src/core/experiment/experiment-format.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { experimentByMeaning, withRecoveryTime } from '../../../src/core/experiment/run-experiment.ts'
import { namesIn, withNames } from '../../../src/core/model/meaning.ts'
import { currentKeyEvents, headingEvent } from '../../../src/core/narrative/heading-events.ts'
import { eventHeading } from '../../../src/core/narrative/heading.ts'
import { missedLabels } from '../../../src/core/comparison/missed-moves.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { laneOf } from '../../../src/core/trace/lane.ts'
import { PacedSimulation } from '../../../src/drivers/simulated/paced-simulation.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { Sandbox, simulate } from './played-sandbox.ts'

const file = {
  name: 'Script',
  protocol: 'raft',
  driver: 'simulated',
  durationSeconds: 2.5,
  config: { electionTimeoutMs: 600, heartbeatMs: 200, checkQuorum: false },
  workload: { clients: 1, ratePerSecond: 1 },
}
const ask = (client: string, role: string, node: string, atMs: number) =>
  ({ kind: 'ask', client, node, roles: { [node]: role }, operation: { f: 'read', key: 'x' }, atMs }) as const
const isolation = { kind: 'partition', shape: 'isolate', target: 'n1', roles: { n1: 'leader' }, atMs: 1500 }
/** No election takes less than the timeout, so the first request has to wait for its leader. */
const overtaken = {
  ...file,
  faults: [{ ...isolation, untilMs: 2000 }],
  deeds: [ask('u1', 'leader', 'n3', 1780), ask('u2', 'same', 'n1', 1900)],
}

const missedText = (experiment: Experiment): string[] =>
  missedLabels(experiment).flatMap(({ details }) => details.map((text) => formatText(text, 'en')))

describe('a move that waits for its role', () => {
  test('delays the later moves, the heal and the end by as much', () => {
    const { experiment, fingerprint, measures } = checkExperiment(validExperiment(overtaken))
    const [first, second] = experiment.deeds!
    const waitedMs = first!.atMs - 1780
    expect(waitedMs).toBeGreaterThan(120)
    expect([second!.atMs, experiment.faults[0]!.untilMs, 1000 * experiment.durationSeconds]).toEqual(
      [1900, 2000, 2500].map((ms): unknown => expect.closeTo(ms + waitedMs, 1)),
    )
    const replay = checkExperiment(validExperiment(experiment))
    expect([replay.fingerprint, replay.measures]).toEqual([fingerprint, measures])
  })

  test('is overtaken in an experiment of format 6, also once that is converted', () => {
    const stored = validExperiment({ ...overtaken, faults: [isolation], format: 6 })
    const { experiment, fingerprint } = simulate(stored)
    expect([experiment.deeds![1]!.atMs, experiment.durationSeconds]).toEqual([1900, 2.5])
    expect(experiment.deeds![0]!.atMs).toBeGreaterThan(1900)
    expect(simulate(validExperiment(inCurrentFormat(stored))).fingerprint).toBe(fingerprint)
  })

  test('gives back its planned times when its run is repeated', () => {
    const repeat = experimentByMeaning(simulate(validExperiment(overtaken)))
    expect([
      ...repeat.deeds!.map(({ atMs }) => atMs),
      repeat.faults[0]!.untilMs,
      repeat.durationSeconds,
    ]).toEqual([1780, 1900, 2000, 2.5].map((value): unknown => expect.closeTo(value, 1)))
  })
})

describe('a run ends, and names the moves that it left out', () => {
  const crash = { kind: 'crash', target: 'n2', atMs: 1500 }

  test.each([
    [
      { atMoment: 'leaderElected' },
      '“crash of n2, when a leader is elected”, because the key moment never came',
    ],
    [{ roles: { n2: 'leader' }, atMs: 1600 }, '“crash of the leader”, because no node was free in the role'],
  ])('after 5 s of waiting for %j', (meaning, clause) => {
    const faults = [{ ...crash, ...meaning }, ...('roles' in meaning ? [{ ...crash, target: 'all' }] : [])]
    const deeds = [{ kind: 'traffic', ratePerSecond: 0, order: 2, atMs: 2000 }]
    const run = simulate(validExperiment({ ...file, faults, deeds }))
    expect(missedText(run.experiment)).toEqual([`This run left out ${clause}.`])
    expect([run.experiment.deeds![0]!.atMs, run.experiment.durationSeconds]).toEqual([7000, 7.5])
    expect(simulate(validExperiment(run.experiment)).fingerprint).toBe(run.fingerprint)
    const repeat = experimentByMeaning(run)
    expect([missedText(repeat), repeat.durationSeconds]).toEqual([[], 2.5])
  })

  test('after one wait for 300 moves of one pause', () => {
    const sandbox = new Sandbox('raft').wait(1500)
    for (let i = 0; i < 300; i++) sandbox.send({ f: 'read', key: `k${i}` }, sandbox.leader)
    const meant = experimentByMeaning(sandbox.wait(100).finish())
    expect(missedText(simulate(meant).experiment)).toEqual([])
    const down = { kind: 'crash', target: 'all', atMs: 100, untilMs: null } as const
    const { experiment } = simulate({ ...meant, faults: [down] })
    expect(experiment.durationSeconds).toBeCloseTo(meant.durationSeconds + 5, 2)
    expect(missedText(experiment)).toEqual([
      expect.stringMatching(/” and 297 other moves, because no node was free/),
    ])
  })

  test('if it is finished while a move waits', () => {
    const paced = new PacedSimulation(validExperiment(overtaken), () => undefined)
    paced.advance(2010, () => false)
    paced.finish()
    paced.simulation.run()
    const { experiment } = paced.end()
    expect(missedText(experiment)).toEqual([
      'This run left out “read x via the leader” and “read x via the same node”, because the run ended first.',
    ])
    const heals = simulate(validExperiment(experiment)).moveRows.filter(({ kind }) => kind === 'heal')
    expect(heals).toEqual([])
  })
})

describe('a suggested move that waits for its moment', () => {
  const crash = { kind: 'crash', target: 'leader', atMoment: 'leaderElected', atMs: 0, untilMs: 500 } as const
  const read = { kind: 'ask', client: 'u1', node: 'n2', operation: { f: 'read', key: 'x' }, atMs: 0 } as const
  function waiting(change: Partial<Experiment> = {}): Sandbox {
    const sandbox = new Sandbox('raft', change).wait(1000)
    sandbox.paced.play([crash, read])
    return sandbox.wait(200)
  }

  test.each([3, 7] as const)('is named if a run of format %i ends first, which still replays', (format) => {
    const { experiment, events } = waiting({ format }).finish()
    expect(missedText(experiment)).toEqual([
      'This run left out “crash of the leader, when a leader is elected” and “read x via n2”, because the run ended first.',
    ])
    expect(experiment.format).toBe(7)
    expect(simulate(validExperiment(experiment)).events).toEqual(events)
  })

  test('is not named once the user has cancelled it', () => {
    const sandbox = waiting()
    sandbox.paced.play([])
    expect(missedText(sandbox.finish().experiment)).toEqual([])
  })

  test('is not made by a run that continues from before the click', () => {
    const { experiment, moveRows } = waiting().finish()
    expect(withoutLaterMoves(experiment, moveRows, { atUs: 500_000 })).toMatchObject({
      faults: [{ kind: 'delay' }],
      deeds: [],
    })
  })
})

test('a played command whose role nobody takes is named by that role, also after the next script', () => {
  const sandbox = new Sandbox('raft').wait(1000)
  const command = { kind: 'transferLeadership', to: 'n2' } as const
  sandbox.paced.play([
    { kind: 'administer', node: 'n1', command, roles: { n1: 'leader', n2: 'same' }, atMs: 0 },
  ])
  sandbox.wait(5100).paced.play([])
  expect(missedText(sandbox.finish().experiment)).toEqual([
    'This run left out “the leader: transferLeadership the same node”, because no node was free in the role.',
  ])
})

test('a repeat with the same seed makes the moves at and after a key moment at their recorded times', () => {
  const sandbox = new Sandbox('raft').wait(1500)
  const id = sandbox.inject({ kind: 'crash', target: sandbox.leader })
  sandbox.pauseWhen('leaderElected')
  sandbox.paced.heal(id)
  sandbox.send({ f: 'write', key: 'x', value: 1 }, sandbox.leader)
  sandbox.inject({ kind: 'pause', target: sandbox.leader }, 100)
  const run = sandbox.wait(300).finish()
  const meant = experimentByMeaning(run)
  expect(meant.deeds).toMatchObject([{ atMoment: 'leaderElected' }])
  const timesOf = ({ moveRows }: typeof run) => moveRows.map(({ kind, timeUs }) => [kind, timeUs])
  const repeat = simulate(validExperiment(meant))
  expect(timesOf(repeat)).toEqual(timesOf(run))
  expect(repeat.experiment.durationSeconds).toBe(run.experiment.durationSeconds)
})

test.each([
  [4000, 7],
  [2000, 4.2],
])('a sandbox of 4.2 s whose crash is healed at %i ms is repeated for %d s', (untilMs, seconds) => {
  const { experiment } = new Sandbox('raft').finish()
  const faults = [{ kind: 'crash', target: 'n1', atMs: 1500, untilMs } as const]
  expect(withRecoveryTime({ ...experiment, faults, durationSeconds: 4.2 }).durationSeconds).toBe(seconds)
})

test('a move names its pinned nodes, and no selector, site, client or operand', () => {
  const pinned = { kind: 'crash', target: 'minority', pinned: ['n2', 'n4'] } as const
  expect(withNames(pinned, (name) => `${name}0`)).toEqual({ ...pinned, pinned: ['n20', 'n40'] })
  expect(namesIn({ kind: 'loss', links: 'site:n1-n2', probability: 1 })).toEqual([])
  expect(
    namesIn({
      kind: 'intercept',
      next: { from: 'c1', to: 'n2', members: { to: 'n3' } },
      how: { kind: 'drop' },
    }),
  ).toEqual(['n2'])
})

test('the heading says that the second of two nodes that are added in one pause was refused', () => {
  const sandbox = new Sandbox('raft').wait(1500)
  const { leader } = sandbox
  for (const node of ['n6', 'n7']) sandbox.act({ kind: 'addNode', node, beside: leader })
  const { nodes, nowUs } = sandbox.wait(100).paced.frame()
  const { events, experiment } = sandbox.finish()
  const story = events.filter((event) => event.timeUs < nowUs && laneOf(event, () => false) === 'story')
  const info = protocolInfoOf(experiment)
  const event = headingEvent(currentKeyEvents(info, story), story)
  expect(formatText(eventHeading(event, { info, config: experiment.config, nowUs, nodes }), 'en')).toBe(
    `${leader} rejects the request about n7: another membership change is in progress`,
  )
})
