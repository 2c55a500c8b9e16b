import { Option, type Command } from 'commander'
import { deadlineGuard } from '../contract/guard/experiment-guard.ts'
import { validateWith } from '../contract/guard/validate.ts'
import { UserError } from '../contract/user-error.ts'
import { faultBudgetKinds } from '../core/model/results/budget.ts'
import { generatorVersions } from '../core/model/settings/generator.ts'
import { languages, type Language } from '../core/text/language.ts'
import { problemAt, textFor } from '../core/text/catalogue-text.ts'
import { choiceOf, milliseconds } from './option-values.ts'
import type { Terminal } from './output/terminal.ts'

/** The context of a command; `end` receives its exit code. */
export interface CommandContext {
  readonly program: Command
  readonly terminal: Terminal
  readonly signal: AbortSignal | undefined
  readonly end: (code: number) => void
}

type AddCommands = (context: CommandContext) => void | Promise<void>

/** The names of some commands, and how to load the function that declares them. */
export type CommandGroup = readonly [names: readonly string[], load: () => AddCommands | Promise<AddCommands>]

export function budgetOption(): Option {
  return new Option('--budget <label>', 'help.common.budget').choices(faultBudgetKinds)
}

export function deadlineOption(description = 'help.common.deadline'): Option {
  return new Option('--deadline <ms>', description).argParser((text) =>
    validateWith(deadlineGuard, milliseconds(text)),
  )
}

export function verboseOption(): Option {
  return new Option('--verbose', 'help.common.verbose')
}

export function generatorOption(description: string): Option {
  return new Option('--generator <number>', description).argParser((text) =>
    Number(choiceOf(text, generatorVersions.map(String))),
  )
}

export function languageOption(): Option {
  return new Option('--language <language>', 'help.common.language').choices(languages).default('en')
}

/** The value of `--language`, unless it is only the default. */
export function chosenLanguageOf(command: Command): Language | undefined {
  return command.getOptionValueSource('language') === 'default'
    ? undefined
    : command.opts<{ language: Language }>().language
}

export function dataOption(): Option {
  return new Option('--data <folder>', 'help.common.data').argParser((text) => {
    if (text === '') throw new UserError(textFor('cli.emptyFolderName'))
    return text
  })
}

export function validateWorkers(workers: number | undefined): number | undefined {
  if (workers !== undefined && !(Number.isInteger(workers) && workers >= 1 && workers <= 256))
    throw new UserError(problemAt('--workers', textFor('campaigns.workersOutOfRange', { workers })))
  return workers
}
