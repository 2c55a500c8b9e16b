/** Runs and checks one seed of a user's protocol, and audits that it is deterministic. */
import { sourceLines } from '../code/bundle.ts'
import { withEngine, type Engine } from '../code/engine.ts'
import type { ProtocolCode } from '../code/manifest.ts'
import { formatLocation, type CodeFailure, type CodeNote } from '../code/notes.ts'
import { checkExperiment } from '../experiment/check-experiment.ts'
import { codeExperiment } from '../experiment/code-experiment.ts'
import { truncateExperiment } from '../experiment/truncate-experiment.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { isRoleNote } from '../model/note.ts'
import { scriptEndOf } from '../model/settings/script-end.ts'
import { literal, textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { TraceEvent } from '../trace/event.ts'
import { CoverageRecorder } from './coverage.ts'
import { runSeed, type SeedOutcome, type SeedRun } from './seed-runner.ts'
import { checkShortRuns } from './short-runs/check-short-runs.ts'
import type { ShortRunPlan } from './short-runs/short-runs.ts'

export type { SeedOutcome }

/** Engine factories, so that a sandbox that ran out of memory can be replaced. */
export interface Engines {
  readonly reference: () => Promise<Engine>
  /** A faster engine for the first run of each seed. */
  readonly fast?: () => Promise<Engine>
}

/** When to run the determinism audit. `always` includes seeds that pass. */
export type Audit = 'always' | 'on failure' | 'never'

const stepsMax = 100_000
/** Nearly what one node may send in a second, and several times the messages of a busy run. */
const floodMessagesMin = 40_000
const stepsPerInstance = 50
/** A run whose history is too hard for a user's specification is repeated up to this many unknown outcomes. */
const unknownOutcomesMax = 3
const searchPass = { fingerprinted: false, measured: false }

/** With `shortRuns`, it stands for those short runs of its seed, and not for its own run. */
export type SeedWork = Experiment & { readonly shortRuns?: ShortRunPlan }

export async function checkSeed(
  { shortRuns, ...experiment }: SeedWork,
  engines: Engines,
  audit: Audit,
): Promise<SeedOutcome> {
  if (shortRuns === undefined) {
    const outcome = await checkRun(experiment, engines, audit)
    if (outcome.checkableUs === undefined) return outcome
    const shorter = await checkRun(
      truncateExperiment(outcome.experiment, outcome.checkableUs),
      engines,
      audit,
    )
    return shorter.verdict === 'unknown' ? outcome : shorter
  }
  return checkShortRuns(experiment, {
    ...shortRuns,
    engine: await (engines.fast ?? engines.reference)(),
    confirm: (candidate, isFinal, suspected) =>
      checkRun(candidate, engines, isFinal ? 'on failure' : 'never', suspected),
    shrinks: audit !== 'never',
  })
}

/** If several checks fail, the finding is that of `suspected`. */
async function checkRun(
  experiment: Experiment,
  { reference, fast }: Engines,
  audit: Audit,
  suspected?: string,
): Promise<SeedOutcome> {
  // Most seeds pass, and the fingerprint of such a seed is never shown.
  const mayPass = audit !== 'always' && suspected === undefined
  const searched = mayPass ? await outcomeOf(experiment, fast ?? reference, { pass: searchPass }) : null
  if (searched?.verdict === 'ok' || searched?.isFlood === true) return { ...searched, fingerprint: '' }
  const repeated = await outcomeOf(experiment, fast ?? reference, { suspected })
  const isUnrepeatable = searched?.verdict === 'illegal' && repeated.verdict !== 'illegal'
  const first = isUnrepeatable ? { ...searched, fingerprint: '' } : repeated
  const isException = (outcome: SeedOutcome): boolean => outcome.finding?.check === 'exception'
  if (isException(first)) {
    if (fast === undefined || audit === 'never' || first.isFlood === true) return first
    const rerun = await outcomeOf(experiment, reference)
    return isException(rerun) ? rerun : asNativeOnly(first)
  }
  const isAudited = audit === 'always' || (audit === 'on failure' && first.verdict === 'illegal')
  if (!isAudited || first.finding?.check === 'steps') return first
  let isCopyable = true
  const migrated = await outcomeOf(experiment, async () =>
    withStateMigration(await reference(), () => (isCopyable = false)),
  )
  if (migrated.fingerprint === first.fingerprint) return first
  if (!isCopyable && isException(migrated))
    return { ...first, verdict: 'illegal', finding: migrated.finding, isFromAudit: true }
  const referenceRun = await outcomeOf(experiment, reference, { suspected })
  if (fast !== undefined && isException(referenceRun)) return referenceRun
  // The engines may differ, for example in the last digit of a logarithm. That is not a bug in the protocol.
  if (fast !== undefined && referenceRun.fingerprint === migrated.fingerprint)
    return referenceRun.verdict === 'illegal' ? referenceRun : asNativeOnly(first)
  const reason = isException(migrated) ? migrated.finding!.sentence : describeHiddenState(experiment.code!)
  return {
    ...first,
    verdict: 'illegal',
    finding: { check: 'deterministic', sentence: textFor('code.nondeterministic', { why: reason }) },
    isFromAudit: true,
  }
}

/** A saved run comes from the sandbox, so there is none for a failure that occurs only natively. */
function asNativeOnly(outcome: SeedOutcome): SeedOutcome {
  if (outcome.verdict !== 'illegal') return outcome
  const sentence = textFor('code.nativeOnly', { failure: outcome.finding!.sentence })
  return { ...outcome, finding: { ...outcome.finding!, sentence }, isFromAudit: true }
}

/** Fills in `hasLeader`: whether a node reports the role `leader` within three seconds without faults. */
export function withLeaderProbed(code: ProtocolCode, engine: Engine): ProtocolCode {
  let hasLeader = false
  let eventCount = 0
  const experiment = { ...codeExperiment(withEngine(code, engine)), durationSeconds: 3 }
  checkExperiment(experiment, {
    fingerprinted: false,
    measured: false,
    onEvent(event) {
      const note = event.kind === 'noted' ? event.note : null
      hasLeader = note !== null && isRoleNote(note) && note.leads
      if (hasLeader || note?.kind === 'exception' || ++eventCount > 10_000)
        throw new Error('Enough was seen.')
    },
  })
  return { ...code, manifest: { ...code.manifest, hasLeader } }
}

/**
 * Wraps an engine so that node state is periodically moved to a fresh module instance. Calls `onUncopyable` if a node's
 * state cannot be saved.
 */
function withStateMigration(engine: Engine, onUncopyable: () => void): Engine {
  return {
    stepsPerInstance,
    call(name, ...parameters) {
      try {
        return engine.call(name, ...parameters)
      } catch (error) {
        if (name === 'save') onUncopyable()
        throw error
      }
    },
  }
}

function describeHiddenState({ file, source }: ProtocolCode): CatalogueText {
  const index = sourceLines(source).findIndex((line) =>
    /^(export )?(let|var)\s|^(export )?const .*= (new (Map|Set)\b|\[\]|\{\})/.test(line),
  )
  return index === -1
    ? textFor('code.hiddenState')
    : textFor('code.moduleVariable', {
        place: literal(formatLocation({ line: index + 1 }, { file, source })),
      })
}

async function outcomeOf(
  experiment: Experiment,
  engine: () => Promise<Engine>,
  { pass, suspected }: { readonly pass?: typeof searchPass; readonly suspected?: string | undefined } = {},
): Promise<SeedOutcome> {
  const run = async (candidate: Experiment, stopsAtException: boolean) => {
    const monitor = new SeedMonitor(stopsAtException)
    const code = withEngine(candidate.code!, await engine())
    const recorder = new CoverageRecorder(code.manifest)
    const onEvent = (event: TraceEvent): void => {
      recorder.observe(event)
      monitor.observe(event)
    }
    const seedRun = runSeed({ ...candidate, code }, { ...pass, onEvent }, suspected)
    const isLive = seedRun.verdicts.some(({ check, answer }) => check === 'liveness' && answer === 'ok')
    return {
      exceptionUs: monitor.exception?.atUs ?? null,
      isFlood: monitor.isFlood,
      outcome: {
        ...withHandlerFailure(seedRun, monitor),
        coverage: recorder.coverage(candidate.nodes, isLive),
        experiment: { ...seedRun.outcome.experiment, code: candidate.code! },
        calls: monitor.stepCount,
      },
    }
  }
  const { exceptionUs, isFlood, outcome } = await run(experiment, true)
  if (exceptionUs !== null && isFlood) return { ...outcome, fingerprint: '', isFlood }
  if (exceptionUs === null || pass !== undefined) return outcome
  // Each restart could repeat an endless loop, so the experiment that is reported ends at the exception.
  const truncated = truncateExperiment(outcome.experiment, exceptionUs)
  const endsThere =
    scriptEndOf(experiment)?.how === 'hold' || truncated.durationSeconds > experiment.durationSeconds
  const truncatedRun = await run(endsThere ? outcome.experiment : truncated, false)
  return truncatedRun.exceptionUs === null ? outcome : truncatedRun.outcome
}

/** A handler's exception or an overrun ends the simulation early, and so explains the outcome better than any check. */
function withHandlerFailure({ outcome, violations, undecided }: SeedRun, monitor: SeedMonitor): SeedOutcome {
  const { fingerprint, experiment } = outcome
  const thrown = violations.find((candidate) => candidate.kind === 'exception')
  if (thrown !== undefined) {
    const line = thrown.check === 'exception' ? (monitor.exception?.line ?? null) : null
    const finding = { check: 'exception', sentence: thrown.sentence, ...(line !== null && { line }) }
    return { verdict: 'illegal', finding, fingerprint, experiment }
  }
  const unspecified = undecided.find(({ check, kind }) => check === 'linearizable' && kind === 'unsupported')
  if (unspecified !== undefined && outcome.verdict === 'unknown') {
    const { check, sentence } = unspecified
    return {
      verdict: 'unknown',
      finding: { check, sentence },
      fingerprint,
      experiment,
      hasBrokenSpecification: true,
    }
  }
  // Operations with an unknown outcome can make the search of a correct queue, for example, exponential.
  const isTooHard =
    experiment.workload.kind === 'custom' &&
    outcome.verdict === 'unknown' &&
    undecided.some(({ kind }) => kind === 'limit')
  const { checkableUs } = monitor
  if (monitor.overrun === null)
    return isTooHard
      ? { ...outcome, lacksEvidence: true, ...(checkableUs !== null && { checkableUs }) }
      : outcome
  return {
    verdict: 'unknown',
    finding: { check: 'steps', sentence: monitor.overrun },
    fingerprint,
    experiment,
  }
}

/** Aborts a simulation that exceeds the step or message limit, and records its first exception. */
class SeedMonitor {
  /** The first exception of a handler. */
  exception: { readonly atUs: number; readonly line: number | null } | null = null
  overrun: CatalogueText | null = null
  /** The time at which the run reached `unknownOutcomesMax`. */
  checkableUs: number | null = null
  stepCount = 0
  readonly #stopsAtException: boolean
  #unknownCount = 0
  /** How often each message or timer has occurred just before the limits. */
  readonly #lastInputs = new Map<string, { readonly text: CatalogueText; count: number }>()
  #messageCount = 0

  constructor(stopsAtException: boolean) {
    this.#stopsAtException = stopsAtException
  }

  get isFlood(): boolean {
    return this.#messageCount >= floodMessagesMin
  }

  observe(event: TraceEvent): void {
    const { kind } = event
    if (kind === 'delivered' || kind === 'fired') this.stepCount++
    else if (kind === 'sent') this.#messageCount++
    else if (kind === 'completed' && event.outcome === 'info' && ++this.#unknownCount === unknownOutcomesMax)
      this.checkableUs = event.timeUs
    else if (kind === 'noted' && (event.note as CodeNote).kind === 'exception') {
      this.exception ??= { atUs: event.timeUs, line: (event.note as CodeNote & CodeFailure).line }
      if (this.#stopsAtException) throw new Error('A handler has thrown.')
    }
    const share = Math.max(this.stepCount / stepsMax, this.#messageCount / (5 * stepsMax))
    if (share > 0.9) this.#countInput(event)
    if (share <= 1) return
    const seconds = (event.timeUs / 1_000_000).toFixed(1)
    const [busiest] = [...this.#lastInputs.values()].sort((a, b) => b.count - a.count)
    const counts = { steps: this.stepCount, messages: this.#messageCount, seconds }
    this.overrun = textFor('code.overrun', { ...counts, input: busiest?.text ?? '' })
    throw new Error('The run has too many steps.')
  }

  #countInput(event: TraceEvent): void {
    if (event.kind !== 'sent' && event.kind !== 'fired') return
    const text =
      event.kind === 'sent'
        ? textFor('code.busiestMessage', { type: event.message.type, from: event.from, to: event.to })
        : textFor('code.busiestTimer', { timer: event.timer, node: event.node })
    const key = JSON.stringify(text)
    this.#lastInputs.getOrInsertComputed(key, () => ({ text, count: 0 })).count++
  }
}
