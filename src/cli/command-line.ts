import { Command, CommanderError, InvalidArgumentError, Option } from 'commander'
import type { Settings } from '../contract/api.ts'
import { driverKinds, workloadKinds } from '../contract/guard/experiment-guard.ts'
import type { Preset } from '../contract/preset.ts'
import { Refusal } from '../contract/refusal.ts'
import { reportFormats, type ReportFormat } from '../contract/run.ts'
import { appVersion } from '../ground/node/shipped.ts'
import type { StormWish } from './storm-commands.ts'
import {
  budgetOption,
  collected,
  deadlineOption,
  languageOption,
  numeric,
  numerics,
  verboseOption,
  type Bar,
} from './command-bar.ts'
import { exitCodes } from './exit-code.ts'
import type { Terminal } from './terminal.ts'
import { guardedTerminal, visibleLine } from './visible-text.ts'

type Language = Settings['language']
type CommandGroup = readonly [names: readonly string[], add: (bar: Bar) => void | Promise<void>]

/** In the order of the help. The code of a command is loaded only when it is needed. */
const commandGroups: readonly CommandGroup[] = [
  [['run'], addRun],
  [['presets', 'protocols'], addLists],
  [['schema'], async (bar) => (await import('./schema-command.ts')).addSchema(bar)],
  [['report'], addReport],
  [['replay', 'moment', 'branches', 'compare'], addRecorded],
  [['recover'], async (bar) => (await import('./recover-command.ts')).addRecover(bar)],
  [['causes'], async (bar) => (await import('./causes-command.ts')).addCauses(bar)],
  [['branch'], async (bar) => (await import('./branch-command.ts')).addBranch(bar)],
  [['shrink'], async (bar) => (await import('./shrink-command.ts')).addShrink(bar)],
  [['explore'], async (bar) => (await import('./explore-command.ts')).addExplore(bar)],
  [['models', 'check', 'convert'], async (bar) => (await import('./check-options.ts')).addCheck(bar)],
  [['serve'], addServe],
  [['labs'], async (bar) => (await import('./labs-command.ts')).addLabs(bar)],
  [['campaign'], async (bar) => (await import('./campaign-command.ts')).addCampaign(bar)],
  [['campaign-worker'], async (bar) => (await import('./campaign-worker-command.ts')).addCampaignWorker(bar)],
  [['storms', 'storm', 'detection'], addStorms],
  [['detectors'], addDetectors],
]

/**
 * Runs one command and gives its exit code. What the lab refuses, and what cannot be understood, becomes one sentence
 * on stderr; a bug keeps its stack.
 */
export async function runCommandLine(
  parameters: readonly string[],
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  let code: number = exitCodes.ok
  let language: Language = 'en'
  const program = await commandLine(
    parameters[0] ?? '',
    guardedTerminal(terminal),
    signal,
    (ended) => (code = ended),
  )
  program.hook('preAction', (_, command) => {
    language = command.optsWithGlobals<Partial<ListFlags>>().language ?? language
    const { data } = program.opts<{ data?: string }>()
    if (data !== undefined) process.env.FAULTLINE_DATA = data
  })
  try {
    await program.parseAsync([...parameters], { from: 'user' })
    return code
  } catch (error) {
    if (signal?.aborted === true) {
      terminal.tell(`${terminal.isInteractive ? '\n' : ''}faultline: stopped, nothing was kept.\n`)
      return exitCodes.stopped
    }
    // The help and the version end this way too, well.
    if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.badInput
    if (!(error instanceof Refusal)) throw error
    const { speak } = await import('../core/words/speak.ts')
    terminal.tell(`faultline: ${visibleLine(speak(error.sentence, language))}\n`)
    return exitCodes.badInput
  }
}

async function commandLine(
  name: string,
  terminal: Terminal,
  signal: AbortSignal | undefined,
  end: (code: number) => void,
): Promise<Command> {
  const program = new Command('faultline')
    .description('A desktop laboratory for fault-tolerant distributed systems.')
    .version(appVersion())
    .addOption(dataOption())
    .exitOverride()
    .configureOutput({
      writeOut: (text) => terminal.out(text),
      writeErr: (text) => terminal.tell(text),
      outputError: (text, write) => write(text.replace(/^error: /, 'faultline: ')),
    })
  const bar = { program, terminal, signal, end }
  // The overview and the suggestions for a misspelt command need every group.
  const named = commandGroups.filter(([names]) => names.includes(name))
  for (const [, add] of named.length > 0 ? named : commandGroups) await add(bar)
  return program
}

function addRun({ program, terminal, signal, end }: Bar): void {
  program
    .command('run')
    .description(
      'Carry out an experiment. Exit code: 0 all checks ok, 2 a violation, 3 unknown, 1 bad input.',
    )
    .argument('<experiment>', 'an experiment file (JSON), or the id of a preset')
    .addOption(new Option('--driver <driver>', 'live or simulated').choices(driverKinds))
    .option('--seed <number>', 'the seed of everything random', numeric)
    .option('--duration <seconds>', 'how long the clients work', numeric)
    .option('--set <setting=value>', 'another setting, like nodes=3; more than once', collected, [])
    .option('--swarm', 'the seed also draws which random faults are on and how dense they come')
    .addOption(budgetOption())
    .addOption(deadlineOption())
    .addOption(verboseOption())
    .option('--out <file>', 'write the run to this run file (.faultline)')
    .option('--json', 'print one JSON document')
    .addOption(languageOption())
    .action(async (source: string, options: RunFlags) => {
      const { runCommand } = await import('./run-command.ts')
      end(await runCommand({ source, ...options }, await presetsFor(terminal), terminal, signal))
    })
}

function addLists({ program, terminal, end }: Bar): void {
  program
    .command('presets')
    .description('List the classic situations that are ready to run.')
    .option('--json', 'print one JSON document')
    .addOption(languageOption())
    .action(async (options: ListFlags) => {
      const { presetsCommand } = await import('./list-commands.ts')
      end(presetsCommand(await presetsFor(terminal), options, terminal))
    })
  program
    .command('protocols')
    .description('List the protocols with their fault models, settings and planted mistakes.')
    .option('--json', 'print one JSON document')
    .addOption(languageOption())
    .action(async (options: ListFlags) => {
      const { protocolsCommand } = await import('./list-commands.ts')
      end(protocolsCommand(options, terminal))
    })
}

function addReport({ program, terminal, signal, end }: Bar): void {
  program
    .command('report')
    .description('Write the report of a recorded run.')
    .argument('<run>', 'a run file, or the id of a run in the library')
    .addOption(
      new Option('--format <format>', 'the kind of report').choices([...reportFormats]).default('html'),
    )
    .option('--out <file>', 'where to write it; without: standard output')
    .option('--force', 'replace the file whatever it is, but never the run itself')
    .addOption(deadlineOption())
    .addOption(languageOption())
    .action(async (run: string, options: ReportFlags) => {
      const { reportCommand } = await import('./report-command.ts')
      end(await reportCommand({ run, ...options, signal }, terminal))
    })
}

function addRecorded({ program, terminal, signal, end }: Bar): void {
  const runText = 'a run file, or the id of a run in the library'
  program
    .command('replay')
    .description(
      'Carry a recorded run out again: a simulated one from its experiment; a live one is stepped again, node by node, from its recorded inputs. Exit code: 0 the same, 2 different, 1 bad input.',
    )
    .argument('<run>', runText)
    .option('--times <number>', 'how often', numeric, 1)
    .option('--anyway', 'report a difference even if another build recorded the run')
    .option('--json', 'print one JSON document: equal, fingerprint, times, firstDifference')
    .addOption(languageOption())
    .action(async (run: string, options: ReplayFlags) => {
      const { replayCommand } = await import('./recorded-commands.ts')
      end(await replayCommand({ run, ...options, signal }, terminal))
    })
  program
    .command('moment')
    .description(
      'What every node of a fully recorded run held at one moment: memory, log, tables, timers, messages.',
    )
    .argument('<run>', runText)
    .requiredOption('--at <seconds>', "since the run's start", numeric)
    .option('--json', 'print one JSON document: atUs, nodes, underWay, timers')
    .addOption(languageOption())
    .action(async (run: string, options: ListFlags & { at: number }) => {
      const { momentCommand } = await import('./recorded-commands.ts')
      end(await momentCommand({ run, ...options, signal }, terminal))
    })
  program
    .command('branches')
    .description('The branches that a run file remembers, as a tree.')
    .argument('<run>', runText)
    .option('--json', 'print one JSON document: run, branches')
    .addOption(languageOption())
    .action(async (run: string, options: ListFlags) => {
      const { branchesCommand } = await import('./recorded-commands.ts')
      end(await branchesCommand({ run, ...options }, terminal))
    })
  program
    .command('compare')
    .description('The first event in which two recorded runs differ, and their measures side by side.')
    .argument('<run>', runText)
    .argument('<other>', 'another one')
    .option('--json', 'print one JSON document: equal, firstDifference, runs')
    .addOption(languageOption())
    .action(async (run: string, other: string, options: ListFlags) => {
      const { compareCommand } = await import('./recorded-commands.ts')
      end(await compareCommand({ runs: [run, other], ...options, signal }, terminal))
    })
}

function addServe({ program, signal }: Bar): void {
  program
    .command('serve')
    .description('Open the lab for a browser, on this machine only.')
    .option('--port <number>', 'the port; without: any free one', numeric)
    .addOption(dataOption())
    .option('--open', 'open the browser, if there is one')
    .action(async ({ port, open }: ServeFlags) => {
      const { serve } = await import('../server/serve.ts')
      const args = [...(port === undefined ? [] : [`--port=${port}`]), ...(open === true ? ['--open'] : [])]
      await serve(args, signal ?? new AbortController().signal)
    })
}

function dataOption(): Option {
  return new Option('--data <folder>', 'the data folder').argParser((text) => {
    if (text === '') throw new InvalidArgumentError('It is empty.')
    return text
  })
}

function addStorms({ program, terminal, signal, end }: Bar): void {
  program
    .command('storms')
    .description('Random storms over the right protocols. Exit code: 0 no alarm, 2 an alarm, 1 bad input.')
    .argument('[protocols...]', 'ids; without: all')
    .option('--seeds <number>', 'how many storms each', numeric, 1000)
    .option('--from <number>', 'the first seed', numeric, 1)
    .addOption(generatorOption('2'))
    .addOption(workloadOption())
    .option('--disks', 'disks fail, lie and are damaged, too')
    .option('--json', 'print one JSON document')
    .action(async (protocols: string[], options: StormsFlags) => {
      const { stormsCommand } = await import('./storm-commands.ts')
      end(await stormsCommand({ protocols, ...options, signal }, terminal))
    })
  program
    .command('storm')
    .description('One storm again: what it was made of and what it brought to light.')
    .argument('<protocol>', 'its id')
    .argument('<seed>', 'the seed', numeric)
    .option('--mutant <name>', 'with this mistake planted')
    .addOption(generatorOption('2, or with --mutant the one that `detection` uses'))
    .addOption(workloadOption())
    .option('--disks', 'disks fail, lie and are damaged, too')
    .option('--json', 'print one JSON document')
    .action(async (protocol: string, seed: number, options: StormFlags) => {
      const { stormCommand } = await import('./storm-commands.ts')
      end(stormCommand({ protocol, seed, ...options }, terminal))
    })
  program
    .command('detection')
    .description(
      'Which check catches which planted mistake, and after how many storms. Exit code: 0 all caught without a false alarm, 2 not.',
    )
    .argument('[protocols...]', 'ids; without: all')
    .option('--seeds <number>', 'storms tried at most for each mistake', numeric, 1000)
    .option('--out <file>', 'write the table to this Markdown file')
    .option('--json', 'print one JSON document')
    .action(async (protocols: string[], options: DetectionFlags) => {
      const { detectionCommand } = await import('./storm-commands.ts')
      end(await detectionCommand({ protocols, ...options, signal }, terminal))
    })
}

function generatorOption(byDefault: string): Option {
  return new Option(
    '--generator <number>',
    `1: settings up to their defaults; 2: also larger settings, client policies, quick restarts and lasting partitions (default: ${byDefault})`,
  ).argParser((text) => {
    if (text !== '1' && text !== '2') throw new InvalidArgumentError('Allowed choices are 1, 2.')
    return Number(text)
  })
}

function workloadOption(): Option {
  return new Option(
    '--workload <kind>',
    'what clients ask for; without: drawn for each storm, transactions never',
  ).choices(workloadKinds)
}

function addDetectors({ program, terminal, signal, end }: Bar): void {
  program
    .command('detectors')
    .description(
      'Failure detectors in simulated groups: detection time, false suspicions and messages, beside the closed forms.',
    )
    .option('--nodes <numbers>', 'group sizes', numerics, [5, 10, 20, 50, 100])
    .option('--loss <percents>', 'how many messages are lost', numerics, [0, 5, 20])
    .option(
      '--seeds <number>',
      'trials for each row (fewer where a trial has thousands of pairs)',
      numeric,
      20,
    )
    .option('--json', 'print one JSON document')
    .action(async (options: DetectorsFlags) => {
      const { detectorsCommand } = await import('./detectors-command.ts')
      end(await detectorsCommand({ ...options, signal }, terminal))
    })
}

async function presetsFor(terminal: Terminal): Promise<readonly Preset[]> {
  const { readPresets } = await import('../host/shipped/presets.ts')
  return readPresets((sentence) => terminal.tell(`faultline: left out: ${sentence}\n`))
}

interface ListFlags {
  readonly json?: boolean
  readonly language: Language
}
interface RunFlags extends ListFlags {
  readonly driver?: string
  readonly seed?: number
  readonly duration?: number
  readonly set: readonly string[]
  readonly swarm?: boolean
  readonly budget?: string
  readonly deadline?: number
  readonly verbose?: boolean
  readonly out?: string
}
interface ReportFlags {
  readonly deadline?: number
  readonly format: ReportFormat
  readonly out?: string
  readonly force?: boolean
  readonly language: Language
}
interface ReplayFlags extends ListFlags {
  readonly times: number
  readonly anyway?: boolean
}
interface ServeFlags {
  readonly port?: number
  readonly open?: boolean
}
interface StormFlags extends StormWish {
  readonly mutant?: string
  readonly json?: boolean
}
interface StormsFlags extends StormWish {
  readonly seeds: number
  readonly from: number
  readonly json?: boolean
}
interface DetectionFlags {
  readonly seeds: number
  readonly out?: string
  readonly json?: boolean
}
interface DetectorsFlags {
  readonly nodes: readonly number[]
  readonly loss: readonly number[]
  readonly seeds: number
  readonly json?: boolean
}
