import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { SessionFrame } from '../../src/contract/session.ts'
import { textbookCluster, sandboxOf } from '../../src/core/experiment/sandbox.ts'
import type { InterventionAction } from '../../src/core/model/intervention.ts'
import { labelLines } from '../../src/core/report/table.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { branchRun } from '../../src/host/branch/branch.ts'
import type { Host } from '../../src/host/host.ts'
import { openRunFile, writeRunFile, type RunFile } from '../../src/host/recording/run-file.ts'
import { replay } from '../../src/host/replay/replay.ts'
import { usePooledThreads } from '../pooled-threads.ts'
import { isSoak } from '../soak.ts'
import { runExperiment, traced } from '../unit/host/traced-run.ts'
import { frameWith } from './frame-with.ts'
import { loadHost } from './load-host.ts'
import { nodeFile } from '../node-file.ts'

usePooledThreads()

let folder: string
let host: Host
let events: TraceEvent[]
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-steering-'))
  host = await loadHost()({ dataFolder: folder, shell: 'browser' })
  events = []
  host.listen('session', (frame) => events.push(...frame.events))
})
afterEach(async () => {
  await host.close()
  rmSync(folder, { recursive: true, force: true })
})

const sandbox = (protocol: string) => ({
  ...sandboxOf(textbookCluster(protocol)),
  name: 'steered',
})
const act = (intervention: InterventionAction): Promise<unknown> =>
  host.request('session.act', [intervention])
const until = (matches: (event: TraceEvent) => boolean): Promise<SessionFrame> =>
  frameWith(host, () => events.some(matches))
const crash = (target: string): Promise<string> =>
  host.api['session.inject']({ kind: 'crash', target, atMs: 0, untilMs: null })

async function finish(): Promise<RunFile> {
  const done = frameWith(host, ({ state }) => state.phase === 'done' || state.phase === 'failed')
  await host.request('session.finish', [])
  const { state, verdicts } = await done
  expect(state.problem).toBeNull()
  expect(verdicts!.filter(({ answer }) => answer !== 'ok')).toEqual([])
  return openRunFile(join(folder, 'runs', `${state.runId}.faultline`))
}

test('a slowed live run steps, changes its speed during a pause and a restart, replays, and says that it was slowed', async () => {
  await expect(host.request('session.start', [sandbox('raft'), 2])).rejects.toThrow('expected 0.01 to 1')
  await host.request('session.start', [sandbox('raft'), 0.1])
  // The run has begun, so the moment must be one that recurs.
  await host.request('session.pauseWhen', ['entryOnDisk'])
  await expect(host.request('session.pauseWhen', ['never'])).rejects.toThrow(/expected one of electionBegins/)
  const { state } = await frameWith(host, (frame) => frame.state.phase === 'paused')
  await host.request('session.pauseWhen', [null])
  for (const speed of [0, -1, 1_000, 2])
    await expect(host.request('session.setSpeed', [speed])).rejects.toThrow(/speed/)

  const pausesUs = [state.nowUs]
  for (let step = 0; step < 4; step++) {
    await host.request('session.step', [])
    pausesUs.push((await host.api['session.inFlight']()).atUs)
  }
  // At this speed, a step could end within the microsecond in which it began.
  await host.request('session.setSpeed', [0.02])
  expect((await frameWith(host, (frame) => frame.state.speed === 0.02)).state.nowUs).toBe(pausesUs.at(-1))
  const fault = await crash(state.pausedAt!.node)
  const resumedMs = performance.now()
  await host.request('session.resume', [])
  const later = await frameWith(host, (frame) => frame.state.nowUs > pausesUs.at(-1)! + 2_000)
  expect((later.state.nowUs - pausesUs.at(-1)! - 1) / 1_000).toBeLessThanOrEqual(
    0.02 * (performance.now() - resumedMs),
  )
  await expect(host.request('session.step', [])).rejects.toThrow('The run is not paused')
  await host.request('session.heal', [fault])
  await host.request('session.setSpeed', [1])
  await until(
    (event) => event.kind === 'completed' && event.outcome === 'ok' && event.timeUs > later.state.nowUs,
  )

  const file = await finish()
  const stops = [...file.trace].filter(({ kind }) => ['sent', 'delivered', 'fired'].includes(kind))
  for (const [step, untilUs] of pausesUs.slice(1).entries())
    expect(stops.filter(({ timeUs }) => timeUs > pausesUs[step]! && timeUs <= untilUs)).not.toEqual([])
  expect(await replay(file, 1, 'en', {})).toMatchObject({ equal: true, firstDifference: null })
  expect(labelLines(file.record, 'en').join()).toContain('up to 50× slower')
  file.close()
})

test.each(Array.from({ length: isSoak ? 20 : 1 }, (_, i) => i + 1))(
  'a live coordinator that crashes when its decision is on disk leaves its participants in doubt (seed %i)',
  async (seed) => {
    await host.request('session.start', [{ ...sandbox('two-phase-commit'), seed }])
    await host.request('session.pauseWhen', ['decisionOnDisk'])
    const { state } = await frameWith(host, (frame) => frame.state.phase === 'paused')
    expect(state.pausedAt).toEqual({ node: 'n1', moment: 'decisionOnDisk' })
    const { rows } = await nodeFile(host.api, 'n1', 'commits')
    const decided = events.findLast(
      (event) =>
        event.kind === 'noted' &&
        event.node === 'n1' &&
        'decision' in event.note &&
        event.note.decision === 'commit',
    )
    const { key: txid, value } = rows.find(
      ({ key }) => decided?.kind === 'noted' && 'txid' in decided.note && key === decided.note.txid,
    )!
    const { participants } = value as { participants: string[] }
    await crash('n1')
    await host.request('session.resume', [])
    const notesOf = (node: string) =>
      events.flatMap((event) => (event.kind === 'noted' && event.node === node ? event.note : []))
    const hasNoted = (node: string, kind: string, field: string): boolean =>
      notesOf(node).some((note) => note.kind === kind && Reflect.get(note, field) === txid)
    await frameWith(host, () =>
      participants.every((node) => hasNoted(node, 'blocked', 'about') || hasNoted(node, 'decided', 'txid')),
    )
    expect(participants).not.toEqual([])
    expect(participants.filter((node) => hasNoted(node, 'decided', 'txid'))).toEqual([])
  },
)

test.each(isSoak ? ['textbook', 'direct'] : ['direct'])(
  'no live step sends and delivers one message, on %s links',
  async (links) => {
    await host.request('session.start', [
      { ...sandbox('two-phase-commit'), ...(links === 'direct' && { faults: [] }) },
    ])
    await host.request('session.pauseWhen', ['yesVoteOnDisk'])
    const pausesUs = [(await frameWith(host, ({ state }) => state.phase === 'paused')).state.nowUs]
    for (let step = 0; step < (isSoak ? 60 : 10); step++) {
      await host.request('session.step', [])
      pausesUs.push((await host.api['session.inFlight']()).atUs)
    }
    const file = await finish()
    const trace = [...file.trace]
    file.close()
    const idsByStep = (kind: 'sent' | 'delivered'): string[] =>
      trace.flatMap((event) => {
        const step = pausesUs.findIndex((atUs) => event.timeUs <= atUs)
        return event.kind === kind && step > 0 ? `${event.id} in step ${step}` : []
      })
    const [sent, delivered] = [idsByStep('sent'), idsByStep('delivered')]
    expect(delivered).not.toEqual([])
    expect(delivered.filter((id) => sent.includes(id))).toEqual([])
  },
)

test('traffic, a request, a setting and a new node are recorded, and replay, re-run and branch repeat them', async () => {
  // No stall is as long as these timeouts, so n1 stays the leader and no request is given up.
  const cluster = sandbox('raft')
  const workload = { ...cluster.workload, policy: { ...cluster.workload.policy, giveUpMs: 60_000 } }
  const config = { electionTimeoutMs: 60_000, checkQuorum: false }
  await host.request('session.start', [{ ...cluster, config, workload }])
  await frameWith(host, ({ nodes }) => nodes[0]?.view?.leads === false)
  await act({ kind: 'traffic', ratePerSecond: 0 })
  await act({ kind: 'fire', node: 'n1', timer: 'election' })
  await frameWith(host, ({ nodes }) => (nodes[0]?.view?.progress.decided ?? 0) > 0)
  const fault = await crash('n2')
  await act({ kind: 'configure', config: { heartbeatMs: 20, read: 'log' } })
  await expect(act({ kind: 'configure', config: { initialVoters: 3 } })).rejects.toThrow(
    'initialVoters cannot be changed',
  )
  await frameWith(host, ({ state }) => state.activeFaults.some(({ id }) => id === fault))
  await host.request('session.heal', [fault])
  await act({ kind: 'addNode', node: 'n6' })
  // A request of the workload may still be pending, and must not overwrite this one.
  await act({ kind: 'ask', client: 'c2', operation: { f: 'write', key: 'own', value: 4242 }, byUser: true })
  const { state } = await frameWith(
    host,
    (frame) =>
      frame.nodes.length === 6 &&
      frame.nodes.every(({ view }) => JSON.stringify(view?.store ?? null).includes('4242')),
  )
  expect(JSON.stringify(await nodeFile(host.api, 'n6', 'log'))).toContain('4242')
  await frameWith(host, (frame) => frame.state.nowUs > state.nowUs + 300_000)
  expect((await host.api['runs.snapshot'](state.runId, state.nowUs)).nodes).toHaveLength(6)

  const file = await finish()
  const { experiment } = file.record
  const kinds = ['traffic', 'fire', 'configure', 'addNode', 'ask']
  expect(experiment).toMatchObject({
    nodes: 6,
    config: { initialVoters: 5 },
    deeds: kinds.map((kind) => ({ kind })),
  })
  expect(await replay(file, 1, 'en', {})).toMatchObject({ equal: true, firstDifference: null })
  const again = await runExperiment({ ...experiment, driver: 'simulated' })
  expect(
    again.events.flatMap((event) =>
      event.kind === 'intervened' && event.isVain !== true ? event.deed.kind : [],
    ),
  ).toEqual(kinds)

  const atUs = state.nowUs + 1_000
  const branch = await traced((options) => branchRun(file, atUs, { faults: [] }, options))
  file.close()
  const after = branch.events.filter(({ timeUs }) => timeUs >= atUs && timeUs < atUs + 250_000)
  expect(after.filter(({ kind }) => kind === 'invoked')).toEqual([])
  expect(after.filter((event) => event.kind === 'sent' && event.to === 'n6').length).toBeGreaterThanOrEqual(
    10,
  )
  writeRunFile(join(folder, 'branch.faultline'), branch)
  const branched = openRunFile(join(folder, 'branch.faultline'))
  expect(await replay(branched, 1, 'en', {})).toMatchObject({ equal: true, firstDifference: null })
  branched.close()
})
