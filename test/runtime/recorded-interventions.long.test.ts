import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { usePooledThreads } from '../pooled-threads.ts'
import { runExperiment } from '../unit/host/traced-run.ts'
import type { Host } from '../../src/host/host.ts'
import { replay } from '../../src/host/replay/replay.ts'
import { openRunFile } from '../../src/host/recording/run-file.ts'
import { frameWith } from './frame-with.ts'
import { loadHost } from './load-host.ts'
import { repeatableExperiment } from '../../src/core/experiment/run-experiment.ts'

usePooledThreads()

let folder: string
let host: Host
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-live-hands-'))
  host = await loadHost()({ dataFolder: folder, shell: 'browser' })
})
afterEach(async () => {
  await host.close()
  rmSync(folder, { recursive: true, force: true })
})

/** The election timeout is so long that a stall does not change the leader. */
const experiment = {
  name: 'hands',
  protocol: 'raft',
  driver: 'live',
  durationSeconds: 600,
  config: { electionTimeoutMs: 1000 },
}

test('interventions in a live run are saved in its file, replay exactly, and can be repeated in simulation', async () => {
  await host.request('session.start', [experiment])
  await frameWith(host, ({ nodes }) => nodes.some(({ view }) => view?.leads === true))
  const next = { type: 'AppendEntries' }
  await host.request('session.act', [{ kind: 'intercept', next, how: { kind: 'hold' } }])
  let inFlight = await host.api['session.inFlight']()
  while (inFlight.messages.length === 0 || !inFlight.timers.some(({ timer }) => timer === 'election')) {
    await frameWith(host, () => true)
    inFlight = await host.api['session.inFlight']()
  }
  const [held] = inFlight.messages
  expect(held).toMatchObject({ message: next, dueUs: null })
  await host.request('session.act', [{ kind: 'handle', message: held!.id, how: { kind: 'deliver' } }])
  const { node } = inFlight.timers.find(({ timer }) => timer === 'election')!
  await host.request('session.act', [{ kind: 'fire', node, timer: 'election' }])
  const done = frameWith(host, ({ state }) => state.phase === 'done')
  await host.request('session.finish', [])
  const { state, verdicts } = await done
  expect(verdicts!.filter(({ answer }) => answer !== 'ok')).toEqual([])

  const file = openRunFile(join(folder, 'runs', `${state.runId}.faultline`))
  const { deeds: interventions = [] } = file.record.experiment
  expect(interventions.map(({ kind }) => kind)).toEqual(['intercept', 'handle', 'fire'])
  expect(interventions[1]).toMatchObject({ message: { ...next, to: held!.to } })
  expect(await replay(file, 1, 'en', {})).toMatchObject({ equal: true, firstDifference: null })
  const { events } = await runExperiment({ ...file.record.experiment, driver: 'simulated' })
  file.close()
  const repeated = events.filter((event) => event.kind === 'intervened')
  expect(repeated.map(({ deed: intervention }) => intervention.kind)).toEqual(['intercept', 'handle', 'fire'])
})

test('a fault by hand is saved with the name of its node, and is repeated by the role', async () => {
  await host.request('session.start', [experiment])
  const ledFrame = await frameWith(host, ({ nodes }) => {
    const leader = nodes.find(({ view }) => view?.leads === true)
    return leader !== undefined && nodes.every(({ view }) => view?.leader === leader.node)
  })
  const [leader, follower] = [true, false].map(
    (leads) => ledFrame.nodes.find(({ view }) => view?.leads === leads)!.node,
  )
  for (const target of [follower, leader])
    await host.request('session.inject', [{ kind: 'pause', target, atMs: 0, untilMs: null }])
  const done = frameWith(host, ({ state }) => state.phase === 'done')
  await host.request('session.finish', [])
  const { state } = await done
  const run = await host.api['runs.open'](state.runId)
  expect(run.experiment.faults).toMatchObject([{ target: follower }, { target: leader }])
  expect(repeatableExperiment(run).faults.map(({ roles }) => roles)).toEqual([
    { [follower!]: 'follower' },
    { [leader!]: 'leader' },
  ])
})
