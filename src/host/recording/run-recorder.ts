import { inside } from '#platform/files.ts'
import { nextMessage } from '#platform/threads.ts'
import type { RunSummary } from '../../contract/run.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { Measures } from '../../core/measure/measures.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { createFingerprint } from '../../core/trace/fingerprint.ts'
import type { DriverEnd, TracePortMessage } from '../../drivers/driver.ts'
import type { Port } from '../../platform/worker-call.ts'
import type { WrittenRun } from '../debug/replayed-run.ts'
import { RunChecker, type RunAssessment } from './run-checker.ts'
import { summaryOf, type RunHead } from './recorded-run.ts'
import { runEnding } from './unfinished-runs.ts'
import { RunFileWriter } from './run-file.ts'

export interface RunRecorderSetup {
  readonly head: RunHead
  /** Where runs under way lie, and where whole ones do. */
  readonly journals: string
  readonly runs: string
  readonly tracePort: Port
}

/** What the recorder tells by itself. */
export type CheckerNotice =
  | { readonly kind: 'measured'; readonly measures: Measures }
  | { readonly kind: 'judged'; readonly judgement: RunAssessment; readonly judgedUs: number }
  | { readonly kind: 'failed'; readonly problem: string }

const flushMs = 1_000
/** Charts follow the run more closely than a judge can. An event is looked at the second time. */
const lookMs = 250
/** Looking and judging so far may cost a quarter of the thread each, so that a long run does not fall behind. */
const restsPerWork = 3
/** More events than this do not wait in memory until the judge has time for them: they are read from the file again. */
const unseenMax = 100_000

/**
 * Writes the trace of a run into its file while it grows, judges it about once a second, and at the end judges for good
 * and gives the file its end. It holds no more of the trace than judges remember. Lives on a thread of its own.
 */
export class RunRecorder {
  /** Where the file lies until it has its end. */
  readonly path: string
  readonly #setup: RunRecorderSetup
  readonly #tell: (told: CheckerNotice) => void
  readonly #file: RunFileWriter
  readonly #judge: RunChecker
  /** Here and not where the run goes on: it would take two fifths of a simulation's speed. */
  readonly #fingerprint = createFingerprint()
  /** Events that the judge has not seen yet; null: there were too many. */
  #unseen: TraceEvent[] | null = []
  #written = 0
  /** Events that were there at the last look. Newer ones are not shown yet: that the working time is over may come late. */
  #settled = 0
  readonly #ended: Promise<void>
  #end: () => void = () => undefined
  #isEnded = false
  #isKept = false
  #hasFailed = false
  #keptUpMs = 0
  #flushedMs = performance.now()
  readonly #flushing: ReturnType<typeof setTimeout>
  #looking: ReturnType<typeof setTimeout>
  #judging: ReturnType<typeof setTimeout>
  #judgedUs = 0

  constructor(setup: RunRecorderSetup, tell: (told: CheckerNotice) => void) {
    const { head, journals, tracePort } = setup
    this.#setup = setup
    this.#tell = tell
    this.path = inside(journals, head.id + runEnding)
    this.#file = RunFileWriter.begin(this.path, head)
    this.#judge = new RunChecker(head.experiment)
    this.#flushing = setInterval(() => this.#flush(), flushMs)
    this.#looking = setTimeout(() => this.#look(), lookMs)
    this.#judging = setTimeout(() => this.#checkSoFar(), flushMs - lookMs / 2)
    this.#ended = new Promise((resolve) => (this.#end = resolve))
    tracePort.on('message', (message) => this.#take(message as TracePortMessage))
  }

  get isKept(): boolean {
    return this.#isKept
  }

  /** The run up to the last event that has come. What was done by hand stands in its trace. */
  written(): WrittenRun {
    this.#takeWaiting()
    const { head } = this.#setup
    const store = this.#file.store()
    return {
      record: head,
      trace: store.trace,
      after: (seq) => store.after(seq),
      events: (after, limit) => store.events(after, limit),
      window: (question) => store.window(question),
    }
  }

  amend(experiment: Experiment): void {
    this.#write(() => this.#file.amend(experiment))
    this.#judge.amend(experiment, () => this.#file.trace())
  }

  /** Waits for the last event, judges for good and ends the file. */
  async keep({ experiment, durationUs }: DriverEnd): Promise<RunSummary> {
    await this.#ended
    clearTimeout(this.#judging)
    clearTimeout(this.#looking)
    clearInterval(this.#flushing)
    this.#file.flush()
    this.#judge.amend(experiment, () => this.#file.trace())
    while (this.#judge.length < this.#written) this.#see(this.#written)
    const assessment = this.#judge.judgement()
    this.#tell({ kind: 'judged', judgement: assessment, judgedUs: durationUs })
    const { head, runs } = this.#setup
    const fingerprint = this.#fingerprint.digest()
    const run = { ...head, experiment, fingerprint, durationUs, ...assessment, notes: experiment.notes }
    this.#isKept = true
    const store = this.#file.store()
    const summary = summaryOf(run, store.trace.length, store.after(0, ['story']))
    this.#file.end(run, inside(runs, head.id + runEnding))
    return summary
  }

  #take(message: TracePortMessage): void {
    if (message.kind === 'end') {
      this.#isEnded = true
      return this.#end()
    }
    const events = JSON.parse(message.events) as TraceEvent[]
    if (!this.#write(() => this.#file.append(events))) return
    this.#written += events.length
    for (const event of events) this.#fingerprint.see(event)
    // No timer gets its turn while events come faster than they are written.
    if (performance.now() - this.#flushedMs >= flushMs) this.#flush()
    if (this.#unseen === null) return
    for (const event of events) this.#unseen.push(event)
    if (this.#unseen.length > unseenMax) this.#unseen = null
  }

  #flush(): void {
    this.#write(() => this.#file.flush())
    this.#flushedMs = performance.now()
  }

  /** A disk that is full ends the recording in one sentence; what is written stays as it is. */
  #write(work: () => void): boolean {
    if (this.#hasFailed) return false
    try {
      work()
    } catch (error) {
      this.#hasFailed = true
      clearInterval(this.#flushing)
      this.#tell({ kind: 'failed', problem: (error as Error).message })
    }
    return !this.#hasFailed
  }

  /** Judging a long run keeps the thread for many seconds, in which a crash must not lose more than one of them. */
  #keepUp(): void {
    if (performance.now() - this.#keptUpMs < flushMs / 2) return
    this.#takeWaiting()
    this.#flush()
    this.#keptUpMs = performance.now()
  }

  #takeWaiting(): void {
    const { tracePort } = this.#setup
    // Not until nothing waits: that may be when the run is over.
    const untilMs = performance.now() + flushMs / 2
    while (performance.now() < untilMs) {
      const next = nextMessage(tracePort)
      if (next === undefined) break
      this.#take(next as TracePortMessage)
    }
  }

  /** Shows the judge the events up to that one, or as many as are read at once. */
  #see(until: number): void {
    const { length } = this.#judge
    if (this.#unseen === null && this.#written - length <= unseenMax / 2)
      this.#unseen = [...this.#file.events(length, unseenMax)]
    const count = until - length
    const next = this.#unseen?.splice(0, count) ?? this.#file.events(length, Math.min(count, unseenMax / 2))
    for (const event of next) this.#judge.see(event)
  }

  #look(): void {
    const startedMs = performance.now()
    const { length } = this.#judge
    this.#see(this.#settled)
    this.#settled = this.#written
    if (this.#judge.length > length) this.#tell({ kind: 'measured', measures: this.#judge.measures })
    const restMs = restsPerWork * (performance.now() - startedMs)
    this.#looking = setTimeout(() => this.#look(), Math.max(lookMs, restMs))
  }

  #checkSoFar(): void {
    const startedMs = performance.now()
    const judgedUs = this.#judge.seenUs
    if (judgedUs > this.#judgedUs) {
      const assessment = this.#judge.judgement({
        cancelled: () => {
          this.#keepUp()
          // What would be said "so far" is said for good in a moment.
          return this.#isEnded
        },
      })
      this.#judgedUs = judgedUs
      if (!this.#isEnded) this.#tell({ kind: 'judged', judgement: assessment, judgedUs })
    }
    const restMs = restsPerWork * (performance.now() - startedMs)
    this.#judging = setTimeout(() => this.#checkSoFar(), Math.max(flushMs, restMs))
  }
}
