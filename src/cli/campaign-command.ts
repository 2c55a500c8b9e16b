import { Option } from 'commander'
import type { Settings } from '../contract/api.ts'
import {
  campaignMeasures,
  type CampaignMeasure,
  type CampaignProgress,
  type CampaignResult,
} from '../contract/campaign.ts'
import { deadlineGuard } from '../contract/guard/experiment-guard.ts'
import { guarded } from '../contract/guard/guarded.ts'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { coreCount } from '../ground/node/threads.ts'
import { Campaign, estimatedSeconds, type CampaignOptions } from '../host/campaigns/campaign.ts'
import { campaignReport } from '../host/campaigns/campaign-text.ts'
import { cellCountOf, cellsMax, runCountOf } from '../host/campaigns/cells.ts'
import { axisOf } from '../host/campaigns/setting-text.ts'
import { speak } from '../core/words/speak.ts'
import { readPresets } from '../host/shipped/presets.ts'
import { campaignLines } from './campaign-lines.ts'
import {
  budgetOption,
  checkedWorkers,
  collected,
  languageOption,
  numeric,
  queueAt,
  type Bar,
} from './command-bar.ts'
import { warnOfChangedMeaning } from './experiment-warning.ts'
import { exitCodes } from './exit-code.ts'
import { namedExperiment } from './experiment-source.ts'
import { shellCommand } from './shell-command.ts'
import { printJson, type Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

interface CampaignFlags {
  readonly seeds?: string
  readonly grid: readonly string[]
  readonly systems?: string
  readonly swarm?: boolean
  readonly budget?: string
  readonly deadline?: number
  readonly workers?: number
  readonly queue?: string
  readonly out?: string
  readonly resume?: string
  readonly yes?: boolean
  readonly plot: CampaignMeasure
  readonly json?: boolean
  readonly language: Settings['language']
}

const gridHelp = `
A setting is any path of the experiment: nodes, config.electionTimeoutMs, workload.clients, durationSeconds, faults[0].atMs;
or loss (percent) or delay (milliseconds) on all links for the whole run. Every seed runs with every combination of values.`

export function addCampaign({ program, terminal, signal, end }: Bar): void {
  program
    .command('campaign')
    .description(
      'Many simulated runs of an experiment: every seed with every combination of settings. Exit code: 0 all promises kept, 2 a violation, 3 unknown, 1 bad input or a Redis that is gone, 130 stopped.',
    )
    .argument('[experiment]', 'an experiment file (JSON), or the id of a preset')
    .option('--seeds <range>', 'the first and the last seed, like 1..100')
    .option(
      '--grid <setting=values>',
      'a setting and its values, like nodes=3,5,7; more than once',
      collected,
      [],
    )
    .option('--systems <ids>', 'the same clients and faults against each of these systems')
    .option('--swarm', 'each seed also draws which random faults are on and how dense they come')
    .addOption(budgetOption())
    .option(
      '--deadline <ms>',
      "availability deadline of all cells; default: the experiment's, else the largest default among the cells",
      numeric,
    )
    .option('--workers <number>', 'threads that work at the same time; without: one a core', numeric)
    .option(
      '--queue <address>',
      'have the runs carried out by the campaign-workers of this Redis, like redis://host:6379/0 (password: FAULTLINE_REDIS_PASSWORD)',
    )
    .option('--out <file>', 'keep what is done in this file, so that the campaign can go on after any end')
    .option('--resume <file>', 'show the campaign in this file, and add its missing runs')
    .option('--yes', `also more than ${runsUnasked} runs`)
    .addOption(
      new Option('--plot <measure>', 'what is drawn over the settings')
        .choices(campaignMeasures)
        .default('availability'),
    )
    .option(
      '--json',
      'print one JSON document: seeds, passed, failed, unknown, deadlineMs, earlierDefinition, otherBuild, groups, measures, cells, seconds, workers',
    )
    .addOption(languageOption())
    .addHelpText('after', gridHelp)
    .action(async (source: string | undefined, flags: CampaignFlags) =>
      end(await campaignCommand(source, flags, terminal, signal)),
    )
}

async function campaignCommand(
  source: string | undefined,
  flags: CampaignFlags,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<number> {
  const workers = checkedWorkers(flags.workers)
  if (flags.queue === undefined) return carriedOut(source, flags, { workers }, terminal, signal)
  if (workers !== undefined)
    throw new Refusal(
      phrase`--workers: with --queue each campaign-worker has its own, expected one of the two`,
    )
  const queue = await queueAt(flags.queue, terminal, signal)
  try {
    return await carriedOut(source, flags, { crew: queue.crew }, terminal, signal)
  } finally {
    queue.close()
  }
}

async function carriedOut(
  source: string | undefined,
  flags: CampaignFlags,
  crew: Pick<CampaignOptions, 'crew' | 'workers'>,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<number> {
  const { resume } = flags
  const campaign = resume === undefined ? begun(source, flags, terminal) : resumed(resume, source, flags)
  const begunMs = performance.now()
  try {
    await campaign.run({ ...crew, signal, onProgress: progressLine(terminal) }).catch((error: unknown) => {
      // Whatever ends it early, what is done counts.
      if (!(error instanceof Refusal)) throw error
      terminal.tell(`faultline: ${visibleLine(speak(error.sentence, flags.language))}\n`)
    })
    if (terminal.isInteractive) terminal.tell('\n')
    const seconds = (performance.now() - begunMs) / 1000
    const code = tellResult(campaign, { ...flags, seconds }, terminal)
    return code === exitCodes.stopped && signal?.aborted !== true ? exitCodes.badInput : code
  } finally {
    campaign.close()
  }
}

function tellResult(
  { plan, result }: Campaign,
  flags: CampaignFlags & { readonly seconds: number },
  terminal: Terminal,
): number {
  const { language, seconds, queue } = flags
  // Nobody knows how many have worked for a queue.
  const workers = queue === undefined ? (flags.workers ?? coreCount) : null
  const report = campaignReport(plan, result, language, shellCommand)
  if (flags.json === true) printJson(terminal, { ...report, seconds, workers })
  else for (const line of campaignLines(report, flags.plot)) terminal.out(`${visibleLine(line)}\n`)
  if (result.runs < result.of) {
    if (!result.otherBuild) tellStopped(result, flags, terminal)
    return exitCodes.stopped
  }
  return result.failed > 0 ? exitCodes.illegal : result.unknown > 0 ? exitCodes.unknown : exitCodes.ok
}

/** More runs are begun only when somebody says so. */
const runsUnasked = 100_000

function begun(source: string | undefined, flags: CampaignFlags, terminal: Terminal): Campaign {
  const { systems, seeds, grid, budget, deadline, swarm = false, workers, out = null, yes } = flags
  const named = source ?? (systems === undefined ? undefined : 'same-storm')
  if (named === undefined)
    throw new Refusal(phrase`experiment: missing, expected a file, a preset or --systems`)
  const presets = readPresets((sentence) => terminal.tell(`faultline: left out: ${sentence}\n`))
  // As a setting it stands in the table, and in the command that shows a run.
  const within = budget === undefined ? [] : [`budget=${budget}`]
  const axes = [...(systems === undefined ? [] : [`protocol=${systems}`]), ...within, ...grid].map(axisOf)
  if (deadline !== undefined && axes.some(({ path }) => path === 'deadlineMs'))
    throw new Refusal(phrase`--deadline: the grid varies deadlineMs, expected only one of the two`)
  const plan = {
    experiment: {
      ...namedExperiment(named, presets),
      ...(deadline !== undefined && { deadlineMs: guarded(deadlineGuard, deadline, '--deadline') }),
    },
    source: named,
    grid: axes,
    seeds: rangeOf(seeds),
    swarm,
  }
  warnOfChangedMeaning({ source: named, language: flags.language }, plan.experiment, terminal)
  const count = runCountOf(plan)
  if (count <= runsUnasked || yes === true) return Campaign.begin(plan, out)
  const span = spanText(estimatedSeconds(plan, workers))
  throw new Refusal(
    cellCountOf(plan) > cellsMax
      ? phrase`${count} runs would take about ${span} here, expected --yes and a grid of at most ${cellsMax} cells.`
      : phrase`${count} runs would take about ${span} here, expected at most ${runsUnasked}, or --yes.`,
  )
}

function resumed(
  path: string,
  source: string | undefined,
  { seeds, systems, grid, swarm, budget, deadline, out }: CampaignFlags,
) {
  const isOther =
    [source, seeds, systems, swarm, budget, deadline, out].some((one) => one !== undefined) || grid.length > 0
  if (isOther)
    throw new Refusal(
      phrase`--resume: the file has its experiment, seeds and settings, expected no others beside it.`,
    )
  return Campaign.resume(path)
}

function rangeOf(text = ''): { from: number; upTo: number } {
  const [, from, upTo] = /^(\d+)\.\.(\d+)$/.exec(text) ?? []
  if (from === undefined) throw new Refusal(phrase`--seeds: "${text}" is no range, expected one like 1..100`)
  return { from: Number(from), upTo: Number(upTo) }
}

/** On a terminal one line that changes; in a log a line now and then. */
function progressLine(terminal: Terminal): (progress: CampaignProgress) => void {
  let toldMs = -Infinity
  return ({ done, of, failed, perSecond }) => {
    const nowMs = performance.now()
    if (done < of && nowMs - toldMs < (terminal.isInteractive ? 100 : 2_000)) return
    toldMs = nowMs
    const rate =
      perSecond === null
        ? ''
        : `, ${perSecond.toFixed(1)} a second, ${spanText((of - done) / perSecond)} left`
    const line = `${done} of ${of} runs, ${failed} failed${rate}`
    terminal.tell(terminal.isInteractive ? `\r${line.padEnd(78)}` : `${line}\n`)
  }
}

function tellStopped({ runs, of }: CampaignResult, { out, resume }: CampaignFlags, terminal: Terminal): void {
  const path = out ?? resume
  const further =
    path === undefined
      ? 'Nothing was kept: with --out it could go on.'
      : `It goes on with: ${shellCommand(['campaign', '--resume', path])}`
  terminal.tell(`faultline: stopped after ${runs} of ${of} runs. ${further}\n`)
}

function spanText(seconds: number): string {
  if (seconds < 90) return `${Math.ceil(seconds)} s`
  if (seconds < 90 * 60) return `${Math.round(seconds / 60)} min`
  return seconds < 48 * 3_600 ? `${Math.round(seconds / 3_600)} h` : `${Math.round(seconds / 86_400)} days`
}
