/** The options of `faultline test` and `faultline init`. */
import { Option, type Command } from 'commander'
import { parseSeed, parseSeeds, type Seeds } from '../../contract/seed-range.ts'
import { startCodeThread } from '../../host/code/code-thread.ts'
import { pathExists } from '../../platform/node/files.ts'
import { generatorOption, validateWorkers, type CommandContext } from '../command-context.ts'
import type { InitCommand, SystemTemplate } from './init-command.ts'
import { collect, numeric, seconds } from '../option-values.ts'
import { addSystemTestOptions, systemTestOf } from '../../tools/systems/cli/system-test-options.ts'
import type { TestCommand } from './test-command.ts'

export function addTestCommands({ program, terminal, signal, end }: CommandContext): void {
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
    .action(async (file: string, flags: Omit<TestCommand, 'file'> & { seed?: Seeds }, command: Command) => {
      const ofSystem = systemTestOf(file, command)
      if (ofSystem !== null) {
        const { systemTestCommand } = await import('../../tools/systems/cli/system-test-command.ts')
        return end(await systemTestCommand(ofSystem, terminal, signal))
      }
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
  addSystemTestOptions(test)
  program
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
    .addOption(
      new Option('--system <name>', 'help.init.system')
        .choices(['redis', 'redis-lock', 'postgres', 'mongodb', 'zookeeper', 'http'])
        .conflicts('example'),
    )
    .action(
      async (path: string | undefined, options: Omit<InitCommand, 'file'> & { system?: SystemTemplate }) => {
        const { initCommand, initSystemCommand } = await import('./init-command.ts')
        const { system, language } = options
        if (system !== undefined) end(initSystemCommand({ folder: path ?? '.', system, language }, terminal))
        else end(initCommand({ file: path ?? 'protocol.ts', ...options }, terminal))
      },
    )
}
