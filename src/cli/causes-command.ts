import type { Settings } from '../contract/api.ts'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { usualDataFolder } from '../ground/node/folders.ts'
import { KeptStates } from '../host/moments/kept-states.ts'
import { causeLines, lastDecision, runCauses } from '../host/moments/run-causes.ts'
import { openRunFile } from '../host/recording/run-file.ts'
import { languageOption, numeric, type Bar } from './command-bar.ts'
import { eventProgress } from './event-progress.ts'
import { exitCodes } from './exit-code.ts'
import { runPath } from './run-source.ts'
import { printJson, type Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

interface CausesCommand {
  readonly run: string
  readonly event: number | undefined
  /** Seconds since the run's start. */
  readonly at?: number
  readonly node?: string
  readonly json?: boolean
  readonly language: Settings['language']
}

const eventHelp = `
Events are numbered from 1. The number of one stands in the evidence of a verdict (run --json), in the answers of replay and
compare, and beside each message under way that moment shows.`

export function addCauses({ program, terminal, signal, end }: Bar): void {
  program
    .command('causes')
    .description(
      'Why something happened in a fully recorded run, and what came of it: messages, writes and decisions, back to the request, the timer or the fault with which it began.',
    )
    .argument('<run>', 'a run file, or the id of a run in the library')
    .argument('[event]', 'its number, see below', numeric)
    .option('--at <seconds>', 'in place of the number: the last decision up to this moment', numeric)
    .option('--node <id>', 'with --at: the last decision of this node')
    .option('--json', 'print one JSON document: event, causes, consequences, types')
    .addOption(languageOption())
    .addHelpText('after', eventHelp)
    .action(async (run: string, event: number | undefined, options: Omit<CausesCommand, 'run' | 'event'>) =>
      end(await causesCommand({ run, event, ...options }, terminal, signal)),
    )
}

async function causesCommand(
  command: CausesCommand,
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const { run, event, at, node = null, language } = command
  const path = runPath(run)
  const file = openRunFile(path, 'trusting')
  try {
    if ((event === undefined) === (at === undefined))
      throw new Refusal(phrase`Expected the number of an event, or --at with a moment.`)
    const seq = event ?? lastDecision(file, Math.round(at! * 1_000_000), node)
    const states = new KeptStates(file, path, usualDataFolder())
    const onProgress = eventProgress(terminal, 'stepping')
    const found = await runCauses(file, seq, { states, onProgress, signal })
    if (command.json === true) printJson(terminal, found)
    else {
      const lines = causeLines(found, file.record.experiment.protocol, language)
      terminal.out(`${lines.map(visibleLine).join('\n')}\n`)
    }
    return exitCodes.ok
  } finally {
    file.close()
  }
}
