import { Option, type Command } from 'commander'
import { pathExists } from '#platform/files.ts'
import { UserError } from '../../../contract/user-error.ts'
import {
  parseMapOption,
  readMapping,
  numberReadings,
  withMapping,
  type Mapping,
  type NumberReading,
} from '../host/user-mapping.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import {
  eventOrders,
  historyFormatNames,
  checkDefaults,
  openDefaults,
  type HistoryOpenOptions,
} from '../host/history-check.ts'
import { exportFormats, type ExportFormat } from '../host/history-export.ts'
import { checkCommand, type CheckCommand } from './check-command.ts'
import type { CommandContext } from '../../../cli/command-context.ts'
import { expandPatterns } from '../../../cli/path-patterns.ts'
import { convertCommand } from './convert-command.ts'
import { modelsCommand } from './models-command.ts'
import { mebibytes, milliseconds, seconds } from '../../../cli/option-values.ts'

interface ReadFlags {
  readonly format: HistoryOpenOptions['format']
  readonly memory: number
  readonly keyed: HistoryOpenOptions['keyed']
  readonly lenient?: boolean
  readonly strict?: boolean
  readonly order: HistoryOpenOptions['order']
  readonly numbers: NumberReading
  readonly clockSkew?: number
  readonly map?: Mapping
  readonly pattern?: readonly string[]
  readonly mapping?: string
  readonly saveMapping?: string
}
interface CheckFlags extends ReadFlags {
  readonly model: string
  readonly check?: string
  readonly level?: string
  readonly initial?: string
  readonly timeout: number
  readonly json?: boolean
  readonly language: CheckCommand['language']
}
interface ConvertFlags extends ReadFlags {
  readonly to?: ExportFormat
  readonly force?: boolean
  readonly perKey?: boolean
  readonly language: CheckCommand['language']
}

/** Adds the commands for recorded histories. */
export function addHistoryCommands(context: CommandContext): void {
  const { program, terminal, end } = context
  addCheckCommand(context)
  addConvertCommand(context)
  program
    .command('models')
    .option('--json', 'help.common.json')
    .action((flags: Pick<CheckFlags, 'json' | 'language'>) => end(modelsCommand(flags, terminal)))
}

function addCheckCommand({ program, terminal, signal, end }: CommandContext): void {
  addReadOptions(program.command('check'))
    .argument('<file...>', 'help.check.file')
    .option('--clock-skew <time>', 'help.check.clockSkew', milliseconds)
    .option('--model <model>', 'help.check.model', checkDefaults.model)
    .option('--check <names>', 'help.check.check')
    .option('--level <level>', 'help.check.level')
    .option('--initial <value>', 'help.check.initial')
    .option('--timeout <time>', 'help.check.timeout', parseTimeout, checkDefaults.budgetSeconds)
    .option('--json', 'help.common.json')
    .action(async (files: string[], flags: CheckFlags) => {
      const { model, check, level, initial, timeout, json, language } = flags
      const command: CheckCommand = {
        words: program.args,
        files: expandPatterns(files),
        opening: readOptionsOf(flags),
        model,
        checks: check === undefined ? null : check.split(',').map((name) => name.trim()),
        level: level ?? null,
        initial: initial ?? null,
        budgetSeconds: timeout,
        json,
        language,
        saveMapping: flags.saveMapping,
      }
      end(await checkCommand(command, terminal, process.stdin, signal))
    })
}

function parseTimeout(text: string): number {
  const budgetSeconds = seconds(text)
  if (budgetSeconds > 0 && budgetSeconds <= 1_000_000) return budgetSeconds
  throw new UserError(textFor('history.timeBudgetOutOfRange', { budgetSeconds }))
}

function addConvertCommand({ program, terminal, signal, end }: CommandContext): void {
  addReadOptions(program.command('convert'))
    .argument('<file>', 'help.convert.file')
    .argument('<out>', 'help.convert.out')
    .addOption(new Option('--to <format>', 'help.convert.to').choices([...exportFormats]))
    .option('--per-key', 'help.convert.perKey')
    .option('--force', 'help.convert.force')
    .action(async (file: string, out: string, flags: ConvertFlags) => {
      const { to, force, perKey, language, saveMapping } = flags
      const command = {
        words: program.args,
        files: [file],
        opening: readOptionsOf(flags),
        out,
        to,
        force,
        perKey,
        language,
        saveMapping,
      }
      end(await convertCommand(command, terminal, process.stdin, signal))
    })
}

/** Options override the mapping file. */
function readOptionsOf(flags: ReadFlags): HistoryOpenOptions {
  const {
    format,
    keyed,
    lenient = false,
    strict: isStrict = false,
    memory,
    order,
    numbers,
    clockSkew = 0,
    map,
    pattern: patterns,
    mapping,
    saveMapping: out,
  } = flags
  if (!(clockSkew >= 0))
    throw new UserError(problemAt('--clock-skew', textFor('logFormat.clockSkewOutOfRange', { clockSkew })))
  if (out !== undefined && out !== mapping && pathExists(out))
    throw new UserError(problemAt(out, textFor('logFormat.mappingFileExists')))
  const opening = {
    ...openDefaults,
    format,
    keyed,
    lenient,
    isStrict,
    memoryMb: memory,
    clockSkewMs: clockSkew,
  }
  const flagMapping = {
    ...map,
    ...(patterns && { patterns }),
    ...(order !== 'auto' && { order }),
    ...(numbers !== 'auto' && { numbers }),
  }
  return withMapping(withMapping(opening, mapping === undefined ? {} : readMapping(mapping)), flagMapping)
}

/** Adds the options shared by all commands that read a history. */
function addReadOptions(command: Command): Command {
  return command
    .addOption(
      new Option('--format <format>', 'help.common.format')
        .choices(['auto', ...historyFormatNames])
        .default('auto'),
    )
    .addOption(
      new Option('--keyed <answer>', 'help.common.keyed').choices(['auto', 'yes', 'no']).default('auto'),
    )
    .addOption(new Option('--order <order>', 'help.common.order').choices([...eventOrders]).default('auto'))
    .option('--map <column=field>', 'help.common.map', parseMapOption)
    .option('--pattern <regexp>', 'help.common.pattern', (text, earlier?: string[]) => [
      ...(earlier ?? []),
      text,
    ])
    .option('--mapping <file>', 'help.common.mapping')
    .option('--save-mapping <file>', 'help.common.saveMapping')
    .addOption(
      new Option('--numbers <reading>', 'help.common.numbers').choices([...numberReadings]).default('auto'),
    )
    .option('--strict', 'help.common.strict')
    .option('--lenient', 'help.common.lenient')
    .option('--memory <MiB>', 'help.common.memory', mebibytes, openDefaults.memoryMb)
}
