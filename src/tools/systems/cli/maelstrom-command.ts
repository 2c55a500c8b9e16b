/**
 * Declares `faultline maelstrom test` and `serve`. The flags have the same names as Maelstrom's wherever an equivalent
 * exists.
 */
import { Option, type Command } from 'commander'
import { UserError } from '../../../contract/user-error.ts'
import {
  latencyDistributions,
  maelstromDefaults,
  maelstromRanges as ranges,
  maelstromWorkloads,
  nemeses,
  topologies,
} from '../../../core/model/external/maelstrom-settings.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import {
  chosenLanguageOf,
  dataOption,
  verboseOption,
  type CommandContext,
} from '../../../cli/command-context.ts'
import type { MaelstromFlags } from './maelstrom-test.ts'
import { warn } from '../../../cli/output/notice.ts'
import { choiceOf, listOf, milliseconds, numeric, seconds } from '../../../cli/option-values.ts'

interface ServeFlags {
  readonly store: string
  readonly port?: number
  readonly open?: boolean
}

/** Flags of Maelstrom and Jepsen that have no counterpart here. */
const unsupportedFlags = [
  '--nodes-file',
  '--no-ssh',
  '--username',
  '--password',
  '--ssh-private-key',
  '--strict-host-key-checking',
  '--leave-db-running',
  '--logging-json',
]

/** Matches a flag that starts with a typographic dash, as pasted from a word processor or a web page. */
const typographicDash = /^[\u2010-\u2015\u2212]+-?[a-z]/

export function addMaelstromCommand({ program, terminal, signal, end }: CommandContext): void {
  /** The arguments before `--`. */
  let ownArgs: readonly string[] = []
  const maelstrom = program.command('maelstrom').hook('preSubcommand', ({ args }) => {
    ownArgs = args.includes('--') ? args.slice(0, args.indexOf('--')) : [...args]
    refuseUnsupported(ownArgs)
  })
  const test = maelstrom
    .command('test')
    .argument('[args...]', 'help.maelstromTest.args')
    .requiredOption('--bin <file>', 'help.maelstromTest.bin')
  const settings = settingOptions()
  for (const option of settings) test.addOption(option)
  test
    .addOption(
      new Option('--experiment <file>', 'help.maelstromTest.experiment').conflicts([
        'timeout',
        ...settings.map((option) => option.attributeName()),
      ]),
    )
    .addOption(
      new Option('--test-count <number>', 'help.maelstromTest.testCount')
        .argParser(integerInRange({ min: 1, max: 1_000_000 }))
        .default(1),
    )
    .addOption(storeOption('help.maelstromTest.store'))
    .option('--no-store', 'help.maelstromTest.noStore')
    .option('--log-net-send', 'help.maelstromTest.logNetSend')
    .option('--log-net-recv', 'help.maelstromTest.logNetRecv')
    .option('--log-stderr', 'help.maelstromTest.logStderr')
    .addOption(verboseOption())
    .option('-o, --out <file>', 'help.common.out')
    .option('--json', 'help.common.json')
    .action(async (args: string[], _flags: MaelstromFlags, command: Command) => {
      const { maelstromTest } = await import('./maelstrom-test.ts')
      const flags = command.optsWithGlobals<MaelstromFlags>()
      for (const word of args.filter((arg) => ownArgs.includes(arg) && typographicDash.test(arg)))
        warn(terminal, textFor('maelstrom.typographicDash', { word }), flags.language)
      end(await maelstromTest(flags, args, terminal, signal))
    })
  maelstrom
    .command('serve')
    .addOption(storeOption('help.maelstromServe.store'))
    .option('-p, --port <number>', 'help.common.port', numeric)
    .addOption(dataOption())
    .option('--open', 'help.common.open')
    .action(async ({ store, port, open }: ServeFlags, command: Command) => {
      const runFile = (await import('./maelstrom-store.ts')).latestRunIn(store)
      if (runFile === null) throw new UserError(problemAt(store, textFor('maelstrom.noSavedTest')))
      const { serve } = await import('../../../server/serve.ts')
      const args = [...(port === undefined ? [] : [`--port=${port}`]), ...(open === true ? ['--open'] : [])]
      await serve(args, signal ?? new AbortController().signal, {
        runFile,
        chosenLanguage: chosenLanguageOf(command),
      })
    })
}

function storeOption(description: string): Option {
  return new Option('--store <folder>', description).env('FAULTLINE_STORE').default('store')
}

function settingOptions(): Option[] {
  const option = <T>(flags: string, description: string, parse: (text: string) => T, value?: T): Option => {
    const created = new Option(flags, description).argParser(parse)
    return value === undefined ? created : created.default(value)
  }
  const choice = (flags: string, description: string, choices: readonly string[], value: string): Option =>
    new Option(flags, description).choices(choices).default(value)
  const parseNames = listOf((name) => name.trim())
  return [
    choice(
      '-w, --workload <name>',
      'help.maelstromTest.workload',
      maelstromWorkloads,
      maelstromDefaults.workload,
    ),
    option('--node-count <number>', 'help.maelstromTest.nodeCount', integerInRange(ranges.nodeCount)),
    option('--nodes <names>', 'help.maelstromTest.nodes', parseNames),
    new Option('-n, --node <name>', 'help.maelstromTest.node').argParser(
      (name, previous: string[] | undefined) => [...(previous ?? []), name],
    ),
    option('--time-limit <seconds>', 'help.common.duration', inRange(seconds, ranges.timeLimit), 60),
    option('--rate <number>', 'help.maelstromTest.rate', inRange(numeric, ranges.rate), 5),
    option('--concurrency <number>', 'help.maelstromTest.concurrency', parseConcurrency, '1n'),
    option(
      '--latency <ms>',
      'help.maelstromTest.latency',
      inRange(milliseconds, ranges.latency),
      maelstromDefaults.latencyMs,
    ),
    choice(
      '--latency-dist <type>',
      'help.maelstromTest.latencyDist',
      latencyDistributions,
      maelstromDefaults.latencyDistribution,
    ),
    choice('--topology <name>', 'help.maelstromTest.topology', topologies, maelstromDefaults.topology),
    option('--nemesis <faults>', 'help.maelstromTest.nemesis', (text) =>
      parseNames(text).map((name) => choiceOf(name, nemeses)),
    ),
    option(
      '--nemesis-interval <seconds>',
      'help.maelstromTest.nemesisInterval',
      inRange(seconds, ranges.nemesisInterval),
      10,
    ),
    option('--consistency-models <models>', 'help.maelstromTest.consistencyModels', parseNames),
    option('--availability <fraction>', 'help.maelstromTest.availability', (text) =>
      text === 'total' ? 1 : inRange(numeric, ranges.availability)(text),
    ),
    option('--key-count <number>', 'help.maelstromTest.keyCount', integerInRange(ranges.keyCount), 10),
    option(
      '--max-txn-length <number>',
      'help.maelstromTest.maxTxnLength',
      integerInRange(ranges.maxTxnLength),
      maelstromDefaults.maxTxnLength,
    ),
    option(
      '--max-writes-per-key <number>',
      'help.maelstromTest.maxWritesPerKey',
      integerInRange(ranges.maxWritesPerKey),
      maelstromDefaults.maxWritesPerKey,
    ),
    option(
      '--recovery-time <seconds>',
      'help.maelstromTest.recoveryTime',
      inRange(seconds, ranges.recoveryTime),
      maelstromDefaults.recoveryMs / 1000,
    ),
    option(
      '--seed <number>',
      'help.maelstromTest.seed',
      integerInRange({ min: 0, max: Number.MAX_SAFE_INTEGER }),
    ),
  ]
}

/** Rejects unsupported Maelstrom flags before parsing, because the parser would suggest an unrelated flag instead. */
function refuseUnsupported(ownArgs: readonly string[]): void {
  const flag = ownArgs.map((word) => word.split('=')[0]!).find((name) => unsupportedFlags.includes(name))
  if (flag !== undefined) throw new UserError(problemAt(flag, textFor('maelstrom.unsupportedFlag')))
}

interface Range {
  readonly min: number
  readonly max: number
}

function inRange(parse: (text: string) => number, { min, max }: Range): (text: string) => number {
  return (text) => {
    const value = parse(text)
    if (value >= min && value <= max) return value
    throw new UserError(textFor('validation.outOfRange', { value, min, max }))
  }
}

function integerInRange({ min, max }: Range): (text: string) => number {
  return (text) => {
    const value = inRange(numeric, { min, max })(text)
    if (Number.isInteger(value)) return value
    throw new UserError(textFor('validation.notWholeNumberInRange', { value, min, max }))
  }
}

function parseConcurrency(text: string): string {
  if (/^[1-9]\d*n?$/.test(text)) return text
  throw new UserError(textFor('cli.invalidValue', { text, example: '10, 2n' }))
}
