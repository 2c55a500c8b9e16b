/** Tests a user's protocol with a range of seeds. The command line, the app and the library share this loop. */
import type { ProtocolCode } from '../code/manifest.ts'
import { codeExperiment } from '../experiment/code-experiment.ts'
import { configProblem, mutantProblem } from '../experiment/validation/config-problem.ts'
import { formatText } from '../text/format.ts'
import type { Language } from '../text/language.ts'
import { problemAt, textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { latestGenerator, type GeneratorVersion } from '../model/settings/generator.ts'
import type { StrategyName } from '../model/settings/strategy.ts'
import { codeProtocolInfo } from '../protocol/_user-code/code-info.ts'
import { missingFaults } from '../untimed/script.ts'
import { seedSchedule } from './code-schedule.ts'
import type { SeedOutcome, SeedWork } from './code-seed.ts'
import { mergeCoverage, noCoverage, testedSummary, type Coverage, type TestedSummary } from './coverage.ts'
import { outcomesInOrder, type SeedCheck } from './seed-lanes.ts'
import { endsTest } from './seed-runner.ts'
import { SeedTally, type SeedTotals } from './seed-tally.ts'
import { shortRunsPerSeed, shortRunsStrategy } from './short-runs/short-runs.ts'
import { applicableStrategies } from './strategies.ts'

export interface CodeTestOptions {
  /**
   * Either the number of seeds, starting from `firstSeed`, or the first and last seed. Without it, a generator or a strategy,
   * the short runs have a budget of their own. With one of the latter, the default is 100.
   */
  readonly seeds?: number | readonly [first: number, last: number] | undefined
  /** The default is 1. */
  readonly firstSeed?: number | undefined
  /** If true, a seed that cannot be decided is not replaced by a further one. */
  readonly isExact?: boolean | undefined
  readonly mutant?: string | undefined
  readonly config?: { readonly [name: string]: number } | undefined
  /** Whether to continue after the first failing seed. */
  readonly keepGoing?: boolean | undefined
  /** The default is the latest, with extended short runs. */
  readonly generator?: GeneratorVersion | undefined
  /** The name of the only strategy to use. By default the generator chooses one for each seed. */
  readonly strategy?: string | undefined
  /** Asked after each seed. While it returns true, the range of seeds grows. */
  readonly more?: (() => boolean) | undefined
  /** Decides the number of short runs. The default is `native`. */
  readonly engine?: keyof typeof shortRunsPerSeed
}

export interface CodeTest extends SeedTotals {
  /** The number of short runs. Absent if the options leave them out. */
  readonly shortRuns?: number
  /** The handler calls of the short runs. */
  readonly calls?: number
  /** Present once the test has passed. */
  readonly tested?: TestedSummary
}

/**
 * The short runs of a block of seeds precede the seeds' own runs. The first block is small, since a protocol that never
 * serves fails its first simulated run and no short one.
 */
const seedsPerBlock = { first: 20, later: 100 }
/**
 * By default, this many seeds have their own runs, in smaller blocks. Between these, further seeds have only their short
 * runs, until the budget is spent. A protocol with few calls per run reaches the limit of runs first, since starting and
 * checking a run then takes most of the time.
 */
const budgeted = {
  seeds: 40,
  seedsPerBlock: 10,
  native: { calls: 1_000_000, runs: 8_000 },
  sandbox: { calls: 200_000, runs: 1_500 },
}

/** The first problem with the options, or null. */
export function testOptionsProblem(code: ProtocolCode, options: CodeTestOptions): CatalogueText | null {
  const [first, last] = seedsOf(code, options)
  if (!Number.isSafeInteger(first) || !Number.isSafeInteger(last) || first < 0 || last < first)
    return problemAt('seeds', textFor('source.invalidSeeds', { seeds: JSON.stringify(options.seeds) }))
  const info = codeProtocolInfo(code)
  return (
    strategyProblem(code, options) ??
    mutantProblem(options.mutant ?? null, info) ??
    configProblem({ config: options.config ?? {}, nodes: info.nodeCount.default }, info)
  )
}

function strategyProblem({ manifest }: ProtocolCode, options: CodeTestOptions): CatalogueText | null {
  const { strategy, generator = latestGenerator } = options
  if (strategy === undefined) return null
  if (generator < 3) return problemAt('strategy', textFor('source.strategyNeedsGenerator'))
  const hasShortRuns = generator > 3 && missingFaults(manifest).length === 0
  const names: readonly string[] = [
    ...(hasShortRuns ? [shortRunsStrategy] : []),
    ...applicableStrategies(manifest),
  ]
  if (names.includes(strategy)) return null
  return problemAt('strategy', textFor('source.unknownStrategy', { strategy, names: names.join(', ') }))
}

/** Released generators keep their limits, because labs are graded with them. */
function replacedMax(generator: GeneratorVersion, seedCount: number): number {
  if (generator < 3) return 0
  return generator === 3 ? seedCount / 2 : Math.max(10, seedCount)
}

function isBudgeted({ manifest }: ProtocolCode, { seeds, generator, strategy }: CodeTestOptions): boolean {
  return (
    [seeds, generator, strategy].every((option) => option === undefined) &&
    missingFaults(manifest).length === 0
  )
}

/** The seeds that have their own runs, before `more` or replacements add to them. */
export function seedsOf(
  code: ProtocolCode,
  options: CodeTestOptions,
): readonly [first: number, last: number] {
  const { firstSeed = 1, more } = options
  const defaultCount = isBudgeted(code, options) ? budgeted.seeds : 100
  const { seeds = more === undefined ? defaultCount : 1 } = options
  if (Array.isArray(seeds)) return seeds as [number, number]
  return [firstSeed, typeof seeds === 'number' ? firstSeed + seeds - 1 : NaN]
}

/**
 * Runs the seeds in blocks: first the short runs of a block's seeds, and then their own runs. Audits the first seed and the
 * first failing seed for determinism. Assumes valid options.
 */
export function testSeeds(
  code: ProtocolCode,
  options: CodeTestOptions,
  checks: SeedCheck | readonly SeedCheck[],
  onProgress: (progress: CodeTest) => void = () => undefined,
): Promise<CodeTest> {
  return new SeedLoop(code, options, [checks].flat(), onProgress).run()
}

class SeedLoop {
  readonly #code: ProtocolCode
  readonly #options: CodeTestOptions
  readonly #lanes: readonly SeedCheck[]
  readonly #onProgress: (progress: CodeTest) => void
  readonly #firstSeed: number
  readonly #tally: SeedTally
  readonly #wantsShortRuns: boolean
  /** The totals of the short runs so far, and the first seed that has had none. */
  readonly #short: { runs: number; calls: number; coverage: Coverage; nextSeed: number }
  /** With `keepGoing`, the failures of short runs wait here for their seeds' turn. */
  readonly #failures = new Map<number, SeedOutcome>()

  constructor(
    code: ProtocolCode,
    options: CodeTestOptions,
    lanes: readonly SeedCheck[],
    onProgress: (progress: CodeTest) => void,
  ) {
    const { keepGoing = false, generator = latestGenerator, strategy = shortRunsStrategy } = options
    const range = seedsOf(code, options)
    this.#code = code
    this.#options = options
    this.#lanes = lanes
    this.#onProgress = onProgress
    this.#firstSeed = range[0]
    this.#tally = new SeedTally({
      range,
      keepGoing,
      replacedMax: (count) => (options.isExact === true ? 0 : replacedMax(generator, count)),
    })
    this.#wantsShortRuns = generator > 3 && strategy === shortRunsStrategy
    this.#short = { runs: 0, calls: 0, coverage: noCoverage, nextSeed: range[0] }
  }

  async run(): Promise<CodeTest> {
    const tally = this.#tally
    const missing = this.#wantsShortRuns ? missingFaults(this.#code.manifest) : []
    const hasBudget = isBudgeted(this.#code, this.#options)
    // Short runs find most bugs for far less, so smaller blocks do not make the first simulated run come sooner.
    const leadEnd =
      hasBudget && this.#options.more === undefined ? this.#firstSeed + seedsPerBlock.first - 1 : 0
    for (let firstSeed = this.#firstSeed; !tally.isDone;) {
      const isFirst = firstSeed === this.#firstSeed
      const size = hasBudget ? budgeted.seedsPerBlock : seedsPerBlock[isFirst ? 'first' : 'later']
      const blockEnd = Math.min(firstSeed + size - 1, tally.lastSeed)
      if (this.#wantsShortRuns && missing.length === 0) await this.#runShortRuns(Math.max(blockEnd, leadEnd))
      if (hasBudget) await this.#spendCalls(firstSeed - this.#firstSeed)
      if (!tally.isDone && this.#options.strategy !== shortRunsStrategy)
        await this.#simulate(firstSeed, blockEnd)
      firstSeed = blockEnd + 1
    }
    for (const failure of this.#failures.values()) tally.add(failure)
    const result = this.#progress
    if (result.verdict !== 'ok') return result
    const tested = testedSummary(this.#code, mergeCoverage(result.coverage, this.#short.coverage))
    return { ...result, tested: missing.length === 0 ? tested : { ...tested, shortRunsNeed: missing } }
  }

  get #progress(): CodeTest {
    const { runs: shortRuns, calls } = this.#short
    return { ...this.#tally.result, ...(this.#wantsShortRuns && { shortRuns, calls }) }
  }

  #count(outcome: SeedOutcome): void {
    this.#tally.add(outcome)
    if (this.#options.more?.() === true) this.#tally.extend(2 * this.#lanes.length)
    this.#onProgress(this.#progress)
  }

  /**
   * Gives the short runs their share of the budget, so that all of it precedes the last block. The number of seeds is
   * estimated from the earlier ones, and so does not depend on the number of lanes.
   */
  async #spendCalls(simulatedCount: number): Promise<void> {
    const { engine = 'native', more } = this.#options
    const share = simulatedCount / (budgeted.seeds - budgeted.seedsPerBlock)
    const due = more === undefined ? Math.min(1, share) : share
    const { runs, calls, nextSeed } = this.#short
    const spent = Math.max(calls / budgeted[engine].calls, runs / budgeted[engine].runs)
    const seedCount = Math.round(((due - spent) / spent) * (nextSeed - this.#firstSeed))
    if (!this.#tally.isDone && more?.() !== false) await this.#runShortRuns(nextSeed - 1 + seedCount)
  }

  async #runShortRuns(lastSeed: number): Promise<void> {
    const code = this.#code
    const short = this.#short
    const {
      mutant = null,
      config = {},
      keepGoing = false,
      engine = 'native',
      generator,
      strategy,
    } = this.#options
    const shortRuns = { count: shortRunsPerSeed[engine], isExtended: generator === undefined }
    const base = { ...codeExperiment(code), mutant, config, shortRuns }
    for await (const outcome of outcomesInOrder(this.#lanes, {
      firstSeed: short.nextSeed,
      lastSeed: () => (strategy === shortRunsStrategy ? Math.min(lastSeed, this.#tally.lastSeed) : lastSeed),
      keepGoing,
      auditedSeed: null,
      // Natively, the first block finds most bugs before a second thread would have loaded and compiled its code.
      parallelFrom: this.#firstSeed + (engine === 'native' ? seedsPerBlock.first : 0),
      experimentOf: (seed): SeedWork => ({ ...base, name: `${code.manifest.name}, seed ${seed}`, seed }),
    })) {
      const named = { ...outcome, strategy: shortRunsStrategy, coverage: noCoverage }
      short.nextSeed++
      short.runs += outcome.shortRuns ?? 0
      short.calls += outcome.calls ?? 0
      short.coverage = mergeCoverage(short.coverage, outcome.coverage ?? noCoverage)
      if (strategy === shortRunsStrategy || (endsTest(outcome) && !keepGoing)) this.#count(named)
      else {
        if (outcome.verdict === 'illegal') this.#failures.set(outcome.experiment.seed, named)
        this.#onProgress(this.#progress)
      }
    }
  }

  async #simulate(firstSeed: number, lastSeed: number): Promise<void> {
    const { mutant = null, config = {}, keepGoing = false, generator, strategy } = this.#options
    const scheduleOf = (seed: number) =>
      seedSchedule(this.#code, seed, { generator, strategy: strategy as StrategyName | undefined })
    for await (const outcome of outcomesInOrder(this.#lanes, {
      firstSeed,
      lastSeed: () => Math.min(lastSeed, this.#tally.lastSeed),
      keepGoing,
      auditedSeed: this.#firstSeed,
      experimentOf: (seed): SeedWork => ({ ...scheduleOf(seed).schedule, mutant, config }),
    })) {
      const { seed } = outcome.experiment
      const named = outcome.verdict === 'ok' ? outcome : { strategy: scheduleOf(seed).strategy, ...outcome }
      const failure = this.#failures.get(seed)
      this.#failures.delete(seed)
      this.#count(failure ?? named)
      if (this.#tally.isDone) break
    }
  }
}

/** The public form: the output of `faultline test --json` and the result of `testProtocol`. */
export function testResult(
  { first, lacking: _, coverage: __, calls: ___, ...counts }: CodeTest,
  language: Language,
) {
  if (first === null) return { ...counts, first }
  const { experiment, finding, fingerprint, strategy } = first
  return {
    ...counts,
    first: {
      seed: experiment.seed,
      check: finding!.check,
      message: formatText(finding!.sentence, language),
      fingerprint,
      strategy: strategy!,
    },
  }
}
