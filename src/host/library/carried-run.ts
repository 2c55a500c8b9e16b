import { inside, isThere } from '#platform/files.ts'
import { Refusal } from '../../contract/refusal.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { phrase } from '../../core/model/sentence.ts'
import { runExperiment } from '../run/run-experiment.ts'
import { runEnding } from '../recording/unfinished-runs.ts'
import { writeRunFile } from '../recording/run-file.ts'

/** More events than this would not fit into the memory of a page. */
const eventsMax = 2_000_000

/** Carries out an experiment in virtual time, keeps the run in that folder and gives its id: `known`, if it had one elsewhere. */
export async function carryOut(experiment: Experiment, runs: string, known?: string): Promise<string> {
  if (known !== undefined && isThere(inside(runs, known + runEnding))) return known
  const tooLong = new AbortController()
  const onProgress = ({ eventCount }: { readonly eventCount: number }): void => {
    if (eventCount > eventsMax) tooLong.abort()
  }
  const simulated = { ...experiment, driver: 'simulated' } as const
  const options = { onProgress, signal: tooLong.signal }
  const run = await runExperiment(simulated, options).catch((error: unknown) => {
    if (!tooLong.signal.aborted) throw error
    throw new Refusal(phrase`This run is too long to compute in advance: start it on the workbench.`)
  })
  const id = known ?? run.id
  writeRunFile(inside(runs, id + runEnding), { ...run, id })
  return id
}
