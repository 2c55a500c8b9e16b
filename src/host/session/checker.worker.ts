/** The worker thread that records and checks a run. */
import { memoryDatabase } from '#platform/database.ts'
import { shrinkHeapWhenIdle, thisThread, threadData } from '#platform/threads.ts'
import { baselineOf } from '../../core/experiment/deadline.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { createInProgressQueries, type InProgressQueries } from './in-progress-queries.ts'
import { RunRecorder, type RunRecorderSetup } from './run-recorder.ts'
import { serveCalls, type CallsOf } from '../../platform/worker-call.ts'
import { loadCode } from '../../drivers/code/load-code.ts'

const { port, data } = thisThread()
const setup = (await threadData(data, (experiment: Experiment) => {
  // Loads SQLite, and simulates the run without faults from which the deadline follows.
  memoryDatabase().close()
  if (experiment.code === undefined) baselineOf(experiment)
})) as RunRecorderSetup
await loadCode(setup.head.experiment)
const recorder = new RunRecorder(setup, (notice) => port.postMessage(notice))

export type CheckerCalls = InProgressQueries & CallsOf<Omit<RunRecorder, keyof InProgressQueries>>
serveCalls(port, createInProgressQueries(recorder), recorder)
shrinkHeapWhenIdle()
