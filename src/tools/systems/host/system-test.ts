/** `test --system`, for the command line and the app: runs the rounds of a plan until one fails or the time is up. */
import type { ModuleLaunch } from '../../../contract/launch.ts'
import type { SystemTestOutcome } from '../contract/system-test.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { episodes } from '../core/experiment/episodes.ts'
import {
  completeEpisodes,
  nextRound,
  planTest,
  testGap,
  type PlannedRound,
  type TestPlan,
  type TestRequest,
} from '../core/experiment/test-plan.ts'
import type { RunAssessment } from '../../../core/experiment/run-checker.ts'
import { isFreshnessCheck } from '../../../core/model/results/check-table.ts'
import { durationSecondsMax } from '../../../core/model/settings/run-length.ts'
import type { SystemNemesis } from '../../../core/model/external/system-nemesis.ts'
import { testedCounts, testedText } from '../../../core/narrative/tested-text.ts'
import { documentLabels, overallAnswer } from '../../../core/report/document.ts'
import { runnableExperiment } from '../../../host/experiments/experiment-text.ts'
import { describeSystem, powerLossProblem } from './system-experiment.ts'

export interface SystemTest {
  /** The nodes, settings and clients of every round. */
  readonly base: Experiment
  readonly path: string
  readonly plan: TestPlan
  /** Why power loss is left out; null if it is not, or was not wanted. */
  readonly powerProblem: CatalogueText | null
}

export type TestOptions = Pick<TestRequest, 'seconds' | 'nemeses' | 'workload'>
export type CheckedRound = RunAssessment & { readonly experiment: Experiment }

/** Refuses a nemesis that was asked for and cannot be injected. */
export async function planSystemTest(
  path: string,
  base: Experiment,
  options: TestOptions,
  signal?: AbortSignal,
): Promise<SystemTest> {
  const { failoverMs, failoverAction, canPause, ...system } = await describeSystem(path, base.config, signal)
  const { nemeses } = options
  const powerProblem = nemeses?.includes('power') === false ? null : await powerLossProblem()
  const unavailable: SystemNemesis[] = [
    ...(powerProblem ? ['power' as const] : []),
    ...(canPause ? [] : ['pause' as const]),
  ]
  const plan = planTest({
    ...options,
    system,
    nodes: base.nodes,
    seed: base.seed,
    failoverMs,
    failoverAction,
    unavailable,
  })
  const unusable = nemeses?.find(
    (nemesis) => !plan.episodes.some((name) => episodes[name].nemeses.includes(nemesis)),
  )
  if (unusable === 'power')
    throw new UserError(problemAt('--nemesis', textFor('power.notTested', { reason: powerProblem! })))
  if (unusable === 'pause') throw new UserError(textFor('process.cannotPauseOnWindows'))
  if (unusable !== undefined)
    throw new UserError(textFor(base.nodes === 1 ? 'adapter.nemesisNeedsLinks' : 'proxy.needsLinux'))
  return { base, path, plan, powerProblem }
}

/** `runRound` returns null for a run that ended without verdicts, and so does this function. */
export async function runSystemTest(
  test: SystemTest,
  runRound: (experiment: Experiment, launch: ModuleLaunch) => Promise<CheckedRound | null>,
): Promise<SystemTestOutcome | null> {
  const startMs = performance.now()
  const rounds: CheckedRound[] = []
  for (;;) {
    const next = nextRound(test.plan, rounds.map(played), (performance.now() - startMs) / 1000)
    if (next === null) return outcomeOf(test, rounds, testGap(test.plan, rounds.map(played)))
    const round = await runRound(experimentOf(test.base, next), {
      system: 'module',
      path: test.path,
      round: next.round,
    })
    if (round === null) return null
    rounds.push(round)
    if (overallAnswer(round.verdicts) !== 'ok') return outcomeOf(test, rounds, null)
    if (round.measures.episodes?.at(-1)?.isComplete !== true)
      return outcomeOf(test, rounds, textFor('episode.gap.stopped'))
  }
}

/** The run has no planned end: its loop ends it, and records each fault in it. */
function experimentOf(base: Experiment, { workload: { kind, checks }, seed }: PlannedRound): Experiment {
  const { deeds: _deeds, budget: _budget, liveness: _liveness, ...cluster } = base
  return runnableExperiment({
    ...cluster,
    name: base.system!.name,
    workload: { ...base.workload, kind },
    checks,
    seed,
    faults: [],
    storm: null,
    supervisor: null,
    notes: '',
    durationSeconds: durationSecondsMax,
  })
}

function played({ experiment, measures }: CheckedRound) {
  return {
    workload: experiment.workload.kind,
    episodes: measures.episodes,
    silentNodes: measures.silentNodes,
  }
}

function outcomeOf(
  test: SystemTest,
  rounds: readonly CheckedRound[],
  gap: CatalogueText | null,
): SystemTestOutcome {
  const { verdicts } = rounds.at(-1)!
  const answer = gap === null ? overallAnswer(verdicts) : 'unknown'
  const counts = testedCounts(rounds)
  return {
    answer,
    reason: answer === 'ok' ? null : (gap ?? verdicts.find((verdict) => verdict.answer === answer)!.sentence),
    counts,
    tested: testedText(counts),
    untested: untestedTexts(test, rounds),
  }
}

function untestedTexts({ plan, powerProblem }: SystemTest, rounds: readonly CheckedRound[]): CatalogueText[] {
  const last = rounds.at(-1)!
  const all = rounds.map(({ measures }) => measures)
  // As if all faults had been in one run. The leaders are of no other run, so only the loop's failovers count.
  const measures = {
    ...last.measures,
    faults: all.flatMap(({ faults }) => faults),
    episodes: all.flatMap((round) => round.episodes ?? []),
    leaders: [],
  }
  const { details } = documentLabels({ ...last, measures }).find(({ kind }) => kind === 'untested')!
  const complete = completeEpisodes(all)
  const unplayed = plan.episodes.filter((name) => !complete.includes(name)).length
  return [
    textFor('system.notTested', { faults: details[0]! }),
    powerProblem && textFor('power.notTested', { reason: powerProblem }),
    !rounds.some(({ experiment }) => experiment.checks?.some(isFreshnessCheck)) &&
      textFor('episode.untested.staleness'),
    unplayed > 0 && textFor('episode.untested.episodes', { count: unplayed, total: plan.episodes.length }),
  ].flatMap((text) => text || [])
}
