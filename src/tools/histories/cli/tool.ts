import type { CliTool } from '../../../cli/tools.ts'

export const historiesTool: CliTool = {
  commands: [
    [['models', 'check', 'convert'], async () => (await import('./check-options.ts')).addHistoryCommands],
  ],
  help: {
    histories: {
      check: {
        exits: 'help.common.exits',
        examples: ['check history.edn --model register'],
      },
      convert: {
        examples: ['convert history.edn history.jsonl'],
      },
      models: { examples: ['models'] },
    },
  },
}
