/** Checks the short runs of one seed. The model only suspects a violation: the simulator decides. */
import { withEngine, type Engine } from '../../code/engine.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import { experimentProblem } from '../../experiment/validation/experiment-problem.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { stall, type UntimedRun } from '../../untimed/play-script.ts'
import { endedExperiment, scriptExperiment } from '../../untimed/script-experiment.ts'
import { scriptOfRun, smallestScript, stallsAnyway } from '../../untimed/smallest-script.ts'
import { endsTest, type SeedOutcome } from '../seed-runner.ts'
import { ShortRunCoverage } from './short-run-coverage.ts'
import { shortRunsOf, shortRunsStrategy, type ShortRunPlan } from './short-runs.ts'

/**
 * Simulates and checks an experiment. With `isFinal`, its outcome may be reported. `suspected` is the check that the script
 * is shrunk for; the final reads that follow it may violate others.
 */
export type Confirm = (experiment: Experiment, isFinal: boolean, suspected?: string) => Promise<SeedOutcome>

export interface ShortRunOptions extends ShortRunPlan {
  readonly engine: Engine
  readonly confirm: Confirm
  /** Whether a failure is shrunk. The verdict does not depend on it. */
  readonly shrinks: boolean
}

/** A seed's short runs end after this many suspicions that the simulator did not confirm. Stalls get one try, and do not count. */
const unconfirmedMax = 3
/** Shrinking takes a sixth of this for most failures. It is shared by the attempts with forced timers and with leaps. */
const shrinkInputsMax = 120_000

export async function checkShortRuns(base: Experiment, options: ShortRunOptions): Promise<SeedOutcome> {
  const coverage = new ShortRunCoverage()
  let shortRuns = 0
  let unconfirmed = 0
  const served: { [kind: string]: boolean } = {}
  let failure: SeedOutcome | null = null
  let calls = 0
  let trustsStalls = true
  for (const run of shortRunsOf({ ...base, code: withEngine(base.code!, options.engine) }, options)) {
    shortRuns++
    calls += run.inputCount
    coverage.add(run)
    for (const [kind, isServed] of Object.entries(run.evidence.served)) served[kind] ||= isServed
    if (run.violations.length === 0 && !run.evidence.hasBrokenCheck) continue
    const isStall = run.violations[0] === stall
    if (isStall && (!trustsStalls || stallsAnyway(run.setup, run.rules))) continue
    const checked = await failureOf(run, base, options)
    failure = checked.failure
    calls += checked.calls
    if (isStall) trustsStalls = false
    else unconfirmed++
    if (failure !== null || unconfirmed === unconfirmedMax) break
  }
  const hasEvidence = Object.keys(served).length > 0 && !Object.values(served).includes(false)
  const outcome = failure ?? { ...(hasEvidence ? passed : unserved), fingerprint: '', experiment: base }
  return { ...outcome, shortRuns, calls, coverage: coverage.result }
}

const passed = { verdict: 'ok', finding: null } as const
const unserved = {
  verdict: 'unknown',
  finding: { check: shortRunsStrategy, sentence: textFor('source.shortRunsUnserved') },
  lacksEvidence: true,
} as const

async function failureOf(
  run: UntimedRun,
  { code }: Experiment,
  { confirm, shrinks }: ShortRunOptions,
): Promise<{ readonly failure: SeedOutcome | null; readonly calls: number }> {
  const suspected = run.violations.slice(0, 1)
  const simulate = async (candidate: Experiment | null, isFinal: boolean): Promise<SeedOutcome | null> => {
    const experiment = candidate && { ...candidate, code: code! }
    if (experiment === null || experimentProblem(experiment, protocolInfoOf(experiment)) !== null) return null
    return confirm(experiment, isFinal, suspected[0])
  }
  const whole = suspected[0] === stall ? endedExperiment(run) : scriptExperiment(run)
  const found = await simulate(whole, false)
  const calls = found?.calls ?? 0
  if (found === null || !endsTest(found)) return { failure: null, calls }
  if (found.verdict !== 'illegal' || !shrinks) return { failure: found, calls }
  let inputs = 0
  const continues = (cost: number): boolean => (inputs += cost) < shrinkInputsMax
  const shrunk = await simulate(await smallestScript(scriptOfRun(run), suspected, continues), true)
  if (shrunk?.verdict === 'illegal') return { failure: { ...shrunk, unshrunk: found.experiment }, calls }
  const audited = await simulate(whole, true)
  return { failure: audited?.verdict === 'illegal' ? audited : found, calls }
}
