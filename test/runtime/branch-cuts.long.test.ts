import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { isClient } from '../../src/core/model/identity.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { branchRun } from '../../src/host/debug/branch.ts'
import { replay } from '../../src/host/debug/replay.ts'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import type { RecordedRun } from '../../src/host/recording/recorded-run.ts'
import { type RunFile, openRunFile, writeRunFile } from '../../src/host/recording/run-file.ts'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { isSoak } from '../soak.ts'
import { runExperiment, traced } from '../unit/host/traced-run.ts'

/** Each fault has a node to itself, with the event that shows its effect. */
const cases = [
  { fault: { kind: 'crash' }, shown: 'crashed' },
  { fault: { kind: 'wipe' }, shown: 'wiped' },
  { fault: { kind: 'pause' }, shown: 'paused' },
  { fault: { kind: 'truncation', share: 1 }, shown: 'damaged' },
  { fault: { kind: 'read-error' }, shown: 'refused' },
  { fault: { kind: 'clock', offsetMs: 500, driftPercent: 0 }, shown: 'woke' },
  { fault: { kind: 'rolling-restart', downMs: 9_000, gapMs: 10 }, shown: 'crashed' },
].map(({ fault, shown }, i) => ({
  fault: { ...fault, target: `n${i + 1}`, atMs: 1_000 + 10 * i, untilMs: null },
  shown,
}))

const folder = temporaryFolder()
let parent: RunFile

function saved(run: RecordedRun): RunFile {
  const path = join(folder.path, `${run.id}.faultline`)
  writeRunFile(path, run)
  return openRunFile(path)
}

beforeAll(async () => {
  const links = { kind: 'delay', links: 'all', meanMs: 300, jitterMs: 0, atMs: 800 }
  const experiment = validExperiment({
    name: 'one fault per node',
    protocol: 'dynamo',
    driver: 'live',
    nodes: cases.length,
    durationSeconds: 2.5,
    workload: { clients: 14, keys: 20, ratePerSecond: 200, mix: { read: 0, write: 1, cas: 0 } },
    faults: [links, ...cases.map(({ fault }) => fault)],
  })
  parent = saved(await runExperiment(experiment, { skipsBlame: true }))
})
afterAll(() => {
  parent.close()
  folder.remove()
})

async function branchAt(file: RunFile, atUs: number): Promise<readonly TraceEvent[]> {
  const branch = await traced((options) => branchRun(file, atUs, {}, { ...options, skipsBlame: true }))
  const written = saved(branch)
  expect((await replay(written, 1, 'en', {})).firstDifference).toBeNull()
  written.close()
  return branch.events
}

test.for(cases)(
  'a branch of a live run at or just after a $fault.kind has its effect once',
  async ({ fault, shown }) => {
    const isInjection = (event: TraceEvent): boolean =>
      event.kind === 'injected' && event.faultKind === fault.kind
    const { timeUs } = [...parent.majorEvents].find(isInjection)!
    const countIn = (events: Iterable<TraceEvent>): number =>
      [...events].filter(
        (event) =>
          event.kind === shown &&
          'node' in event &&
          event.node === fault.target &&
          event.timeUs >= timeUs &&
          event.timeUs < 2_500_000,
      ).length
    for (const atUs of fault.kind === 'crash' || isSoak ? [timeUs, timeUs + 1] : [timeUs + 1]) {
      const events = await branchAt(parent, atUs)
      expect(events.filter(isInjection)).toHaveLength(1)
      expect(countIn(events)).toBe(1)
    }
  },
)

test('a branch of a live run delivers the messages of a crashed sender, after the delay of their link', async () => {
  const crashed = [...parent.majorEvents].find((event) => event.kind === 'crashed' && event.node === 'n1')!
  const ended = new Set([...parent.after(crashed.seq)].flatMap((event) => ('id' in event ? [event.id] : [])))
  const sent = parent
    .events(0, crashed.seq)
    .filter((event) => event.kind === 'sent')
    .filter(
      ({ id, from, to, timeUs }) =>
        from === 'n1' && !isClient(to) && to !== from && timeUs > 800_000 && ended.has(id),
    )
  expect(sent.length).toBeGreaterThan(0)
  const later = (await branchAt(parent, crashed.timeUs + 1)).slice(crashed.seq)
  for (const { id, timeUs } of sent)
    expect(later.find((event) => 'id' in event && event.id === id)?.timeUs).toBeGreaterThanOrEqual(
      timeUs + 300_000,
    )
})

test('a branch in the format of 0.6.0, without segments, replays and can be branched', async () => {
  const branch = await traced((options) => branchRun(parent, 950_000, {}, { ...options, skipsBlame: true }))
  const { segments: _, ...released } = branch.parent!
  const file = saved({ ...branch, parent: released })
  expect((await replay(file, 1, 'en', {})).firstDifference).toBeNull()
  await branchAt(file, 1_500_000)
  file.close()
})
