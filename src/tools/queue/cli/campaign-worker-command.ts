import type { Language } from '../../../core/text/language.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { coreCount } from '../../../platform/node/threads.ts'
import { validateWorkers, type CommandContext } from '../../../cli/command-context.ts'
import { connectQueue } from './connect-queue.ts'
import { exitCodes } from '../../../cli/exit-code.ts'
import { warn } from '../../../cli/output/notice.ts'
import { numeric } from '../../../cli/option-values.ts'

interface WorkerFlags {
  readonly queue: string
  readonly workers?: number
  readonly language: Language
}

export function addCampaignWorkerCommand({ program, terminal, signal, end }: CommandContext): void {
  program
    .command('campaign-worker')
    .requiredOption('--queue <address>', 'help.campaignWorker.queue')
    .option('--workers <number>', 'help.common.workers', numeric)
    .action(async ({ queue: address, workers, language }: WorkerFlags) => {
      const threads = validateWorkers(workers) ?? coreCount
      const queue = await connectQueue(address, language, terminal, signal)
      let runs = 0
      warn(terminal, textFor('campaigns.workerWaiting', { queue: queue.name, threads }), language)
      try {
        await queue.work({ threads, signal, onRuns: (count) => (runs += count) })
      } finally {
        queue.close()
        warn(terminal, textFor('campaigns.completed', { runs }), language)
      }
      end(exitCodes.ok)
    })
}
