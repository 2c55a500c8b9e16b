import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { RunChecker } from '../../../../src/core/experiment/run-checker.ts'
import { sandboxOf, textbookCluster } from '../../../../src/core/experiment/sandbox.ts'
import { Replayer } from '../../../../src/core/replay/replayer.ts'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { KeptMeasures } from '../../../../src/host/replay/kept-measures.ts'
import { runExperiment, saveAs } from '../../../../src/host/run/run-experiment.ts'
import type { RunLibrary } from '../../../../src/host/run-store/run-library.ts'
import { yieldToEventLoop } from '../../../../src/platform/node/threads.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { openLibrary } from './open-library.ts'

/** A simulated sandbox of about 350 events a second, whose leader crashes 3 s before the end. */
async function savedSandbox(durationSeconds: number): Promise<{ id: string; open: () => RunLibrary }> {
  const runs = join(scratchFolder(), 'runs')
  mkdirSync(runs)
  const faults = [{ kind: 'crash', target: 'leader', atMs: 1000 * (durationSeconds - 3), untilMs: null }]
  const sandbox = sandboxOf({ ...textbookCluster('raft'), name: 'Sandbox' })
  const experiment = validExperiment({ ...sandbox, driver: 'simulated', durationSeconds, faults })
  const output = saveAs((id) => join(runs, `${id}.faultline`))
  const { record } = await runExperiment(experiment, { output, skipsBlame: true })
  return { id: record.id, open: () => openLibrary({ runs, bin: runs }) }
}

test.for([false, true])(
  'a prepared continuation inherits the measures that it would compute (replayed before: %s)',
  async (isReplayed) => {
    const { id, open } = await savedSandbox(70)
    const library = open()
    if (isReplayed) await library.refusal(id, null)
    await library.prepare(id, 'continuation')
    const { run } = await library.continued(id, null)
    const checker = new RunChecker(run.experiment)
    for (const event of library.events(id, 0, run.copiedCount)) checker.observe(event)
    const { length: seq, lastEventUs: timeUs, measures } = checker
    expect(new KeptMeasures(run.keptMeasures).before(Infinity)).toEqual({ seq, timeUs, measures })
    expect((await library.continued(id, { atUs: 69_000_000 })).run.keptMeasures).toEqual([])
  },
)

test('the pictures and the preparation of a continuation replay a sandbox once, and the pictures are the same', async () => {
  const { id, open } = await savedSandbox(90)
  const expected = await open().pictures(id)
  const library = open()
  const observe = vi.spyOn(Replayer.prototype, 'observe')
  const [, pictures] = await Promise.all([library.prepare(id, 'continuation'), library.pictures(id)])
  const midway = observe.mock.calls.map(([{ seq }]) => seq).filter((seq) => seq === 20_000)
  observe.mockRestore()
  expect(midway).toEqual([20_000])
  expect(pictures).toEqual(expected)
})

test('a prepared cluster gives the same states and transcript, and replays only the final reads for them', async () => {
  const { id, open } = await savedSandbox(8)
  async function atEnd(library: RunLibrary): Promise<unknown[]> {
    const timeUs = library.open(id).summary.durationUs
    const refusal = await library.refusal(id, null)
    return [refusal, await library.transcript(id, { timeUs }), await library.snapshot(id, timeUs)]
  }
  const expected = await atEnd(open())
  const library = open()
  await library.prepare(id, 'cluster')
  const observe = vi.spyOn(Replayer.prototype, 'observe')
  expect(await atEnd(library)).toEqual(expected)
  expect(observe.mock.calls.filter(([{ timeUs }]) => timeUs < 7_900_000)).toEqual([])
  observe.mockRestore()
})

test('a request for an earlier time ends the preparation of the cluster, and one for the end does not', async () => {
  const { id, open } = await savedSandbox(30)
  const observe = vi.spyOn(Replayer.prototype, 'observe')
  async function replayedBy(timeUs: number): Promise<TraceEvent[]> {
    const library = open()
    observe.mockClear()
    const prepared = library.prepare(id, 'cluster')
    while (observe.mock.calls.length === 0) await yieldToEventLoop()
    expect((await library.snapshot(id, timeUs)).atUs).toBe(timeUs)
    await prepared
    return observe.mock.calls.map(([event]) => event)
  }
  expect((await replayedBy(1_000_000)).filter(({ timeUs }) => timeUs > 29_000_000)).toEqual([])
  // The crash is replayed once for the states, and once for the transcript.
  expect((await replayedBy(30_000_000)).filter(({ kind }) => kind === 'crashed')).toHaveLength(2)
  observe.mockRestore()
})

test('the pictures and the history that an open run keeps change no report, whatever the deadline', async () => {
  const { id, open } = await savedSandbox(8)
  const library = open()
  await library.pictures(id)
  for (const deadlineMs of [undefined, 2_000]) {
    const source = { kind: 'runs', runs: [id], ...(deadlineMs && { deadlineMs }) } as const
    const checksumIn = (one: RunLibrary): string => one.reportOnRuns([id], source).parts[0]!.checksum
    expect(checksumIn(library)).toBe(checksumIn(open()))
  }
})
