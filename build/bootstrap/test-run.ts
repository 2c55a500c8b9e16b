import { existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs'
import { normalize } from 'node:path'
import { announce, timeSince } from './announcement.ts'
import { build, buildWebEdition, ensureBuilt } from './app-build.ts'
import { isInterrupted, stopIfInterrupted } from './child.ts'
import { ensureChromium } from './chromium.ts'
import { ensureCjkFont } from './cjk-font.ts'
import { ensureDesktop } from './desktop-needs.ts'
import { missingDataNotes } from './outside-data.ts'
import { fromRoot, inScratch } from './repository.ts'
import { measureSlowdown } from './slowness.ts'
import { lint, types } from './source-checks.ts'
import { addTallies, emptyTally, tallyOfReport, formatTally, type Tally, type VitestReport } from './tally.ts'
import { testStages, testFilesOf, tierFilter, type TestStage, type Tier } from './test-stages.ts'
import { runTool } from './tool.ts'

interface Request {
  readonly tier: Tier
  /** The names of the stages on the command line. */
  readonly requested: readonly string[]
  readonly runnerArgs: readonly string[]
}

interface Execution {
  readonly tally: Tally
  /** The Vitest files in which a test passed. */
  readonly ranFiles: readonly string[]
}

interface PartResult {
  readonly name: string
  readonly tally: Tally
}

const checks: { readonly [stage: string]: () => Promise<number> } = { types, lint, build }
const failure: Execution = { tally: { ...emptyTally, failed: 1 }, ranFiles: [] }
const keepGoingFlag = '--keep-going'

/**
 * Runs the named stages (all stages of the tier if none is named) up to the first that fails, or all of them with
 * `--keep-going`, and finally prints one line of counts. Other arguments go to the test runners, for
 * example `npm test -- unit -t prng`.
 */
export async function runStages(args: readonly string[], tier: Tier = 'quick'): Promise<number> {
  const startedAtMs = Date.now()
  const names = testStages.map((stage) => stage.name)
  const requested = args.filter((arg) => names.includes(arg))
  const runnerArgs = args.filter((arg) => !names.includes(arg) && arg !== keepGoingFlag)
  const waiting = groupsOf(testStages.filter((stage) => isSelected(stage, tier, requested)))
  const results: PartResult[] = []
  while (waiting.length > 0 && !isInterrupted()) {
    results.push(...(await runGroup(waiting.shift()!, { tier, requested, runnerArgs })))
    if (results.some(isRed) && !args.includes(keepGoingFlag)) break
  }
  print(['', ...missingDataNotes(tier)].join('\n'))
  print(`== all stages: ${timeSince(startedAtMs)}`)
  if (results.some(isRed)) print(`== failed: ${namesOf(results.filter(isRed))}`)
  if (waiting.length > 0)
    print(`== not run: ${namesOf(waiting.flat())}. ${keepGoingFlag} goes on after a failure.`)
  print(formatTally(results.map(({ tally }) => tally).reduce(addTallies, emptyTally)))
  stopIfInterrupted()
  return results.some(isRed) ? 1 : 0
}

function isRed({ tally }: { readonly tally: Tally }): boolean {
  return tally.failed > 0
}

function namesOf(stages: readonly { readonly name: string }[]): string {
  return stages.map(({ name }) => name).join(', ')
}

/** Checks belong to the long tier and to `npm run check`. A stage that is named runs in any tier. */
function isSelected(
  { name, kind, folders = [], onlyByName }: TestStage,
  tier: Tier,
  requested: readonly string[],
): boolean {
  if (requested.length > 0) return requested.includes(name)
  if (onlyByName) return false
  if (kind === 'check') return tier === 'long' || tier === 'check'
  return folders.some((folder) => hasTests(folder, tier))
}

function groupsOf(stages: readonly TestStage[]): TestStage[][] {
  const groups: TestStage[][] = []
  for (const stage of stages) {
    const last = groups.at(-1)
    const joinsLastGroup =
      last?.[0]?.kind === stage.kind && (stage.kind === 'check' || (stage.together && last[0].together))
    if (joinsLastGroup) last.push(stage)
    else groups.push([stage])
  }
  return groups
}

function runGroup(group: readonly TestStage[], request: Request): Promise<PartResult[]> {
  print(`\n== ${group.map(({ name, title }) => `${name} (${title})`).join(', ')}`)
  const parts = group[0]!.kind === 'check' ? group.map((stage) => [stage]) : [group]
  return Promise.all(parts.map((part) => runPart(part, request)))
}

async function runPart(stages: readonly TestStage[], request: Request): Promise<PartResult> {
  const startedAtMs = Date.now()
  const result = await executeStages(stages, request.tier, request.runnerArgs)
  const idle = isRed(result) ? [] : stages.filter((stage) => isIdle(stage, result, request))
  for (const { name } of idle) print(`== ${name} ran no test`)
  const tally = addTallies(result.tally, { ...emptyTally, failed: idle.length })
  const name = namesOf(stages)
  print(`== ${name}: ${formatTally(tally)} in ${timeSince(startedAtMs)}`)
  return { tally, name }
}

/** A stage that was named must run a test, unless a filter may have left it none. */
function isIdle(
  { name, kind, folders = [] }: TestStage,
  { tally, ranFiles }: Execution,
  { requested, runnerArgs }: Request,
): boolean {
  if (kind === 'check' || !requested.includes(name) || runnerArgs.length > 0) return false
  if (kind === 'playwright') return tally.passed === 0
  return !folders.flatMap(testFilesOf).some((file) => ranFiles.includes(fromRoot('test', file)))
}

async function executeStages(
  stages: readonly TestStage[],
  tier: Tier,
  runnerArgs: readonly string[],
): Promise<Execution> {
  const { kind, name } = stages[0]!
  try {
    if (kind === 'check')
      return (await checks[name]!()) === 0 ? { tally: { ...emptyTally, passed: 1 }, ranFiles: [] } : failure
    if (stages.some((stage) => stage.needsBuild) && !(await ensureBuilt())) return failure
    return await (kind === 'vitest'
      ? runVitest(stages, tier, runnerArgs)
      : runPlaywright(stages[0]!, tier, runnerArgs))
  } catch (error) {
    announce(error instanceof Error ? error.message : String(error))
    return failure
  }
}

async function runVitest(
  stages: readonly TestStage[],
  tier: Tier,
  runnerArgs: readonly string[],
): Promise<Execution> {
  const name = stages.map((stage) => stage.name).join('-')
  const reportPath = newReportPath(name)
  const folders = stages.flatMap((stage) => stage.folders ?? []).filter((folder) => hasTests(folder, tier))
  // Without a project, Vitest would run them all.
  if (folders.length === 0) throw new Error(`${namesOf(stages)} has no test file in this tier`)
  const projects = folders.flatMap((folder) => ['--project', folder])
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${reportPath}`]
  const args = ['run', '--config', 'test/vitest.config.ts', ...projects, ...reporters, ...runnerArgs]
  const { code } = await runTool('vitest', args, { env: runnerEnvironment(tier) })
  return readAndSaveReport('vitest', name, reportPath, code)
}

async function runPlaywright(
  { name, config, needsWebEdition }: TestStage,
  tier: Tier,
  runnerArgs: readonly string[],
): Promise<Execution> {
  const { path: chromium, reason }: { path?: string | undefined; reason?: string | undefined } =
    await (name === 'desktop' ? ensureDesktop() : ensureChromium())
  if (reason !== undefined) {
    print(`skipped: ${reason}`)
    return { tally: { ...emptyTally, skipped: 1 }, ranFiles: [] }
  }
  // The quick specs leave out the web edition and the Chinese screens.
  const hasLongSpecs = tier === 'long' || tier === 'soak'
  if (hasLongSpecs && needsWebEdition && (await buildWebEdition()) !== 0) return failure
  if (hasLongSpecs) await ensureCjkFont()
  const reportPath = newReportPath(name)
  const env = {
    ...runnerEnvironment(tier),
    FAULTLINE_CHROMIUM: chromium,
    PLAYWRIGHT_JSON_OUTPUT_FILE: reportPath,
    // Playwright sets FORCE_COLOR for its workers, and Node warns if NO_COLOR is set as well.
    NO_COLOR: undefined,
  }
  const { code } = await runTool('playwright', ['test', '--config', config!, ...runnerArgs], { env })
  return readAndSaveReport('playwright', name, reportPath, code)
}

/** The runners' configurations read the tier, and the factor by which to stretch timeouts on this machine. */
function runnerEnvironment(tier: Tier): NodeJS.ProcessEnv {
  return { FAULTLINE_TESTS: tier, FAULTLINE_SLOWNESS: String(measureSlowdown()) }
}

/**
 * Returns a report path that is unique to this process, so that neither an old report nor that of a concurrent run is
 * mistaken for the report of a runner that crashed.
 */
function newReportPath(name: string): string {
  return inReports(`${name}.${process.pid}.json`)
}

function inReports(name: string): string {
  mkdirSync(inScratch('reports'), { recursive: true })
  return inScratch('reports', name)
}

function readAndSaveReport(
  kind: 'vitest' | 'playwright',
  name: string,
  reportPath: string,
  code: number,
): Execution {
  const tally = tallyOfReport(kind, reportPath, code)
  if (!existsSync(reportPath)) return { tally, ranFiles: [] }
  const { testResults = [] } = JSON.parse(readFileSync(reportPath, 'utf8')) as Partial<VitestReport>
  renameSync(reportPath, inReports(`${name}.json`))
  const ran = testResults.filter((file) => file.assertionResults.some(({ status }) => status === 'passed'))
  return { tally, ranFiles: ran.map((file) => normalize(file.name)) }
}

function hasTests(folder: string, tier: Tier): boolean {
  return testFilesOf(folder).some(tierFilter(tier))
}

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}
