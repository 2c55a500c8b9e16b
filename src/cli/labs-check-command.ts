import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'
import type { Settings } from '../contract/api.ts'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { isFolder, isThere, namesIn } from '../ground/node/files.ts'
import { classCsv } from '../host/labs/class-csv.ts'
import { classJson, classLines, refusedLines, resultText } from '../host/labs/class-text.ts'
import { gradeClass } from '../host/labs/class-grading.ts'
import { handInEnding } from '../host/labs/hand-in.ts'
import { gradeFolder } from '../host/labs/lab-grading.ts'
import { languageOption, type Bar } from './command-bar.ts'
import { exitCodes } from './exit-code.ts'
import { revisionsFor } from './known-labs.ts'
import { printJson, type Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

interface CheckFlags {
  readonly lab?: string
  readonly csv?: boolean
  readonly json?: boolean
  readonly language: Settings['language']
}

export function addLabsCheck(labs: Command, { terminal, signal, end }: Bar): void {
  labs
    .command('check')
    .description(
      'Grade what was handed in: every simulated run is carried out again. Exit code: 0 all passed, 2 somebody did not, 1 a file that is no hand-in.',
    )
    .argument(
      '<paths...>',
      `what learners handed in (${handInEnding}), or folders of it; or one folder with run files named by step, and answers.json`,
    )
    .option('--lab <id>', 'which lab a folder of run files is; without: the one that it is named after')
    .option('--csv', 'print a table for a spreadsheet, a row a student')
    .option('--json', 'print one JSON document')
    .addOption(languageOption())
    .action(async (paths: string[], _options: CheckFlags, command: Command) => {
      const flags = command.optsWithGlobals<CheckFlags>()
      const files = paths.flatMap(handInsAt)
      const [folder] = paths
      if (files.length === 0 && paths.length === 1) end(checkFolder(folder!, flags, terminal))
      else end(await checkHandIns(files, flags, terminal, signal))
    })
}

/** The hand-ins of a folder; a file is taken for one, whatever its name is. */
function handInsAt(path: string): string[] {
  if (!isThere(path)) throw new Refusal(phrase`${path}: there is no such folder and no such file.`)
  if (!isFolder(path)) return [path]
  return namesIn(path)
    .filter((name) => name.endsWith(handInEnding))
    .map((name) => join(path, name))
}

async function checkHandIns(
  files: readonly string[],
  { csv, json, language }: CheckFlags,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<number> {
  const texts = files.map((file) => ({ file, read: () => readFileSync(file, 'utf8') }))
  const labs = revisionsFor(terminal, language)
  const grading = await gradeClass(texts, labs, {
    signal,
    onProgress: (file, done) => {
      const line = `grading ${done + 1} of ${files.length}: ${visibleLine(file)}`
      terminal.tell(terminal.isInteractive ? `\r${line}` : `${line}\n`)
    },
  })
  if (terminal.isInteractive) terminal.tell('\n')
  for (const line of refusedLines(grading, language)) terminal.tell(`faultline: ${visibleLine(line)}\n`)
  if (json === true) printJson(terminal, classJson(grading, language))
  else if (csv === true) terminal.out(classCsv(grading, labs, language))
  else for (const line of classLines(grading, labs, language)) terminal.out(`${visibleLine(line)}\n`)
  if (grading.refused.length > 0) return exitCodes.badInput
  return grading.grades.every((grade) => grade.passed) ? exitCodes.ok : exitCodes.illegal
}

function checkFolder(folder: string, { lab, json, language }: CheckFlags, terminal: Terminal): number {
  const grade = gradeFolder(folder, revisionsFor(terminal, language), lab ?? null, language)
  if (json === true) printJson(terminal, grade)
  else {
    terminal.out(`${resultText(grade.passed, language)} ${visibleLine(`${grade.title} (${grade.lab})`)}\n`)
    for (const remark of grade.remarks) terminal.out(`  ! ${remark}\n`)
    for (const step of grade.steps) {
      terminal.out(`  ${resultText(step.passed, language)} ${visibleLine(step.name)}\n`)
      for (const item of step.items)
        terminal.out(`    ${item.passed ? '+' : '-'} ${visibleLine(item.sentence)}\n`)
    }
  }
  return grade.passed ? exitCodes.ok : exitCodes.illegal
}
