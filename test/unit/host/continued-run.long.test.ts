import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { nodeOf } from '../../../src/core/debug/replay/difference.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { isInert } from '../../../src/core/trace/fault-effect.ts'
import { continuedRun } from '../../../src/host/debug/continue-run.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { openRunFile, writeRunFile } from '../../../src/host/recording/run-file.ts'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { loadProtocolCode, registerSource } from '../code/sources.ts'
import { runExperiment } from './traced-run.ts'

const links = { kind: 'delay', links: 'all', meanMs: 10, jitterMs: 0, atMs: 0 }
const span = { target: 'n2', atMs: 800, untilMs: 1_600 }

/** The events from `atUs` on of a simulated run, and of its unchanged continuation from the replayed state. */
async function futuresOf(settings: object, atUs = 1_200_000): Promise<TraceEvent[][]> {
  const folder = temporaryFolder()
  const path = join(folder.path, 'parent.faultline')
  const experiment = validExperiment({
    name: 'parent',
    protocol: 'raft',
    driver: 'simulated',
    nodes: 3,
    durationSeconds: 2,
    workload: { clients: 3, ratePerSecond: 40 },
    ...settings,
  })
  writeRunFile(path, await runExperiment(experiment, { skipsBlame: true }))
  const file = openRunFile(path, 'trusting')
  onTestFinished(() => {
    file.close()
    folder.remove()
  })
  const { from, completions } = await continuedRun(file, { atUs }, atUs, experiment, {})
  expect(completions).toEqual([])
  const continued: TraceEvent[] = []
  new Simulation({ ...runSetup(experiment), from: structuredClone(from) }, (event) =>
    continued.push(event),
  ).run()
  return [[...file.after(from.seq)], continued]
}

test.for([
  { kind: 'crash' },
  { kind: 'wipe' },
  { kind: 'pause' },
  { kind: 'full-disk' },
  { kind: 'write-error' },
  { kind: 'read-error' },
  { kind: 'torn-write' },
  { kind: 'clock', offsetMs: 100, driftPercent: 10 },
  { kind: 'rolling-restart', target: 'all', downMs: 170, gapMs: 100 },
])('after a cut inside a $kind, the nodes stop and start as in the parent', async (fault) => {
  const kinds = ['started', 'crashed', 'refused', 'paused', 'resumed', 'wiped', 'woke', 'healed']
  const [parent, continued] = (await futuresOf({ faults: [links, { ...span, ...fault }] })).map((events) =>
    events
      .filter(({ kind }) => kinds.includes(kind))
      .map((event) => [event.kind, nodeOf(event), event.timeUs]),
  )
  expect(continued).toEqual(parent)
})

test('a request that every node has refused still fails definitely', async () => {
  const faults = [{ kind: 'crash', target: 'all', atMs: 0, untilMs: null }]
  for (const events of await futuresOf({ faults, durationSeconds: 8 }))
    expect(
      events
        .filter((event) => event.kind === 'completed')
        .slice(0, 3)
        .map(({ outcome }) => outcome),
    ).toEqual(['fail', 'fail', 'fail'])
})

test('a write that may have reached a node is not reported as failed', async () => {
  const faults = [
    { kind: 'pause', target: 'all', atMs: 800, untilMs: 1_150 },
    { kind: 'crash', target: 'all', atMs: 1_100, untilMs: null },
  ]
  const workload = { clients: 1, ratePerSecond: 40, mix: { read: 0, write: 1, cas: 0 } }
  for (const events of await futuresOf({ faults, workload, durationSeconds: 8 }))
    expect(events.find((event) => event.kind === 'completed')?.outcome).toBe('info')
})

test.for([
  { kind: 'loss', probability: 0.5 },
  { kind: 'delay', meanMs: 5, jitterMs: 0 },
])('a $kind that ends just after the cut has the counts of the parent', async (fault) => {
  const faults = [{ ...fault, links: 'all', atMs: 800, untilMs: 1_200.001 }]
  const [parent, continued] = (await futuresOf({ faults })).map(
    (events) => events.find((event) => event.kind === 'healed')!.effect,
  )
  expect(isInert(parent!)).toBe(false)
  expect(continued).toEqual(parent)
})

test('a Byzantine node goes on lying', async () => {
  const faults = [{ ...span, kind: 'byzantine', behaviour: 'lie' }]
  const [, continued] = await futuresOf({ protocol: 'pbft', nodes: 4, faults })
  expect(continued!.find((event) => event.kind === 'healed')!.effect.messagesTwisted).toBeGreaterThan(0)
})

test.for([
  { where: 'a Map', handler: 'state.seen = new Map()', refusal: null },
  {
    where: 'a class instance',
    top: 'class Seen {}',
    handler: 'state.seen = new Seen()',
    refusal: /n1.*state\.seen/,
  },
  {
    where: 'a module-level variable',
    top: 'let count = 0',
    handler: "ctx.persist('count', ++count)",
    refusal: /n1.*module-level/,
  },
])(
  'a user’s node with data in $where continues only if that can be copied',
  async ({ refusal, ...parts }) => {
    const code = await loadProtocolCode(registerSource(parts))
    const futures = futuresOf({ protocol: 'custom-mine', code, nodes: 1 })
    if (refusal !== null) await expect(futures).rejects.toThrow(refusal)
    else expect((await futures)[1]!.find((event) => event.kind === 'completed')?.outcome).toBe('ok')
  },
)
