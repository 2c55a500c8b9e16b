/** The streaming pipeline from a driver's events to the checkers, the metrics and the run file. */
import type { CheckOptions } from '../../core/check/run/check-trace.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { stopOf } from '../../core/experiment/stopped-run.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { createFingerprint } from '../../core/trace/fingerprint.ts'
import type { DriverEnd } from '../../drivers/driver.ts'
import type { RunHead, RunRecord } from './recorded-run.ts'
import { RunChecker } from '../../core/experiment/run-checker.ts'
import type { MoveRow } from '../../core/trace/move-row.ts'

/** The part of a run file that is written while the run goes on. */
export interface GrowingFile {
  append(events: readonly TraceEvent[], moveRows?: readonly MoveRow[]): void
  amend(experiment: Experiment): void
}

/**
 * Turns a driver's events into the record of a run: they go to the run file, if there is one, to the fingerprint, and to the
 * checkers and metrics. It keeps the history and no other events.
 */
export class RunPipeline {
  readonly checker: RunChecker
  readonly #head: RunHead
  readonly #file: GrowingFile | null
  readonly #fingerprint = createFingerprint()
  readonly #moveRows = new Map<number, MoveRow>()

  constructor(head: RunHead, file: GrowingFile | null) {
    this.#head = head
    this.#file = file
    this.checker = new RunChecker(head.experiment)
    this.takeMoveRows(head.moveRows)
  }

  /** In the order of their ids. */
  get moveRows(): MoveRow[] {
    return [...this.#moveRows.values()].sort((a, b) => a.id - b.id)
  }

  /** For a caller that writes the file itself. */
  takeMoveRows(changed: readonly MoveRow[] = []): void {
    for (const row of changed) this.#moveRows.set(row.id, row)
  }

  take(events: readonly TraceEvent[], moveRows?: readonly MoveRow[]): void {
    this.#file?.append(events, moveRows)
    this.takeMoveRows(moveRows)
    for (const event of events) this.#fingerprint.observe(event)
    for (const event of events) this.checker.observe(event)
  }

  /** Runs the checks on the history. The checker must have seen every event. */
  end({ experiment, durationUs }: DriverEnd, options: CheckOptions = {}): RunRecord {
    return {
      ...this.#head,
      moveRows: this.moveRows,
      experiment,
      ...stopOf(this.#head.experiment, experiment),
      notes: experiment.notes,
      durationUs,
      fingerprint: this.#fingerprint.digest(),
      ...this.checker.assessment(options),
    }
  }
}
