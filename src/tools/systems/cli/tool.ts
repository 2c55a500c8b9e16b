/** Declares the commands and options for real systems. Their implementations are imported on demand. */
import { Option, type Command } from 'commander'
import type { CommandContext } from '../../../cli/command-context.ts'
import { choiceOf, collect, listOf } from '../../../cli/option-values.ts'
import type { CliTool, CommandVariant } from '../../../cli/tools.ts'
import { systemWorkloads } from '../../../core/model/external/system-bounds.ts'
import { systemNemeses } from '../../../core/model/external/system-nemesis.ts'
import type { Language } from '../../../core/text/language.ts'
import type { InitSystemCommand } from './init-system-command.ts'
import type { SystemRunCommand } from './system-run-command.ts'
import { addSystemTestOptions, systemTestOf } from './system-test-options.ts'

const run: CommandVariant = {
  addOptions(command) {
    command
      .option('--system <file>', 'help.run.system')
      .addOption(new Option('--workload <name>', 'help.run.workload').choices(systemWorkloads))
      .option(
        '--nemesis <faults>',
        'help.run.nemesis',
        listOf((name) => choiceOf(name, systemNemeses)),
      )
      .option('--endpoints <urls>', 'help.run.endpoints')
      .option('--user <name[:password]>', 'help.run.user')
  },
  async run(source, command, { terminal, signal }) {
    const options = command.opts<SystemRunCommand>()
    const { system, workload, nemesis, endpoints, user } = options
    if ((system ?? workload ?? nemesis ?? endpoints ?? user) === undefined) return null
    const { systemRunCommand } = await import('./system-run-command.ts')
    return systemRunCommand({ ...options, source }, terminal, signal)
  },
}

const test: CommandVariant = {
  addOptions: addSystemTestOptions,
  async run(file, command, { terminal, signal }) {
    const options = systemTestOf(file, command)
    if (options === null) return null
    const { systemTestCommand } = await import('./system-test-command.ts')
    return systemTestCommand(options, terminal, signal)
  },
}

const init: CommandVariant = {
  addOptions(command) {
    command.addOption(
      new Option('--system <name>', 'help.init.system')
        .choices(['redis', 'redis-lock', 'postgres', 'mongodb', 'zookeeper', 'http'])
        .conflicts('example'),
    )
  },
  async run(folder = '.', command, { terminal }) {
    const { system, language } = command.opts<Partial<InitSystemCommand> & { language: Language }>()
    if (system === undefined) return null
    const { initSystemCommand } = await import('./init-system-command.ts')
    return initSystemCommand({ folder, system, language }, terminal)
  },
}

export const systemsTool: CliTool = {
  commands: [
    [['system'], () => addSystemCommand],
    [['maelstrom'], async () => (await import('./maelstrom-command.ts')).addMaelstromCommand],
  ],
  help: {
    processes: {
      system: { examples: ['system check --help'] },
      'system check': {
        exits: 'help.systemCheck.exits',
        examples: ['system check ./redis.ts  # needs an adapter'],
      },
      maelstrom: { examples: ['maelstrom test --help'] },
      'maelstrom test': {
        exits: 'help.common.exits',
        examples: [
          'maelstrom test -w broadcast --bin ./node --node-count 5 --time-limit 20 --rate 10 --nemesis partition  # needs a program',
        ],
      },
      'maelstrom serve': {
        examples: ['maelstrom serve --open  # runs until stopped'],
      },
    },
  },
  variants: { run, test, init },
}

function addSystemCommand({ program, terminal, signal, end }: CommandContext): void {
  program
    .command('system')
    .command('check')
    .argument('<file>', 'help.systemCheck.file')
    .option('--set <setting=value>', 'help.systemCheck.set', collect, [])
    .action(async (path: string, _: unknown, command: Command) => {
      const options = command.optsWithGlobals<{ readonly set: string[]; readonly language: Language }>()
      const { systemCheckCommand } = await import('./system-check-command.ts')
      end(await systemCheckCommand({ path, ...options }, terminal, signal))
    })
}
