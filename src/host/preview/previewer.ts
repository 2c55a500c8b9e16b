import {
  previewEventsMax,
  type PreviewBlame,
  type PreviewOutcome,
  type PreviewTrigger,
} from '../../contract/preview.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { resultOf } from '../../core/narrative/run-summary.ts'
import type { CheckedRun } from '../recording/recorded-run.ts'
import { withBlame } from '../run/run-blame.ts'
import { runExperiment, type RunProgress } from '../run/run-experiment.ts'

type PreviewedRun = Pick<CheckedRun, 'record' | 'summaryEvents'>

/** A run's size is extrapolated once it has used this share of its limit, so that an hour's run is given up at once. */
const sampleShare = 1 / 20

/** Simulates one experiment at a time, on the caller's thread and without a file. */
export class Previewer {
  #controller = new AbortController()
  /** The latest run, until it has been blamed. */
  #unblamed: (PreviewedRun & { readonly id: number }) | null = null

  cancel(): void {
    this.#controller.abort()
    this.#unblamed = null
  }

  /** Cancels the work in progress. An external system is refused, since the driver is always the simulator. */
  async run(id: number, experiment: Experiment, trigger: PreviewTrigger): Promise<PreviewOutcome> {
    this.cancel()
    const controller = (this.#controller = new AbortController())
    const { signal } = controller
    const eventsMax = previewEventsMax[trigger]
    const onProgress = ({ phase, nowUs, eventCount }: RunProgress): void => {
      if (phase !== 'running' || eventCount < sampleShare * eventsMax) return
      const share = Math.min(1, nowUs / (experiment.durationSeconds * 1_000_000))
      if (eventCount > share * eventsMax) controller.abort('expensive')
    }
    try {
      const simulated = { ...experiment, driver: 'simulated' } as const
      const { record, summaryEvents } = await runExperiment(simulated, {
        signal,
        onProgress,
        skipsBlame: true,
      })
      this.#unblamed = { id, record, summaryEvents }
      const { fingerprint, durationUs, verdicts } = record
      const run = { fingerprint, durationUs, verdicts, events: summaryEvents }
      return { kind: 'preview', id, ...run, ...answersOf(this.#unblamed) }
    } catch (error) {
      if (!signal.aborted) throw error
      return { kind: signal.reason === 'expensive' ? 'expensive' : 'cancelled' }
    }
  }

  /** Null if that preview has been cancelled or replaced. */
  async blame(id: number): Promise<PreviewBlame | null> {
    const run = this.#unblamed
    if (run?.id !== id) return null
    this.#unblamed = null
    const { signal } = this.#controller
    const record = await withBlame(run.record, { signal })
    return signal.aborted ? null : answersOf({ ...run, record })
  }
}

function answersOf({ record, summaryEvents: narratedEvents }: PreviewedRun): PreviewBlame {
  return {
    measures: record.measures,
    result: resultOf({ ...record, endUs: record.durationUs, narratedEvents }),
  }
}
