import { Option, type Command } from 'commander'
import { UserError } from '../contract/user-error.ts'
import { textFor } from '../core/text/catalogue-text.ts'

/**
 * Lets `alias` stand for the command's option `flag`. The help shows only `flag`, and the action finds the value under
 * that name. An error about the value names the flag that was typed.
 */
export function addOptionAlias(command: Command, flag: string, alias: string): void {
  const option = command.options.find(({ long }) => long === flag)!
  const hidden = new Option(option.flags.replace(flag, alias), option.description)
    .argParser(option.parseArg!)
    .hideHelp()
  command.addOption(hidden).hook('preAction', () => {
    const value: unknown = command.getOptionValue(hidden.attributeName())
    if (value === undefined) return
    if (command.getOptionValueSource(option.attributeName()) === 'cli')
      throw new UserError(textFor('cli.sameOptionTwice', { flag, alias }))
    command.setOptionValueWithSource(option.attributeName(), value, 'implied')
  })
}
