import { existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { announce, timeSince } from './announcement.mjs'
import { build, buildWebEdition, ensureBuilt } from './app-build.mjs'
import { stopIfInterrupted } from './child.mjs'
import { ensureChromium } from './chromium.mjs'
import { ensureCjkFont } from './cjk-font.mjs'
import { ensureDesktop } from './desktop-needs.mjs'
import { missingDataNotes } from './outside-data.mjs'
import { fromRoot, inScratch } from './repository.mjs'
import { measureSlowdown } from './slowness.mjs'
import { lint, types } from './source-checks.mjs'
import { addTallies, emptyTally, tallyOfReport, formatTally } from './tally.mjs'
import { testStages, tierFilter } from './test-stages.mjs'
import { fileTimesOfReport, slowQuickFiles, timeTable } from './test-times.mjs'
import { runTool } from './tool.mjs'

const checks = { types, lint, build }
const failure = { tally: { ...emptyTally, failed: 1 }, files: [] }

/**
 * Runs the named stages (all stages of the tier if none is named), continues after a failure, and finally prints the
 * timings and one line of counts. Arguments that name no stage go to the test runners, for example `npm test -- unit -t
 * prng`.
 */
export async function runStages(args, tier = 'quick') {
  const startedAtMs = Date.now()
  const names = testStages.map((stage) => stage.name)
  const requested = args.filter((arg) => names.includes(arg))
  const runnerArgs = args.filter((arg) => !names.includes(arg))
  const stages = testStages.filter((stage) => isSelected(stage, tier, requested))
  const results = []
  for (const group of groupsOf(stages)) {
    results.push(...(await runGroup(group, tier, runnerArgs)))
    stopIfInterrupted()
  }
  const total = results.map(({ tally }) => tally).reduce(addTallies, emptyTally)
  const files = results.flatMap((result) => result.files)
  const slowFiles = tier === 'quick' && args.length === 0 ? slowQuickFiles(files) : []
  print(['', ...timeTable(results, files), ...slowFiles, ...missingDataNotes(tier)].join('\n'))
  print(`== all stages: ${timeSince(startedAtMs)}`)
  print(formatTally(total))
  return total.failed === 0 ? 0 : 1
}

/** Checks belong to the long tier, and run in any when they are named. */
function isSelected({ name, kind, folders, onlyByName }, tier, requested) {
  if ((requested.length > 0 || onlyByName) && !requested.includes(name)) return false
  if (kind !== 'check') return folders.some((folder) => hasTests(folder, tier))
  return requested.length > 0 || tier === 'long'
}

function groupsOf(stages) {
  const groups = []
  for (const stage of stages) {
    const last = groups.at(-1)
    const joinsLastGroup =
      last?.[0].kind === stage.kind && (stage.kind === 'check' || (stage.together && last[0].together))
    if (joinsLastGroup) last.push(stage)
    else groups.push([stage])
  }
  return groups
}

function runGroup(group, tier, runnerArgs) {
  print(`\n== ${group.map(({ name, title }) => `${name} (${title})`).join(', ')}`)
  const parts = group[0].kind === 'check' ? group.map((stage) => [stage]) : [group]
  return Promise.all(parts.map((part) => runPart(part, tier, runnerArgs)))
}

async function runPart(stages, tier, runnerArgs) {
  const startedAtMs = Date.now()
  const result = await executeStages(stages, tier, runnerArgs)
  const name = stages.map((stage) => stage.name).join(', ')
  print(`== ${name}: ${formatTally(result.tally)} in ${timeSince(startedAtMs)}`)
  return { ...result, name, ms: Date.now() - startedAtMs }
}

/** Returns `{ tally, files }`, where `files` has the time of each test file. */
async function executeStages(stages, tier, runnerArgs) {
  const [{ kind, name }] = stages
  try {
    if (kind === 'check')
      return (await checks[name]()) === 0 ? { tally: { ...emptyTally, passed: 1 }, files: [] } : failure
    if (stages.some((stage) => stage.needsBuild) && !(await ensureBuilt())) return failure
    return await (kind === 'vitest' ? runVitest : runPlaywright)(stages, tier, runnerArgs)
  } catch (error) {
    announce(error instanceof Error ? error.message : String(error))
    return failure
  }
}

async function runVitest(stages, tier, runnerArgs) {
  const name = stages.map((stage) => stage.name).join('-')
  const reportPath = newReportPath(name)
  const folders = stages.flatMap((stage) => stage.folders).filter((folder) => hasTests(folder, tier))
  const projects = folders.flatMap((folder) => ['--project', folder])
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${reportPath}`]
  const args = ['run', '--config', 'test/vitest.config.ts', ...projects, ...reporters, ...runnerArgs]
  const { code } = await runTool('vitest', args, { env: runnerEnvironment(tier) })
  return readAndSaveReport('vitest', name, reportPath, code)
}

async function runPlaywright([{ name, config, needsWebEdition }], tier, runnerArgs) {
  const { path: chromium, reason } = await (name === 'desktop' ? ensureDesktop() : ensureChromium())
  if (reason !== undefined) {
    print(`skipped: ${reason}`)
    return { tally: { ...emptyTally, skipped: 1 }, files: [] }
  }
  // Only the quick tier leaves out the web edition and the Chinese screens.
  if (tier !== 'quick' && needsWebEdition && (await buildWebEdition()) !== 0) return failure
  if (tier !== 'quick') await ensureCjkFont()
  const reportPath = newReportPath(name)
  const env = {
    ...runnerEnvironment(tier),
    FAULTLINE_CHROMIUM: chromium,
    PLAYWRIGHT_JSON_OUTPUT_FILE: reportPath,
    // Playwright sets FORCE_COLOR for its workers, and Node warns if NO_COLOR is set as well.
    NO_COLOR: undefined,
  }
  const { code } = await runTool('playwright', ['test', '--config', config, ...runnerArgs], { env })
  return readAndSaveReport('playwright', name, reportPath, code)
}

/** The runners' configurations read the tier, and the factor by which to stretch timeouts on this machine. */
function runnerEnvironment(tier) {
  return { FAULTLINE_TESTS: tier, FAULTLINE_SLOWNESS: String(measureSlowdown()) }
}

/**
 * Returns a report path that is unique to this process, so that neither an old report nor that of a concurrent run is
 * mistaken for the report of a runner that crashed.
 */
function newReportPath(name) {
  const folder = inScratch('reports')
  mkdirSync(folder, { recursive: true })
  return join(folder, `${name}.${process.pid}.json`)
}

function readAndSaveReport(kind, name, reportPath, code) {
  const result = { tally: tallyOfReport(kind, reportPath, code), files: fileTimesOfReport(kind, reportPath) }
  if (existsSync(reportPath)) renameSync(reportPath, inScratch('reports', `${name}.json`))
  return result
}

function hasTests(folder, tier) {
  const path = fromRoot('test', folder)
  if (!existsSync(path)) return false
  const isInTier = tierFilter(tier)
  return readdirSync(path, { recursive: true }).some(
    (file) => /\.(test|spec)\.ts$/.test(file) && isInTier(join(folder, file)),
  )
}

function print(line) {
  process.stdout.write(`${line}\n`)
}
