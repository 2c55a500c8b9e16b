import { join } from 'node:path'
import type { Command } from 'commander'
import type { Settings } from '../contract/api.ts'
import { phrase } from '../core/model/sentence.ts'
import { speak } from '../core/i18n/speak.ts'
import { isFolder } from '../platform/node/files.ts'
import { LabRefusal } from '../host/labs/lab-refusal.ts'
import { labFileName, readLab } from '../host/labs/labs.ts'
import { languageOption, type Bar } from './command-bar.ts'
import { exitCodes } from './exit-code.ts'
import { labsFor } from './known-labs.ts'
import { addLabsCheck } from './labs-check-command.ts'
import { warn } from './notice.ts'
import { printJson, type Terminal } from './terminal.ts'

interface ListFlags {
  readonly json?: boolean
  readonly language: Settings['language']
}

export function addLabs(bar: Bar): void {
  const { program, terminal, end } = bar
  const labsOf = program
    .command('labs')
    .description('List the guided labs.')
    .option('--json', 'print JSON')
    .addOption(languageOption())
    .action((options: ListFlags) => end(listLabs(labsFor(terminal, options.language), options, terminal)))
  addLabsCheck(labsOf, bar)
  labsOf
    .command('check-file')
    .description('Validate a lab that you wrote, and print each problem with its location.')
    .argument('<lab>', 'a lab.json, or its folder')
    .addOption(languageOption())
    .action((path: string, _options: ListFlags, command: Command) =>
      end(checkFile(path, command.optsWithGlobals<ListFlags>().language, terminal)),
    )
}

function listLabs(
  labs: ReturnType<typeof labsFor>,
  { json, language }: ListFlags,
  terminal: Terminal,
): number {
  const cards = labs.map(({ id, title, belief, summary, minutes, languages, needs, steps }) => {
    const named = steps.map((step) => ({ id: step.id, kind: step.kind }))
    return { id, title, belief, summary, minutes, languages, needs, steps: named }
  })
  if (json === true) printJson(terminal, cards)
  else
    for (const { id, title, summary, minutes, steps } of cards) {
      const experiments = steps.filter((step) => step.kind === 'experiment').map((step) => step.id)
      terminal.out(`${id} (${minutes} min)\n  ${title[language]}: ${summary[language]}\n`)
      terminal.out(`  ${speak(phrase`experiments`, language)}: ${experiments.join(', ')}\n`)
    }
  return exitCodes.ok
}

function checkFile(path: string, language: Settings['language'], terminal: Terminal): number {
  try {
    const { id, steps, languages, needs } = readLab(isFolder(path) ? join(path, labFileName) : path)
    const known = labsFor(terminal, language).map((lab) => lab.id)
    for (const missing of needs.filter((one) => !known.includes(one)))
      warn(terminal, phrase`${id}: the prerequisite lab ${missing} is not installed.`, language)
    const fine = phrase`${id}: valid, ${steps.length} steps in ${languages.join(', ')}.`
    terminal.out(`${speak(fine, language)}\n`)
    return exitCodes.ok
  } catch (error) {
    if (!(error instanceof LabRefusal)) throw error
    for (const problem of error.problems) warn(terminal, problem, language)
    return exitCodes.badInput
  }
}
