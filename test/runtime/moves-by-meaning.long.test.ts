import { expect, test } from 'vitest'
import { experimentByMeaning } from '../../src/core/experiment/run-experiment.ts'
import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import type { MoveRow } from '../../src/core/trace/move-row.ts'
import { runExperiment } from '../../src/host/run/run-experiment.ts'
import { usePooledThreads } from '../pooled-threads.ts'
import { ContinuingHost } from './branch/continuing-host.ts'
import { frameWith } from './frame-with.ts'
import { everyNth } from '../soak.ts'
import { movesOf } from '../manual-moves.ts'

usePooledThreads()

const cluster = { ...textbookCluster('two-phase-commit'), name: 'Decision' }

test('a live fault waits for its moment: the decision is on disk, and no participant has heard of it', async () => {
  const meaning = { roles: { n9: 'leader' }, atMoment: 'decisionOnDisk' } as const
  const crash = { kind: 'crash', target: 'n9', ...meaning, atMs: 100, untilMs: null } as const
  const events: TraceEvent[] = []
  const { record } = await runExperiment(
    { ...cluster, faults: [...cluster.faults, crash], durationSeconds: 120 },
    {
      onEvent: (event) => events.push(event),
      shouldFinish: () => events.some((event) => event.kind === 'noted' && event.note.kind === 'blocked'),
      skipsBlame: true,
    },
  )
  const [, injected] = events.filter((event) => event.kind === 'injected')
  const restart = events.findLast((event) => event.kind === 'started')!
  const decision = events.findLast(
    (event) =>
      event.seq < injected!.seq &&
      event.kind === 'wrote' &&
      event.writes.some(({ table }) => table === 'commits'),
  )!
  const between = events.filter(({ seq }) => decision.seq < seq && seq < restart.seq)
  expect(between.filter((event) => event.kind === 'synced' && event.node === 'n1')).not.toEqual([])
  expect(between.filter((event) => event.kind === 'sent' && event.from === 'n1')).toEqual([])
  expect(record.experiment.faults[1]).toEqual({
    kind: 'crash',
    target: 'n1',
    atMs: expect.closeTo(injected!.timeUs / 1000, 1),
    untilMs: null,
  })
})

test('the moves of a live pause are recorded with its moment, and a continued run keeps that', async () => {
  const lab = await ContinuingHost.start()
  const { api } = lab.host
  const { runId } = await api['session.start'](sandboxOf(cluster))
  await api['session.pauseWhen']('decisionOnDisk')
  await frameWith(
    lab.host,
    ({ state }) => state.phase === 'paused' && state.pausedAt?.moment === 'decisionOnDisk',
  )
  for (const target of ['n1', 'n3'])
    await api['session.inject']({ kind: 'crash', target, atMs: 0, untilMs: null })
  await api['session.inject']({ kind: 'pause', target: 'n2', atMs: 0, untilMs: null })
  await frameWith(lab.host, ({ state }) => state.experiment.faults.length === 4)
  const moves = await movesOf(api, runId)
  const continued = await lab.continue(runId, moves[2]!.before)
  const done = frameWith(lab.host, ({ state }) => state.phase === 'done')
  await api['session.finish']()
  await done
  const [, first, second, ...undone] = experimentByMeaning(await api['runs.open'](continued.runId)).faults
  const moment = { atMoment: 'decisionOnDisk', momentNode: 'n1', atMs: first!.atMs }
  expect([first, second, ...undone]).toMatchObject([
    { target: 'n1', roles: { n1: 'leader' }, ...moment },
    { target: 'n3', roles: { n1: 'same', n3: 'participant' }, ...moment },
  ])
})

test.each(everyNth(2, ['simulated', 'live'] as const))(
  'a %s run that is continued after its moment keeps the meaning of the move, and one continued before it still waits',
  async (driver) => {
    const lab = await ContinuingHost.start()
    const { api } = lab.host
    const crash = {
      kind: 'crash',
      target: 'n9',
      roles: { n9: 'participant' },
      atMoment: 'decisionOnDisk',
      atMs: 600,
      untilMs: null,
    } as const
    const hasCrashed = () =>
      frameWith(lab.host, ({ state }) => state.experiment.faults[1]!.atMoment === undefined)
    const finish = async () => {
      const done = frameWith(lab.host, ({ state }) => state.phase === 'done')
      await api['session.finish']()
      return api['runs.open']((await done).state.runId)
    }
    const sandbox = { ...sandboxOf(cluster), driver, faults: [...cluster.faults, crash] }
    await api['session.start'](sandbox)
    await frameWith(lab.host, ({ state }) => state.nowUs > 0)
    await hasCrashed()
    const made = await finish()
    expect(made.experiment.faults[1]).toEqual({
      kind: 'crash',
      target: 'n2',
      atMs: expect.any(Number),
      untilMs: null,
    })
    const atUs = made.moveRows.find(({ planned }) => planned !== undefined)!.timeUs
    await lab.continue(made.summary.id, { atUs: atUs + 1 })
    expect(experimentByMeaning(await finish()).faults[1]).toEqual({
      ...crash,
      order: 1,
      target: 'n2',
      roles: { n2: 'participant' },
    })

    await api['session.start']({ ...sandbox, faults: [...cluster.faults, { ...crash, atMs: 1500 }] })
    const { state } = await frameWith(
      lab.host,
      (frame) => frame.state.nowUs > 150_000 && frame.state.phase === 'running',
    )
    await api['session.pause']()
    await lab.continue(state.runId, { atUs: 100_000 })
    await api['session.resume']()
    await hasCrashed()
    expect((await finish()).experiment.faults[1]).toMatchObject({ target: 'n2' })
  },
)

/** The second fault has to wait for an election, which takes longer than the 50 ms until the later moves. */
const ordered = {
  ...textbookCluster('raft'),
  name: 'Order',
  nodes: 3,
  durationSeconds: 1.2,
  faults: [
    { kind: 'partition', shape: 'isolate', target: 'n1', roles: { n1: 'leader' }, atMs: 1000, untilMs: 1080 },
    { kind: 'pause', target: 'n2', roles: { n2: 'leader' }, atMs: 1020, untilMs: 1100 },
  ],
  deeds: [{ kind: 'traffic', ratePerSecond: 1, order: 1, atMs: 1050 }],
} as const
const kindsOf = (rows: readonly MoveRow[]) =>
  rows.map((row) => (row.kind === 'heal' ? row.fault : row.action.kind))

test('a live move that waits delays the later moves, the heals and the end', async () => {
  const { record } = await runExperiment(ordered, { skipsBlame: true })
  expect(kindsOf(record.moveRows)).toEqual(['partition', 'pause', 'traffic', 'f1', 'f2'])
  const { faults, durationSeconds } = record.experiment
  expect(faults[1]!.atMs).toBeGreaterThan(1200)
  expect(1000 * durationSeconds).toBeGreaterThan(faults[1]!.atMs + 100)
  expect(record.plannedSeconds).toBeUndefined()
})

test.each(['simulated', 'live'] as const)(
  'a %s run that is continued while a move waits keeps the order',
  async (driver) => {
    const lab = await ContinuingHost.start()
    const { api } = lab.host
    const never = { kind: 'crash', target: 'n3', atMs: 1020, untilMs: null } as const
    const { runId } = await api['session.start']({
      ...ordered,
      driver,
      faults: [
        ordered.faults[0],
        { ...never, atMoment: 'leaderElected', momentNode: 'n1', roles: { n1: 'same' } },
      ],
    })
    await frameWith(
      lab.host,
      ({ state }) => state.experiment.faults[0]!.roles === undefined && state.nowUs > 1_300_000,
    )
    await api['session.pause']()
    const { state: paused } = await frameWith(lab.host, ({ state }) => state.phase === 'paused')
    const continued = await lab.continue(runId, { atUs: paused.nowUs - 1000 })
    await api['session.resume']()
    await frameWith(
      lab.host,
      ({ state }) => state.runId === continued.runId && state.nowUs > paused.nowUs + 100_000,
    )
    const done = frameWith(lab.host, ({ state }) => state.phase === 'done')
    await api['session.finish']()
    await done
    const { experiment, moveRows } = await api['runs.open'](continued.runId)
    expect(kindsOf(moveRows)).toEqual(['partition'])
    expect([experiment.faults[1]!.missed, experiment.deeds![0]!.missed]).toMatchObject([
      { reason: 'end' },
      { reason: 'end' },
    ])
  },
)

test('a live run that is finished while a suggested move waits lists that move as left out', async () => {
  const { host } = await ContinuingHost.start()
  const { runId } = await host.api['session.start'](sandboxOf(cluster))
  await frameWith(host, ({ state }) => state.phase === 'running')
  // No earlier move has hit n1, so no node can reach this moment.
  const meaning = { atMoment: 'decisionOnDisk', momentNode: 'n1', roles: { n1: 'same' } } as const
  await host.api['session.play']([{ kind: 'crash', target: 'n1', ...meaning, atMs: 0, untilMs: null }])
  const done = frameWith(host, ({ state }) => state.phase === 'done')
  await host.api['session.finish']()
  await done
  const { experiment } = await host.api['runs.open'](runId)
  expect(experiment.faults.at(-1)).toMatchObject({ kind: 'crash', missed: { reason: 'end' } })
})

test('a script that names an unknown node or moment is refused as a whole', async () => {
  const { host } = await ContinuingHost.start()
  await host.api['session.start']({ ...sandboxOf(cluster), driver: 'simulated' })
  await frameWith(host, ({ state }) => state.phase === 'running')
  const crash = { kind: 'crash', target: 'n1', atMs: 0 }
  await expect(
    host.request('session.play', [
      [
        { ...crash, untilMs: null },
        { ...crash, untilMs: null, target: 'n9' },
      ],
    ]),
  ).rejects.toThrow(/moves\[1\]\.target/)
  await expect(host.request('session.play', [[{ ...crash, untilMs: null, atMoment: 'x' }]])).rejects.toThrow(
    /moves\[0\]\.atMoment/,
  )
  expect((await host.api['session.get']())!.state.activeFaults).toHaveLength(1)
})
