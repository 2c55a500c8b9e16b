import { warn } from '../../../cli/output/notice.ts'
import type { Terminal } from '../../../cli/output/terminal.ts'
import type { Language } from '../../../core/text/language.ts'
import type { CampaignQueue } from '../redis/queue.ts'

/** Connects to the Redis server of `--queue`. The queue module is imported on demand. */
export async function connectQueue(
  address: string,
  language: Language,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<CampaignQueue> {
  const { openQueue } = await import('../redis/queue.ts')
  return openQueue(address, (sentence) => warn(terminal, sentence, language), signal)
}
