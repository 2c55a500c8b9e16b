import { Command, CommanderError } from 'commander'
import { UserError } from '../contract/user-error.ts'
import { languageOf, type Language } from '../core/text/language.ts'
import { textFor, type CatalogueText } from '../core/text/catalogue-text.ts'
import { formatText } from '../core/text/format.ts'
import { diskReadProblem } from '../platform/disk-problem.ts'
import { provideLocales } from '../platform/node/locales.ts'
import { appVersion } from '../platform/node/shipped.ts'
import { dataOption, languageOption, type CommandContext, type CommandGroup } from './command-context.ts'
import {
  addDetectorsCommand,
  addListCommands,
  addRecordedRunCommands,
  addReportCommand,
  addRunCommand,
  addRunsCommand,
  addServeCommand,
  addStormCommands,
} from './command-definitions.ts'
import { addHelp, commandsOf } from './command-help.ts'
import { exitCodes } from './exit-code.ts'
import { makeLenient } from './option-values.ts'
import { parserError } from './parser-errors.ts'
import type { RawTerminal } from './output/terminal.ts'
import { escapingTerminal, escapeLine, noticeText } from './output/visible-text.ts'
import { tools } from './tools.ts'

provideLocales()

/** The commands, by the function that declares them. Each module is imported on demand. */
const commandGroups: readonly CommandGroup[] = [
  [['run'], () => addRunCommand],
  [['test', 'init'], async () => (await import('./protocols/test-options.ts')).addTestCommands],
  [['presets', 'protocols'], () => addListCommands],
  [['schema'], async () => (await import('./run/schema-command.ts')).addSchemaCommand],
  [['serve'], () => addServeCommand],
  [['runs'], () => addRunsCommand],
  [['report'], () => addReportCommand],
  [['replay', 'moment', 'branches', 'compare'], () => addRecordedRunCommands],
  [['causes'], async () => (await import('./inspect/causes-command.ts')).addCausesCommand],
  [['branch'], async () => (await import('./inspect/branch-command.ts')).addBranchCommand],
  [['shrink'], async () => (await import('./inspect/shrink-command.ts')).addShrinkCommand],
  [['explore'], async () => (await import('./inspect/explore-command.ts')).addExploreCommand],
  [['recover'], async () => (await import('./inspect/recover-command.ts')).addRecoverCommand],
  [['campaign'], async () => (await import('./campaigns/campaign-command.ts')).addCampaignCommand],
  [['storms', 'storm', 'detection'], () => addStormCommands],
  [['detectors'], () => addDetectorsCommand],
  [['theory'], async () => (await import('./campaigns/theory-command.ts')).addTheoryCommand],
  [['labs'], async () => (await import('./labs/labs-command.ts')).addLabsCommand],
  ...tools.flatMap((tool) => tool.commands),
]

/**
 * Runs one command and returns its exit code. Bad input becomes a one-line message on stderr; a bug keeps its stack
 * trace.
 */
export async function runCommandLine(
  parameters: readonly string[],
  terminal: RawTerminal,
  signal?: AbortSignal,
): Promise<number> {
  let code: number = exitCodes.ok
  const context = {
    terminal: escapingTerminal(terminal),
    signal,
    end: (exitCode: number) => (code = exitCode),
  }
  const program = await createProgram(parameters, context)
  const started: Command[] = []
  program.hook('preAction', (_, command) => {
    started.push(command)
    const { data } = program.opts<{ data?: string }>()
    if (data !== undefined) process.env.FAULTLINE_DATA = data
  })
  const warnUser = (sentence: CatalogueText): void => {
    terminal.tell(noticeText(sentence, findLanguage(parameters)))
  }
  try {
    await program.parseAsync([...parameters], { from: 'user' })
    return code
  } catch (error) {
    if (signal?.aborted === true) {
      if (terminal.isInteractive) terminal.tell('\n')
      warnUser(textFor('cli.interruptedNothingSaved'))
      return exitCodes.stopped
    }
    // Commander also throws after --help and --version.
    if (error instanceof CommanderError) {
      if (isUnknownName(error.message))
        context.terminal.err(await unknownNameError(error, program, context, findLanguage(parameters)))
      return error.exitCode === 0 ? exitCodes.ok : exitCodes.badInput
    }
    // The system may refuse any path that a command merely looks at. Writes report their own errors.
    const path = (error as NodeJS.ErrnoException | null)?.path
    const problem = typeof path === 'string' ? diskReadProblem(error, path) : error
    if (!(problem instanceof UserError)) throw error
    const { wrongInputError } = await import('./wrong-command.ts')
    warnUser((started[0] && wrongInputError(started[0])) ?? problem.sentence)
    return exitCodes.badInput
  }
}

function isUnknownName(message: string): boolean {
  return /^error: unknown (?:command|option) /.test(message)
}

/** Commander's error, with a lead to the right command before its suggestion by spelling. */
async function unknownNameError(
  { code, message }: CommanderError,
  program: Command,
  context: Omit<CommandContext, 'program'>,
  language: Language,
): Promise<string> {
  const { unknownCommandLead, unknownOptionLead } = await import('./wrong-command.ts')
  const command = program.commands.find((candidate) => candidate.name() === program.args[0])
  const word = /'(.*)'/.exec(message)?.[1] ?? ''
  const lead =
    command === undefined
      ? unknownCommandLead(program.args)
      : code === 'commander.unknownOption' && command.commands.length === 0
        ? await unknownOptionLead(word, command, (await createProgram([], context)).commands)
        : null
  const [first, ...spelling] = parserError(message, language).split('\n')
  const leads = lead === null ? [] : [escapeLine(formatText(lead.text, language))]
  return `${[first, ...leads, ...(lead?.isCertain === true ? [] : spelling)].join('\n')}\n`
}

/** Creates the parser and registers only the commands that these arguments may need. */
export async function createProgram(
  parameters: readonly string[],
  context: Omit<CommandContext, 'program'>,
): Promise<Command> {
  const language = findLanguage(parameters)
  const program = new Command('faultline')
    .description('help.faultline.description')
    .version(appVersion(), '-V, --version', 'help.faultline.version')
    .helpOption('-h, --help', 'help.common.help')
    .addOption(dataOption())
    .exitOverride()
    .configureOutput({
      writeOut: (text) => context.terminal.out(text),
      writeErr: (text) => context.terminal.err(text),
      // `runCommandLine` reports an unknown name, because finding a lead needs modules that are imported on demand.
      outputError: (text, write) => (isUnknownName(text) ? undefined : write(parserError(text, language))),
    })
  // The overview and the suggestions for a misspelled command need every group.
  const matchingGroups = commandGroups.filter(([names]) => names.includes(parameters[0] ?? ''))
  for (const [, load] of matchingGroups.length > 0 ? matchingGroups : commandGroups) {
    const add = await load()
    await add({ program, ...context })
  }
  program.options.forEach(makeLenient)
  for (const [, command] of commandsOf(program)) {
    command.addOption(languageOption())
    for (const parameter of [...command.options, ...command.registeredArguments]) makeLenient(parameter)
  }
  addHelp(program, language)
  return program
}

/** Finds `--language` before parsing, because the help and the parser's own errors need it. */
export function findLanguage(parameters: readonly string[]): Language {
  const words = parameters.flatMap((word) => (word.startsWith('--language=') ? word.split('=') : word))
  const index = words.lastIndexOf('--language')
  return (index === -1 ? null : languageOf(words[index + 1] ?? '')) ?? 'en'
}
