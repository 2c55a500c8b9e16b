/** Prepares the trace of a run for the dispatcher. */
import { noWitness, type Verdict } from '../../model/verdict.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { historyOf, type HistoryOperation } from '../../trace/history.ts'
import type { Trace } from '../../trace/trace.ts'
import { Assurance } from './assurance.ts'
import { checkNames, clientChecks, sessionCheckNames } from './check-names.ts'
import type { CheckSetup } from './check-setup.ts'
import { commitLogOf, type CommitLog } from './commit-log.ts'
import { dispatchChecks, type CheckContext, type DispatchOptions } from '../dispatch.ts'
import { checkInvariants } from './invariant.ts'
import { ProcessMonitor } from '../maelstrom/process-monitor.ts'
import { withMissingWrite } from './missing-write.ts'
import { runBuiltInCheck } from './run-checkers.ts'
import { TraceMonitor } from './trace-monitor.ts'
import { markUnknownIfNothingSucceeded, markUnknownIfUnserved } from '../vacuous-pass.ts'
import { checkInfoOf } from '../../model/results/check-table.ts'
import { undecided, type Undecided } from '../../model/results/finding.ts'

export interface CheckOptions extends Omit<DispatchOptions, 'pollLimits'> {
  /** Polled periodically. Once it returns true, every unfinished check answers `unknown`. */
  readonly cancelled?: () => boolean
  /** The run goes on, so its final reads are still to come. A check that needs them is marked `isPending`. */
  readonly isUnfinished?: boolean
}

/** The default work limit, in steps per event. */
const stepsPerEvent = 2

/**
 * Returns one verdict for each applicable check, or for each requested one; a requested check that does not apply
 * answers `unknown`. Pure. Given a `TraceMonitor`, it reuses the invariants' verdicts and checks only the history.
 */
export function checkTrace(
  setup: CheckSetup,
  trace: Trace | TraceMonitor,
  options: CheckOptions = {},
): Verdict[] {
  const { isUnfinished = false } = options
  const applicable = checkNames(setup)
  const checks = setup.checks ?? applicable
  const isMonitored = trace instanceof TraceMonitor
  const history = isMonitored ? trace.history : historyOf(trace)
  const events = isMonitored ? [] : trace
  const monitor = isMonitored ? trace.processes : monitorProcesses(setup, trace)
  const assurance = isMonitored ? trace.assurance : collectAssurance(setup, trace)
  const commits = (): CommitLog => (isMonitored ? trace.commits : commitLogOf(trace))
  const clientCheckNames =
    setup.maelstrom === undefined && assurance === null
      ? [...clientChecks(setup), ...sessionCheckNames(setup)]
      : checks
  const isCancelled = (): boolean => options.cancelled?.() === true
  const invariants = setup.invariants.filter(({ id }) => checks.includes(id))
  /** The verdicts of all invariants, computed when the first is needed. */
  let invariantVerdicts = isMonitored ? trace.verdicts({ isUnfinished }) : []

  const decide = (check: string, { createBudget, progress }: CheckContext): Verdict => {
    const budget = createBudget()
    if (invariantVerdicts.length === 0 && invariants.some(({ id }) => id === check) && !isCancelled())
      invariantVerdicts = checkInvariants(setup, invariants, events, budget, progress)
    const invariantVerdict = invariantVerdicts.findLast((verdict) => verdict.check === check)
    if (invariantVerdict !== undefined) return invariantVerdict
    if (isCancelled()) return unknownVerdict(check, undecided('cancelled', 'check.cancelled', { steps: 0 }))
    if (!applicable.includes(check))
      return unknownVerdict(check, undecided('unsupported', 'check.not-fitting', { name: check }))
    if (isUnfinished && needsWholeRun(check, setup))
      return unknownVerdict(check, undecided('no-evidence', 'check.pending'))
    const input = {
      setup,
      trace: events,
      history,
      monitor,
      assurance,
      commits,
      budget,
      progress,
      isUnfinished,
    }
    return runBuiltInCheck(check, input)
  }
  const runCheck = (check: string, context: CheckContext): Verdict => {
    const verdict = decide(check, context)
    const reported = clientCheckNames.includes(check)
      ? withViolationTime(markUnknownIfVacuous(withMissingWrite(verdict, history), history, setup), history)
      : verdict
    if (assurance !== null) return assurance.assured(reported, history, setup.system!)
    const isPending = isUnfinished && clientCheckNames.includes(check) && lacksOperations(reported)
    return {
      ...reported,
      ...(!isGuaranteed(check, setup) && { promised: false }),
      ...(isPending && { isPending, sentence: textFor('check.pending') }),
    }
  }
  const verdicts = dispatchChecks(
    { checks, expectedSteps: stepsPerEvent * trace.length, runCheck },
    { ...options, pollLimits: () => (isCancelled() ? 'cancelled' : null) },
  )
  return assurance?.withHealth(verdicts) ?? verdicts
}

/** Whether later operations could withdraw a violation, such as a loss that only the latest reads show. */
function needsWholeRun(check: string, { consistency, maelstrom, system }: CheckSetup): boolean {
  if (check === 'set') return consistency === 'eventual' || maelstrom !== undefined || system !== undefined
  // Every read of a strongly consistent counter is checked.
  if (check === 'counter' && consistency === 'strong') return false
  const { kind, needsFinalReads } = checkInfoOf(check)
  return kind === 'availability' || needsFinalReads === true
}

/**
 * Turns a vacuous pass into `unknown`. The second test applies only to users' protocols, which declare a consistency
 * model, and to their systems.
 */
function markUnknownIfVacuous(
  verdict: Verdict,
  history: readonly HistoryOperation[],
  setup: CheckSetup,
): Verdict {
  const general = markUnknownIfNothingSucceeded(verdict, history)
  return setup.consistency === undefined && setup.system === undefined
    ? general
    : markUnknownIfUnserved(general, history)
}

/** Sets the time of a violation to the last response in its counterexample, unless the check has already set a time. */
function withViolationTime(verdict: Verdict, history: readonly HistoryOperation[]): Verdict {
  const counterexample = verdict.witness.operations.flatMap((index) => history[index] ?? [])
  if (verdict.answer !== 'illegal' || counterexample.length === 0 || verdict.atUs !== undefined)
    return verdict
  return { ...verdict, atUs: Math.max(...counterexample.map(({ callUs, returnUs }) => returnUs ?? callUs)) }
}

function lacksOperations({ kind }: Verdict): boolean {
  return kind === 'no-evidence' || kind === 'incomplete-history'
}

function isGuaranteed(name: string, { promises, workload, copies }: CheckSetup): boolean {
  const clientCheckNames = clientChecks(copies === undefined ? { workload } : { workload, copies })
  // Linearizability implies the session guarantees.
  if (sessionCheckNames({ workload }).includes(name)) return promises?.includes('linearizable') ?? true
  return (
    promises === undefined || promises === null || promises.includes(name) || !clientCheckNames.includes(name)
  )
}

function unknownVerdict(check: string, reason: Undecided): Verdict {
  return { check, ...reason, witness: noWitness }
}

function monitorProcesses({ maelstrom, workload }: CheckSetup, trace: Trace): ProcessMonitor | null {
  if (maelstrom === undefined) return null
  const monitor = new ProcessMonitor(workload)
  for (const event of trace) monitor.observe(event)
  return monitor
}

function collectAssurance({ system }: CheckSetup, trace: Trace): Assurance | null {
  if (system === undefined) return null
  const assurance = new Assurance()
  for (const event of trace) assurance.observe(event)
  return assurance
}
