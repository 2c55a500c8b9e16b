import { coreCount } from '../ground/node/threads.ts'
import { checkedWorkers, languageOption, numeric, queueAt, type Bar } from './command-bar.ts'
import { exitCodes } from './exit-code.ts'

interface WorkerFlags {
  readonly queue: string
  readonly workers?: number
}

export function addCampaignWorker({ program, terminal, signal, end }: Bar): void {
  program
    .command('campaign-worker')
    .description('Carry out runs for every campaign with the same --queue, until it is stopped.')
    .requiredOption(
      '--queue <address>',
      'the Redis of the campaigns, like redis://host:6379/0 (password: FAULTLINE_REDIS_PASSWORD)',
    )
    .option('--workers <number>', 'threads that work at the same time; without: one a core', numeric)
    .addOption(languageOption())
    .action(async ({ queue: address, workers }: WorkerFlags) => {
      const threads = checkedWorkers(workers) ?? coreCount
      const queue = await queueAt(address, terminal, signal)
      let runs = 0
      terminal.tell(`faultline: works for ${queue.name} with ${threads} threads.\n`)
      try {
        await queue.work({ threads, signal, onRuns: (count) => (runs += count) })
      } finally {
        queue.close()
        terminal.tell(`faultline: carried out ${runs} runs.\n`)
      }
      end(exitCodes.ok)
    })
}
