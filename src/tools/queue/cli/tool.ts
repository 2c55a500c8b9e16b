import type { CliTool } from '../../../cli/tools.ts'

export const queueTool: CliTool = {
  commands: [
    [
      ['campaign-worker'],
      async () => (await import('./campaign-worker-command.ts')).addCampaignWorkerCommand,
    ],
  ],
  help: {
    seeds: {
      'campaign-worker': {
        examples: ['campaign-worker --queue redis://localhost:6379  # needs Redis'],
      },
    },
  },
  connectQueue: async (...parameters) => (await import('./connect-queue.ts')).connectQueue(...parameters),
}
