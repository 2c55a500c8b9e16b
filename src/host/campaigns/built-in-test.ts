/** Tests a built-in protocol with the options and the results of a user's. Its seeds are those of `storms` and `detection`. */
import { UserError } from '../../contract/user-error.ts'
import type { CodeTest, CodeTestOptions } from '../../core/campaign/code-test.ts'
import type { SeedOutcome } from '../../core/campaign/seed-runner.ts'
import { SeedTally } from '../../core/campaign/seed-tally.ts'
import { checkExperiment } from '../../core/experiment/check-experiment.ts'
import { configProblem } from '../../core/experiment/validation/config-problem.ts'
import { generalStrategyNames, type GeneralStrategyName } from '../../core/model/settings/strategy.ts'
import type { StormHint } from '../../core/protocol/contract.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import type { Counterexample } from '../code/counterexample.ts'
import { shrinkRun } from '../debug/shrink.ts'
import { runExperiment, saveAs } from '../run/run-experiment.ts'
import type { StormOutcomes } from './storm-lanes.ts'
import { resolveStorm } from './storms.ts'

/** Some injected bugs need hundreds of seeds, and a test ends at the first that fails. */
const defaultSeeds = { correct: 100, mutant: 1_000 }

const seedsAhead = 100

export interface BuiltInTestOptions extends CodeTestOptions {
  readonly seeds?: readonly [first: number, last: number] | undefined
  readonly onProgress?: (partial: CodeTest, total: number) => void
}

export async function testBuiltIn(
  id: string,
  options: BuiltInTestOptions,
  outcomesOf: StormOutcomes,
): Promise<CodeTest> {
  const { keepGoing = false, more, onProgress } = options
  const { protocol, mutant, hint } = workOf(id, options)
  const count = more === undefined ? defaultSeeds[mutant === null ? 'correct' : 'mutant'] : 1
  const range = options.seeds ?? [1, count]
  // A schedule may ask more than a protocol promises, such as service without a node that it must wait for.
  const tally = new SeedTally({
    range,
    keepGoing,
    replacedMax: (seeds) => (options.isExact === true ? 0 : Math.max(10, 4 * seeds)),
  })
  const seeds = { firstSeed: range[0], lastSeed: () => tally.lastSeed, keepGoing }
  for await (const outcome of outcomesOf({ protocol, mutant, hint, ...seeds })) {
    tally.add(outcome.verdict === 'unknown' ? { ...outcome, lacksEvidence: true } : outcome)
    // The range runs ahead of the time, so that no thread waits. It ends with a seed that was decided.
    if (more?.() === true) tally.extend(seedsAhead)
    else if (more !== undefined && outcome.experiment.seed >= range[1] && outcome.verdict !== 'unknown') break
    onProgress?.(tally.result, tally.lastSeed - range[0] + 1)
  }
  const { result } = tally
  if (result.first !== null) {
    const { fingerprint } = checkExperiment(result.first.experiment, { measured: false })
    return { ...result, first: { ...result.first, fingerprint } }
  }
  const { nodes, operations, livenessRuns, faults } = result.coverage
  const untested = { undeclaredFaults: [], undeliveredMessages: [], unfiredTimers: [] }
  return { ...result, tested: { nodes, operations, livenessRuns, faults: faults.toSorted(), ...untested } }
}

function workOf(
  id: string,
  { mutant: name, config = {}, generator, strategy }: CodeTestOptions,
): { protocol: string; mutant: string | null; hint: StormHint } {
  if (strategy !== undefined && !(generalStrategyNames as readonly string[]).includes(strategy)) {
    const names = generalStrategyNames.join(', ')
    throw new UserError(problemAt('strategy', textFor('source.unknownStrategy', { strategy, names })))
  }
  const choice = { generator, strategy: strategy as GeneralStrategyName | undefined }
  const { protocol, mutant, hint = {} } = resolveStorm(id, 1, name ?? null, choice)
  if (Object.keys(config).length === 0) return { protocol: protocol.id, mutant, hint }
  const fixed = {
    ...hint,
    config: { ...hint.config, ...config },
    nodes: hint.nodes ?? protocol.nodeCount.default,
  }
  const problem = configProblem(fixed, protocol)
  if (problem !== null) throw new UserError(problem)
  return { protocol: protocol.id, mutant, hint: fixed }
}

/** Shrinks and saves a failing seed. Null for a failed assertion, whose run cannot be finished. */
export async function builtInCounterexample(
  { experiment, finding }: SeedOutcome,
  path: string,
  interrupt: AbortSignal | undefined,
): Promise<Counterexample | null> {
  const { check } = finding!
  if (check === 'assertion') return null
  const { record } = await runExperiment(experiment, {})
  const { before, after, isCutShort, run } = await shrinkRun(
    { ...record, id: undefined },
    { check, output: saveAs(() => path), interrupt },
  )
  const sentence = run.record.verdicts.find((verdict) => verdict.check === check)?.sentence ?? null
  return { id: run.record.id, path, sentence, sizes: { before, after }, isCutShort }
}
