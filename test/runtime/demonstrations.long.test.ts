/** Plays demonstrations through the host, as Show me does. */
import { expect, test } from 'vitest'
import type { SessionState } from '../../src/contract/session.ts'
import {
  pauseMsOf,
  type Demonstration,
  type DemonstrationRequest,
} from '../../src/core/lab/board/demonstration.ts'
import { listDemonstrations, readDemonstration } from '../../src/host/demonstrations/demonstration-files.ts'
import type { Host } from '../../src/host/host.ts'
import { usePooledThreads } from '../pooled-threads.ts'
import { breadth } from '../soak.ts'
import { ContinuingHost } from './branch/continuing-host.ts'
import { frameWith } from './frame-with.ts'

usePooledThreads()

const keepPromise = { protocol: 'paxos', rule: 'keep-promise' }

async function started(request: Partial<DemonstrationRequest>): Promise<Host> {
  const { host } = await ContinuingHost.start()
  await host.request('session.demonstrate', [
    { ...keepPromise, hasRule: false, name: 'Shown', driver: 'simulated', ...request },
  ])
  return host
}

async function stateWith(host: Host, matches: (state: SessionState) => boolean): Promise<SessionState> {
  const next = frameWith(host, ({ state }) => matches(state))
  const { state } = (await host.api['session.get']())!
  return matches(state) ? state : (await next).state
}

const nextPause = (host: Host): Promise<SessionState> =>
  stateWith(host, ({ demonstration: shown }) => shown?.isWaiting !== false || shown.outcome !== null)

/** Returns the outcome, and the times of the pauses before it. */
async function playToEnd(host: Host) {
  const pausesMs: number[] = []
  for (;;) {
    const { demonstration, nowUs } = await nextPause(host)
    if (!demonstration?.isWaiting) return { pausesMs, outcome: demonstration?.outcome }
    pausesMs.push(nowUs / 1000)
    await host.api['session.resume']()
  }
}

const inCi = [
  { protocol: 'raft', rule: 'up-to-date' },
  keepPromise,
  { protocol: 'two-phase-commit', rule: 'never-alone' },
]
const played = breadth(inCi, listDemonstrations())
const nameOf = ({ protocol, rule }: Demonstration): string => `${protocol}/${rule}`

// A demonstration runs at a tenth of real time, so its cluster mostly waits. Three are played side by side.
for (let first = 0; first < played.length; first += 3) {
  const batch = played.slice(first, first + 3).map(({ protocol, rule }) => readDemonstration(protocol, rule))
  test(`${batch.map(nameOf).join(', ')}: each pauses live before each step, and does harm only without the rule`, async () => {
    const plays = batch.flatMap((one) => [false, true].map((hasRule) => ({ ...one, hasRule })))
    // Starting threads takes the processors, so no script begins until all clusters wait in their first pause.
    const hosts = await Promise.all(
      plays.map(({ protocol, rule, hasRule }) => started({ protocol, rule, hasRule, driver: 'live' })),
    )
    await Promise.all(hosts.map(nextPause))
    const ends = await Promise.all(hosts.map(playToEnd))
    for (const [index, play] of plays.entries())
      expect
        .soft(ends[index], `${nameOf(play)} ${play.hasRule ? 'with' : 'without'} the rule`)
        .toMatchObject({
          pausesMs: play.steps.map((_, step) => pauseMsOf(play, step)),
          outcome: play.hasRule ? { kind: 'prevented', reason: play.reason ?? null } : { kind: 'harmed' },
        })
  })
}

test('Step and a double Resume make each move of a demonstration once', async () => {
  const host = await started({})
  await host.api['session.setSpeed'](100)
  await nextPause(host)
  await Promise.all([host.api['session.resume'](), host.api['session.resume']()])
  expect((await nextPause(host)).demonstration!.step).toBe(2)
  while ((await host.api['session.inFlight']()).atUs < 550_000) await host.api['session.step']()
  expect(await playToEnd(host)).toMatchObject({ pausesMs: [550], outcome: { kind: 'harmed' } })
  const { experiment } = await nextPause(host)
  expect(experiment.deeds!.map(({ kind }) => kind).join(' ')).toBe(
    'traffic intercept ask intercept ask handle',
  )
})

test.for(['simulated', 'live'] as const)(
  "the user's move drops the rest of a %s demonstration, and a refused move does not",
  async (driver) => {
    const host = await started({ driver })
    await nextPause(host)
    await expect(host.api['session.heal']('f99')).rejects.toThrow('f99')
    await host.api['session.step']()
    await host.api['session.inject']({ kind: 'crash', target: 'n5', atMs: 0, untilMs: null })
    await host.api['session.setSpeed'](1)
    await host.api['session.resume']()
    const { demonstration, experiment } = await stateWith(host, ({ nowUs }) => nowUs > 600_000)
    expect(demonstration).toBeUndefined()
    expect(experiment.deeds!.map(({ kind }) => kind)).toEqual(['traffic', 'intercept', 'ask'])
  },
)

test('a demonstration that does not exist is refused, and the current run goes on', async () => {
  const host = await started({})
  const { runId } = await nextPause(host)
  const request = { protocol: 'paxos', rule: '../raft/disk', hasRule: false, name: 'x', driver: 'simulated' }
  await expect(host.request('session.demonstrate', [request])).rejects.toThrow('There is no demonstration')
  expect(await nextPause(host)).toMatchObject({ runId, phase: 'paused' })
})
