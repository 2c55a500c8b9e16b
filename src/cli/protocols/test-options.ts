/** The options of `faultline test` and `faultline init`. */
import { Option } from 'commander'
import { parseSeed, parseSeeds, type Seeds } from '../../contract/seed-range.ts'
import { startCodeThread } from '../../host/code/code-thread.ts'
import { pathExists } from '../../platform/node/files.ts'
import { generatorOption, validateWorkers, type CommandContext } from '../command-context.ts'
import type { InitCommand } from './init-command.ts'
import { collect, numeric, seconds } from '../option-values.ts'
import type { TestCommand } from './test-command.ts'
import { UserError } from '../../contract/user-error.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { variantOf } from '../tools.ts'

export function addTestCommands(context: CommandContext): void {
  const { program, terminal, signal, end } = context
  const test = program
    .command('test')
    .argument('[protocol]', 'help.test.protocol')
    .addOption(new Option('--seeds <seeds>', 'help.test.seeds').argParser(parseSeeds))
    .addOption(new Option('--seed <number>', 'help.test.seed').argParser(parseSeed).conflicts('seeds'))
    .option('--timeout <time>', 'help.test.timeout', seconds)
    .option('--mutant <name>', 'help.test.mutant')
    .option('--set <setting=value>', 'help.test.set', collect, [])
    .addOption(generatorOption('help.test.generator'))
    .option('--strategy <name>', 'help.test.strategy')
    .option('--keep-going', 'help.test.keepGoing')
    .option('--sandbox', 'help.test.sandbox')
    .option('--workers <number>', 'help.common.workers', numeric)
    .option('--watch', 'help.test.watch')
    .option('-o, --out <file>', 'help.test.out')
    .option('--json', 'help.test.json')
    .action(async (file: string | undefined, flags: Omit<TestCommand, 'file'> & { seed?: Seeds }) => {
      const code = (await variantOf('test')?.run(file, test, context)) ?? null
      if (code !== null) return end(code)
      if (file === undefined) throw new UserError(textFor('adapter.nothingToTest'))
      const { seed, ...options } = flags
      validateWorkers(options.workers)
      // A file is tested in a thread, which loads its modules while this one loads the command's.
      const thread = pathExists(file) ? startCodeThread() : undefined
      try {
        const { testCommand } = await import('./test-command.ts')
        const seeds = seed && { seeds: seed, isExact: true }
        end(await testCommand({ file, ...options, ...seeds }, terminal, signal, thread))
      } finally {
        await thread?.end()
      }
    })
  variantOf('test')?.addOptions(test)
  const init = program
    .command('init')
    .argument('[protocol]', 'help.init.protocol')
    .addOption(
      new Option('--example <name>', 'help.init.example').choices([
        'abd',
        'chain',
        'raft',
        'broadcast',
        'outbox',
      ]),
    )
    .action(async (path: string | undefined, options: Omit<InitCommand, 'file'>) => {
      const code = (await variantOf('init')?.run(path, init, context)) ?? null
      if (code !== null) return end(code)
      const { initCommand } = await import('./init-command.ts')
      end(initCommand({ file: path ?? 'protocol.ts', ...options }, terminal))
    })
  variantOf('init')?.addOptions(init)
}
