/** The options of `faultline test --system`, which shares the command with the test of a protocol. */
import { Option, type Command } from 'commander'
import { UserError } from '../../../contract/user-error.ts'
import { systemWorkloads } from '../../../core/model/external/system-bounds.ts'
import { systemNemeses } from '../../../core/model/external/system-nemesis.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { choiceOf, listOf } from '../../../cli/option-values.ts'
import type { SystemTestCommand } from './system-test-command.ts'

const ownOptions = ['system', 'nemesis', 'workload']
const sharedOptions = ['timeout', 'set', 'out', 'json', 'language']

export function addSystemTestOptions(command: Command): void {
  command
    .option('--system <file>', 'help.run.system')
    .option(
      '--nemesis <faults>',
      'help.test.nemesis',
      listOf((name) => choiceOf(name, systemNemeses)),
    )
    .addOption(new Option('--workload <name>', 'help.test.workload').choices(systemWorkloads))
}

/** Returns the options of a test of a system, or null for one of a protocol. Refuses a mixture. */
export function systemTestOf(file: string | undefined, command: Command): SystemTestCommand | null {
  const given = command.options.filter(
    (option) => command.getOptionValueSource(option.attributeName()) === 'cli',
  )
  const options = command.opts<Partial<SystemTestCommand>>()
  if (options.system === undefined) {
    if (file !== undefined && given.some((option) => ownOptions.includes(option.name())))
      throw new UserError(textFor('adapter.optionNeedsSystem'))
    return null
  }
  const other =
    given.find((option) => ![...ownOptions, ...sharedOptions].includes(option.name()))?.long ?? file
  if (other !== undefined) throw new UserError(textFor('adapter.notForTest', { other }))
  if (options.timeout !== undefined && options.timeout <= 0)
    throw new UserError(problemAt('--timeout', textFor('episode.noTime')))
  return options as SystemTestCommand
}
