import type { CliTool } from '../../../cli/tools.ts'

export const queueTool: CliTool = {
  commands: [
    [
      ['campaign-worker'],
      async () => (await import('./campaign-worker-command.ts')).addCampaignWorkerCommand,
    ],
  ],
  connectQueue: async (...parameters) => (await import('./connect-queue.ts')).connectQueue(...parameters),
}
