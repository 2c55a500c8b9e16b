import type { Command } from 'commander'
import type { Settings } from '../../contract/api.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { formatText } from '../../core/text/format.ts'
import { languageOption, type CommandContext } from '../command-context.ts'
import { exitCodes } from '../exit-code.ts'
import { loadLabRevisions, loadLabs } from './load-labs.ts'
import { addLabsGradeCommand } from './labs-grade-command.ts'
import { checkFile } from './labs-check-file-command.ts'
import { printJson, type Terminal } from '../output/terminal.ts'

interface ListFlags {
  readonly json?: boolean
  readonly language: Settings['language']
}

export function addLabsCommand(context: CommandContext): void {
  const { program, terminal, end } = context
  const labsCommand = program
    .command('labs')
    .description('help.labs.description')
    .option('--json', 'help.common.json')
    .addOption(languageOption())
    .action((options: ListFlags) => end(listLabs(options, terminal)))
  addLabsGradeCommand(labsCommand, context)
  labsCommand
    .command('check-file')
    .description('help.labsCheckFile.description')
    .argument('<lab>', 'help.labsCheckFile.lab')
    .addOption(languageOption())
    .action(async (path: string, _options: ListFlags, command: Command) =>
      end(await checkFile(path, command.optsWithGlobals<ListFlags>().language, terminal)),
    )
}

function listLabs({ json, language }: ListFlags, terminal: Terminal): number {
  if (json === true) printJson(terminal, labSummaries(loadLabRevisions(terminal, language)))
  else
    for (const { id, title, summary, minutes, steps } of loadLabs(terminal, language)) {
      const experiments = steps.filter((step) => step.kind === 'experiment').map((step) => step.id)
      const heading = formatText(textFor('cli.labHeading', { id, minutes }), language)
      terminal.out(`${heading}\n  ${title[language]}: ${summary[language]}\n`)
      terminal.out(`  ${formatText(textFor('cli.experiments'), language)}: ${experiments.join(', ')}\n`)
    }
  return exitCodes.ok
}

/** A lab's steps are followed by those that only its released revisions have, since work for them is still graded. */
function labSummaries(revisions: ReturnType<typeof loadLabRevisions>): object[] {
  return revisions
    .filter(({ earlier }) => earlier === undefined)
    .map(({ id, title, belief, summary, minutes, languages, needs, steps: current }) => {
      const released = revisions.filter((lab) => lab.id === id && typeof lab.earlier?.release === 'string')
      const all = [...current, ...released.flatMap(({ steps }) => steps)]
      const steps = all
        .filter((step) => all.find((other) => other.id === step.id) === step)
        .map((step) => ({
          id: step.id,
          kind: step.kind,
          ...(!current.includes(step) && { isRetired: true }),
        }))
      return { id, title, belief, summary, minutes, languages, needs, steps }
    })
}
