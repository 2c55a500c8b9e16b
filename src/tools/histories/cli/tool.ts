import type { CliTool } from '../../../cli/tools.ts'

export const historiesTool: CliTool = {
  commands: [
    [['models', 'check', 'convert'], async () => (await import('./check-options.ts')).addHistoryCommands],
  ],
}
