import type { Settings } from '../contract/api.ts'
import { toldMoments } from '../host/library/run-report.ts'
import { shrinkRun, type ShrunkRun } from '../host/moments/shrink-run.ts'
import { openRunFile, writeRunFile } from '../host/recording/run-file.ts'
import { languageOption, type Bar } from './command-bar.ts'
import { exitCodes } from './exit-code.ts'
import { checkOther, checkRunOut } from './out-file.ts'
import { runPath } from './run-source.ts'
import { printJson, type Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

interface ShrinkCommand {
  readonly run: string
  readonly out: string
  readonly json?: boolean | undefined
  readonly language: Settings['language']
}

export function addShrink({ program, terminal, signal, end }: Bar): void {
  program
    .command('shrink')
    .description(
      'Find the smallest run in which the same promise breaks: without all faults, operations, nodes, clients and time that it can do without. Exit code: 0 found, 1 there is none.',
    )
    .argument('<run>', 'a run file with a violation, or the id of a run in the library')
    .requiredOption('--out <file>', 'write the smallest run to this run file (.faultline)')
    .option('--json', 'print one JSON document: {check, rule, before, after, story}')
    .addOption(languageOption())
    .action(async (run: string, options: Omit<ShrinkCommand, 'run'>) =>
      end(await shrinkCommand({ run, ...options }, terminal, signal)),
    )
}

async function shrinkCommand(
  { run: source, out, json, language }: ShrinkCommand,
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const path = runPath(source)
  checkRunOut(out)
  checkOther(out, path)
  const file = openRunFile(path, 'trusting')
  const { record } = file
  file.close()
  const onProgress = (runs: number, size: ShrunkRun['after']): void => {
    if (terminal.isInteractive) terminal.tell(`\r${runs} runs tried, the smallest has ${sizeText(size)}   `)
  }
  const { run, ...found } = await shrinkRun(record, { signal, onProgress })
  if (terminal.isInteractive) terminal.tell('\n')
  writeRunFile(out, run)
  terminal.tell(`run file: ${out}\n`)
  const story = toldMoments(out, language)
  if (json === true) printJson(terminal, { ...found, story })
  else {
    const rule = found.rule === null ? '' : `, because ${found.rule} was broken`
    const lines = [
      `${found.check} still fails${rule}.`,
      `before: ${sizeText(found.before)}`,
      `after:  ${sizeText(found.after)}`,
      ...story.map(({ atMs, text }) => `${(atMs / 1000).toFixed(3).padStart(8)} s  ${text}`),
    ]
    terminal.out(`${lines.map(visibleLine).join('\n')}\n`)
  }
  return exitCodes.ok
}

function sizeText({ faults, operations, messages, nodes, clients, seconds }: ShrunkRun['after']): string {
  const counts = {
    fault: faults,
    operation: operations,
    ...(messages > 0 && { message: messages }),
    node: nodes,
    client: clients,
  }
  const texts = Object.entries(counts).map(([noun, count]) => `${count} ${noun}${count === 1 ? '' : 's'}`)
  return `${texts.join(', ')}, ${seconds} s`
}
