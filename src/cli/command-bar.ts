import { InvalidArgumentError, Option, type Command } from 'commander'
import { deadlineGuard } from '../contract/guard/experiment-guard.ts'
import { guarded } from '../contract/guard/guarded.ts'
import { Refusal } from '../contract/refusal.ts'
import { budgets } from '../core/model/budget.ts'
import { phrase } from '../core/model/sentence.ts'
import type { CampaignQueue } from '../queue/queue.ts'
import type { Terminal } from './terminal.ts'

/** What every command needs; `end` takes its exit code. */
export interface Bar {
  readonly program: Command
  readonly terminal: Terminal
  readonly signal: AbortSignal | undefined
  readonly end: (code: number) => void
}

export function budgetOption(): Option {
  return new Option(
    '--budget <label>',
    'what faults may cost at most: random ones keep within it, and a liveness violation fails the run',
  ).choices(budgets)
}

export function deadlineOption(): Option {
  return new Option(
    '--deadline <ms>',
    'slower requests count against availability; the default comes from the latency without faults',
  ).argParser((text) => guarded(deadlineGuard, numeric(text), '--deadline'))
}

export function verboseOption(): Option {
  return new Option('--verbose', 'list every check, including those that held')
}

export function languageOption(): Option {
  return new Option('--language <language>', 'the language of sentences')
    .choices(['en', 'zh-CN'])
    .default('en')
}

/** For an option that may stand there several times. */
export function collected(text: string, before: readonly string[]): string[] {
  return [...before, text]
}

/** Numbers with commas between them. */
export function numerics(text: string): number[] {
  return text.split(',').map(numeric)
}

export function numeric(text: string): number {
  const value = Number(text)
  if (text.trim() === '' || !Number.isFinite(value)) throw new InvalidArgumentError('It is not a number.')
  return value
}

/** What `--workers` says, if it is there. */
export function checkedWorkers(workers: number | undefined): number | undefined {
  if (workers !== undefined && !(Number.isInteger(workers) && workers >= 1 && workers <= 256))
    throw new Refusal(phrase`--workers: ${workers} is out of range, expected a whole number from 1 to 256`)
  return workers
}

/** What `--queue` names. Whoever has no queue loads nothing of it. */
export async function queueAt(
  address: string,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<CampaignQueue> {
  const { openQueue } = await import('../queue/queue.ts')
  return openQueue(address, (sentence) => terminal.tell(`faultline: ${sentence}\n`), signal)
}
