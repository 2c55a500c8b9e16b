import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { isThere, remove } from '../platform/node/files.ts'
import { machineText } from '../platform/node/machine.ts'
import { isRunning } from '../platform/node/process-state.ts'
import { appVersion, buildId } from '../platform/node/shipped.ts'
import { newRunId } from '../host/run/run-id.ts'
import type { RecordedRun } from '../host/recording/recorded-run.ts'
import { recoverRun } from '../host/recording/recovered-run.ts'
import { RunFileWriter } from '../host/recording/run-file.ts'
import type { Experiment } from './experiment-source.ts'

const flushMs = 1_000

/**
 * The trace of a live run so far, written beside the output file: unlike a simulated run, a live one cannot be repeated
 * after an interruption. It never replaces the output file, which may hold a complete earlier run.
 */
export class PartialRun {
  readonly #path: string
  readonly #writer: RunFileWriter
  #flushedMs = -Infinity
  #hasFailed = false
  #isKept = false

  constructor(out: string, experiment: Experiment) {
    const recordedAt = new Date().toISOString()
    const id = newRunId(recordedAt)
    const origin = { appVersion: appVersion(), protocolVersion: buildId(), machine: machineText() }
    this.#path = `${out.replace(/\.faultline$/, '')}.${id}.${process.pid}.partial`
    this.#writer = RunFileWriter.begin(this.#path, { id, experiment, recordedAt, ...origin })
  }

  append(events: RecordedRun['events']): void {
    this.#write(() => this.#writer.append(events))
    if (performance.now() - this.#flushedMs < flushMs) return
    this.#write(() => this.#writer.flush())
    this.#flushedMs = performance.now()
  }

  /** Turns the trace so far into a run file and returns its path; null if there are no events yet. */
  keep(): string | null {
    this.#isKept = true
    this.#write(() => this.#writer.flush())
    this.#writer.close()
    return recoverPartialRun(this.#path)
  }

  /** Does nothing after `keep`: if that failed, `recover` can try again. */
  discard(): void {
    if (this.#isKept) return
    this.#writer.close()
    remove(this.#path)
  }

  /** A full disk ends this copy, not the run. Writing the output file reports it. */
  #write(work: () => void): void {
    try {
      if (!this.#hasFailed) work()
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      this.#hasFailed = true
    }
  }
}

/** Checks a `.partial` file and renames it to a run file, whose path is returned. One without events is removed. */
export function recoverPartialRun(path: string): string | null {
  const [, stem, owner] = /^(.*?)(?:\.(\d+))?\.partial$/s.exec(path) ?? []
  if (stem === undefined)
    throw new Refusal(phrase`${path}: expected the .partial file of an interrupted live run.`)
  if (owner !== undefined && Number(owner) !== process.pid && isRunning(Number(owner)))
    throw new Refusal(
      phrase`${path}: process ${owner} may still be writing this file. If that is another program, remove the number from the file's name.`,
    )
  const out = `${stem}.faultline`
  if (isThere(out)) throw new Refusal(phrase`${out}: this file exists; move it away and try again.`)
  return recoverRun(path, out, () => undefined) ? out : null
}
