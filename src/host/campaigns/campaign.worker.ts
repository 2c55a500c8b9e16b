/** The worker thread for a campaign's seeds, random fault schedules and bug searches. */
import { shrinkHeapWhenIdle, thisThread } from '#platform/threads.ts'
import { runTrial } from '../../core/campaign/detectors.ts'
import { checkStormSeed } from '../../core/campaign/storm-seed.ts'
import { remedyTrial } from '../../core/comparison/remedy-trial.ts'
import { baselineOf } from '../../core/experiment/deadline.ts'
import { serveCalls } from '../../platform/worker-call.ts'
import { runTheoryBatch } from '../experiments/theory-trial.ts'
import { sampleRun } from './sample-run.ts'
import { seedResult } from './seed-result.ts'
import { loadCode } from '../../drivers/code/load-code.ts'

const calls = {
  baseline: baselineOf,
  async seed(...args: Parameters<typeof seedResult>) {
    await loadCode(args[0])
    return seedResult(...args)
  },
  async trial(...args: Parameters<typeof remedyTrial>) {
    await loadCode(args[0])
    return remedyTrial(...args)
  },
  sample: sampleRun,
  storm: checkStormSeed,
  detector: runTrial,
  theory: runTheoryBatch,
}
export type CampaignCalls = typeof calls
serveCalls(thisThread().port, calls)
// The collection costs some optimized code, and the next table a fifth more time, so it outwaits a user between two edits.
shrinkHeapWhenIdle(15_000)
