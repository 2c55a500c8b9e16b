/** Decides those checks of a step for which the beginning of a run is enough. Only the finished run earns points. */
import type { TraceEvent } from '../../trace/event.ts'
import { laneOf } from '../../trace/lane.ts'
import { evaluateChecks } from './evaluate.ts'
import { asksFor } from './evidence.ts'
import type { ExperimentStep, LabCheck, LabCheckItem } from '../lab.ts'
import { unmeasured } from './number-check.ts'
import { noteKindsFor } from '../run/quantity.ts'
import { tiedRestartCheck } from './restart-check.ts'
import { collectRunData, type LabRun, type LabRunData } from '../run/run-data.ts'
import { askedFaults, type StudentTask } from '../advice/student-task.ts'
import { isEventGoal } from '../events/event-goal.ts'
import { HappeningFold } from '../events/happenings.ts'

/** These ask that something happens. The checklist of `restarted` follows the nodes' files instead. */
const eventChecks: readonly LabCheck['kind'][] = [
  'fault',
  'fail-over',
  'served-after-fault',
  'majority-served',
  'blocked',
  'down',
  'healed',
  'event',
]

/** A crashed node's disk is reconstructed from these. */
const diskEvents: readonly TraceEvent['kind'][] = ['wrote', 'synced', 'damaged', 'wiped']

/** Keeps the few events that the checks read, so that a growing trace is read only once. */
export class ChecksSoFar {
  readonly #checks: readonly LabCheck[]
  readonly #experiment: StudentTask['experiment']
  readonly #noteKinds: ReadonlySet<string>
  /** It takes part in choosing the try that the other checks are about. */
  readonly #restart: LabCheck | undefined
  readonly #events: TraceEvent[] = []
  #fold: HappeningFold | null = null
  #last: TraceEvent | null = null

  /** `advice` may name a note that no check does. */
  constructor({ checks, experiment, advice }: StudentTask & Pick<ExperimentStep, 'advice'>) {
    this.#experiment = experiment
    this.#checks = checks
    this.#noteKinds = noteKindsFor([...checks, advice?.spoiledBy ?? {}])
    this.#restart = tiedRestartCheck(checks)
  }

  /** One item for each check, or null while it is open and has nothing to say. `after` returns the events that follow a `seq`. */
  items(run: Omit<LabRun, 'events'>, after: (seq: number) => Iterable<TraceEvent>): (LabCheckItem | null)[] {
    const events = this.#eventsSoFar(run, after)
    const happenings = this.#fold?.happenings ?? []
    const early = this.#checks.filter((check) => check === this.#restart || earlyOutcome(check, run) !== null)
    const asked = askedFaults({ checks: this.#checks, experiment: this.#experiment })
    const { items } = evaluateChecks(early, { ...run, events, happenings }, null, this.#experiment, asked)
    return this.#checks.map((check) => {
      const item = items[early.indexOf(check)]
      const isMeasured = item?.sentence.values['value'] !== unmeasured
      if (item === undefined || !isMeasured) return null
      if (check === this.#restart) return item.passed ? item : null
      if (item.passed === earlyOutcome(check, run)) return item
      return this.#hasProgress(check) ? { passed: false, isOpen: true, sentence: item.sentence } : null
    })
  }

  /** The run so far, with the events that the checks and the advice read. */
  runData(run: Omit<LabRun, 'events'>, after: (seq: number) => Iterable<TraceEvent>): LabRunData {
    return collectRunData({ ...run, events: this.#eventsSoFar(run, after) }, this.#noteKinds)
  }

  #eventsSoFar(
    { experiment }: Pick<LabRun, 'experiment'>,
    after: (seq: number) => Iterable<TraceEvent>,
  ): readonly TraceEvent[] {
    if (this.#checks.some(isEventGoal)) this.#fold ??= new HappeningFold(experiment)
    for (const event of after(this.#last?.seq ?? 0)) {
      this.#last = event
      this.#fold?.observe(event)
      if (this.#isRead(event)) this.#events.push(event)
    }
    // The last event tells how long the active faults have lasted.
    return this.#last === null || this.#isRead(this.#last) ? this.#events : [...this.#events, this.#last]
  }

  /** Whether an open check's sentence helps already: it names the wrong node that a fault hit, or counts stale reads. */
  #hasProgress(check: LabCheck): boolean {
    if (check.kind !== 'fault') return asksFor('staleReads', check) && canBeMetEarly(check)
    return this.#events.some((event) => event.kind === 'injected' && event.faultKind === check.fault)
  }

  #isRead(event: TraceEvent): boolean {
    if (diskEvents.includes(event.kind) && this.#checks.some(({ kind }) => kind === 'restarted')) return true
    if (event.kind === 'sent') return event.message.type === 'Response'
    return laneOf(event, () => event.kind === 'noted' && this.#noteKinds.has(event.note.kind)) !== 'details'
  }
}

/** Whether a run in progress can meet the check, so that the student can wait for that. */
export function canBeMetEarly(check: LabCheck): boolean {
  return earlyOutcome(check, { verdicts: [] }) === true
}

/** The outcome that waiting cannot undo once the check has it: true for a pass. Null if only the end decides. */
function earlyOutcome(check: LabCheck, { verdicts }: Pick<LabRun, 'verdicts'>): boolean | null {
  if (check.kind === 'verdict') {
    const isViolated = verdicts.some(
      ({ check: name, answer }) => answer === 'illegal' && ['any', name].includes(check.check),
    )
    return isViolated ? check.answer === 'illegal' : null
  }
  // A count only grows.
  if (
    (check.kind === 'noted' && (check.take ?? 'count') === 'count') ||
    (check.kind === 'measure' && ['staleReads', 'operations'].includes(check.measure))
  )
    return check.max === undefined ? true : check.min === undefined ? false : null
  if (check.kind === 'event' && check.countMax !== undefined) return null
  return eventChecks.includes(check.kind) ? true : null
}
