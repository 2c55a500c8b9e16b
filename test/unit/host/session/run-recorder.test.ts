import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { MessageChannel, type MessagePort } from 'node:worker_threads'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { portTraceSink, backpressureTraceSink } from '../../../../src/drivers/trace-sink.ts'
import { checkRun, RunChecker } from '../../../../src/core/experiment/run-checker.ts'
import type { RecordedRun } from '../../../../src/host/recording/recorded-run.ts'
import { openRunFile, RunFileWriter } from '../../../../src/host/recording/run-file.ts'
import { RunRecorder, type CheckerNotice } from '../../../../src/host/session/run-recorder.ts'
import { withBlame } from '../../../../src/host/run/run-blame.ts'
import { sampleRun } from '../sample-run.ts'
import { closeAfterTest, scratchFolder } from '../scratch-folder.ts'

let run: RecordedRun
let folders: { journals: string; runs: string }
let notices: CheckerNotice[]
let recorder: RunRecorder
let driver: MessagePort
let recorderPort: MessagePort

beforeEach(async () => {
  run = await sampleRun()
  const folder = scratchFolder()
  folders = { journals: join(folder, 'journals'), runs: join(folder, 'runs') }
  for (const subfolder of Object.values(folders)) mkdirSync(subfolder)
  const { port1, port2 } = new MessageChannel()
  driver = port1
  recorderPort = port2
  notices = []
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  const begin = vi.spyOn(RunFileWriter, 'begin')
  recorder = new RunRecorder({ head: run, ...folders, tracePort: port2 }, (notice) => notices.push(notice))
  // In the app, an unfinished file is closed when the recorder's thread ends.
  closeAfterTest(begin.mock.results[0]!.value as RunFileWriter)
})

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  driver.close()
})

const post = (events: readonly TraceEvent[]): void => portTraceSink(driver).take(events)
const kinds = (): string[] => notices.map(({ kind }) => kind).filter((kind) => kind !== 'progress')

/** Sends events and waits until the recorder has received them. */
async function sendEvents(from: number, to: number): Promise<void> {
  const arrived = new Promise((resolve) => recorderPort.once('message', resolve))
  post(run.events.slice(from, to))
  await arrived
}

/** Returns the number of events that would survive an app crash now. */
function durableEventCount(): number {
  const file = RunFileWriter.reopen(join(folders.journals, `${run.id}.faultline`))!
  const { length } = file.trace()
  file.close()
  return length
}

test('events that arrive during an interim check are written before the check ends', async () => {
  const half = run.events.length >> 1
  await sendEvents(0, half)
  vi.advanceTimersByTime(800)
  expect(kinds()).toEqual(['measured'])
  // The check starts now and blocks this thread, so only the checker can receive the events just sent.
  post(run.events.slice(half))
  vi.advanceTimersByTime(100)
  expect(kinds()).toContain('checked')
  expect(durableEventCount()).toBe(run.events.length)
})

test('the measures follow the clock of a quiet cluster, but do not pass events that still wait', async () => {
  vi.spyOn(performance, 'now').mockReturnValue(performance.now())
  const windowCount = () =>
    notices.findLast((notice) => notice.kind === 'measured')!.measures.series.throughput.length
  await sendEvents(0, 1)
  recorder.tracedUntil(550_000)
  vi.advanceTimersByTime(250)
  post(run.events.slice(1, 2))
  vi.advanceTimersByTime(250)
  expect(windowCount()).toBeLessThanOrEqual(1)
  vi.advanceTimersByTime(500)
  expect(windowCount()).toBeGreaterThanOrEqual(5)
})

test('time that passes between events does not change the final measures', () => {
  const [plain, clocked] = [new RunChecker(run.experiment), new RunChecker(run.experiment)]
  for (const event of run.events) {
    clocked.advance(event.timeUs - 1)
    if (event.seq % 50 === 0) expect(clocked.measures.operations).toEqual(plain.measures.operations)
    for (const checker of [plain, clocked]) checker.observe(event)
  }
  expect(clocked.measures).toEqual(plain.measures)
})

test('every update says up to which time the run is measured, also if no event has arrived', async () => {
  vi.spyOn(performance, 'now').mockReturnValue(performance.now())
  const progress = () => notices.findLast(({ kind }) => kind === 'progress')
  await sendEvents(0, 100)
  vi.advanceTimersByTime(250)
  await sendEvents(100, 200)
  vi.advanceTimersByTime(250)
  expect(progress()).toMatchObject({ pendingUs: run.events[100]!.timeUs, isChecked: false })
  vi.advanceTimersByTime(2_000)
  expect(progress()).toMatchObject({ pendingUs: null, isChecked: true })
})

test('an update that a busy computer has stretched to 5 s delays the next by only 1 s, which is up to date', async () => {
  await sendEvents(0, 100)
  vi.advanceTimersByTime(250)
  const nowMs = performance.now()
  vi.spyOn(performance, 'now')
    .mockReturnValueOnce(nowMs)
    .mockReturnValue(nowMs + 5_000)
  vi.advanceTimersByTime(250)
  await sendEvents(100, 200)
  vi.advanceTimersByTime(1_000)
  expect(notices.findLast(({ kind }) => kind === 'progress')).toMatchObject({ pendingUs: null })
})

test('the backlog signal clears once the recorder has written the events', async () => {
  const changes: boolean[] = []
  await new Promise<void>((resolve) => {
    const onBacklog = (isFull: boolean): void => {
      if (changes.push(isFull) === 2) resolve()
    }
    backpressureTraceSink(driver, onBacklog, 100).take(run.events)
    expect(changes).toEqual([true])
  })
  expect(changes).toEqual([true, false])
  expect(recorder.written().trace.length).toBe(run.events.length)
})

describe('a run that produces events faster than they are written', () => {
  test('is still flushed every second, although no timer fires', async () => {
    await sendEvents(0, 500)
    vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 1_000)
    await sendEvents(500, 900)
    expect(durableEventCount()).toBe(900)
  })

  test('still gets interim checks', async () => {
    await sendEvents(0, 500)
    vi.advanceTimersByTime(800)
    for (let from = 500; from < 1_000; from += 10) post(run.events.slice(from, from + 10))
    let nowMs = 10_000
    vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 100))
    vi.advanceTimersByTime(100)
    expect(kinds()).toContain('checked')
    expect(durableEventCount()).toBeGreaterThan(500)
    expect(durableEventCount()).toBeLessThan(1_000)
  })
})

test('a finished run is saved to the library with the same result as a batch check', async () => {
  for (let from = 0; from < run.events.length; from += 500) {
    await sendEvents(from, from + 500)
    vi.advanceTimersByTime(500)
  }
  portTraceSink(driver).end()
  const summary = await recorder.save(run)
  expect(summary.eventCount).toBe(run.events.length)
  expect(readdirSync(folders.journals)).toEqual([])
  const { record, trace, close } = openRunFile(join(folders.runs, `${run.id}.faultline`))
  expect({ ...record, events: [...trace] }).toEqual(JSON.parse(JSON.stringify(run)))
  close()
})

test('a run that is finished manually is measured up to that time, however late the recorder is notified', async () => {
  const experiment = { ...run.experiment, durationSeconds: 1.2 }
  await sendEvents(0, run.events.length)
  vi.advanceTimersByTime(1_000)
  recorder.amend(experiment)
  portTraceSink(driver).end()
  await recorder.save({ ...run, experiment })
  const { record, close } = openRunFile(join(folders.runs, `${run.id}.faultline`))
  const { measures } = await withBlame({ ...checkRun(experiment, run.events), experiment })
  expect(record.measures).toEqual(measures)
  expect(measures.disruptions[0]!.blame).toMatchObject({ method: 'rerun', sets: [['f1']] })
  expect(record.measures).not.toEqual(run.measures)
  close()
})

test("events beyond the checker's capacity are buffered in the file and still checked", async () => {
  const manyEvents = Array.from({ length: 110_000 }, (_, i): TraceEvent => {
    return {
      kind: 'fired',
      node: 'n1',
      timer: 'election',
      seq: run.events.length + i + 1,
      timeUs: run.durationUs + i,
    }
  })
  await sendEvents(0, run.events.length)
  const arrived = new Promise((resolve) => recorderPort.once('message', resolve))
  post(manyEvents)
  await arrived
  vi.advanceTimersByTime(250)
  vi.advanceTimersByTime(1_000)
  portTraceSink(driver).end()
  const summary = await recorder.save(run)
  expect(summary.eventCount).toBe(run.events.length + manyEvents.length)
  const { record, close } = openRunFile(join(folders.runs, `${run.id}.faultline`), 'trusting')
  const { experiment } = run
  const checked = checkRun(experiment, [...run.events, ...manyEvents])
  expect(record).toMatchObject(await withBlame({ ...checked, experiment }))
  close()
})
