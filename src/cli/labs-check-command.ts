import { basename, dirname, resolve } from 'node:path'
import type { Command } from 'commander'
import type { Settings } from '../contract/api.ts'
import { Refusal } from '../contract/refusal.ts'
import { writtenBytesMax } from '../contract/written-text.ts'
import { phrase, type Sentence } from '../core/model/sentence.ts'
import { speak } from '../core/i18n/speak.ts'
import { classCsv } from '../host/labs/class-csv.ts'
import { classJson, classLines, refusedLines, resultText } from '../host/labs/class-text.ts'
import { gradeClass } from '../host/labs/class-grading.ts'
import { handInEnding } from '../host/labs/submission.ts'
import { gradeFolder, isGradedFile } from '../host/labs/lab-grading.ts'
import { readWrittenText } from '../host/written-json.ts'
import { languageOption, type Bar } from './command-bar.ts'
import { exitCodes } from './exit-code.ts'
import { revisionsFor } from './known-labs.ts'
import { warn } from './notice.ts'
import { findSubmissions, type SubmissionFiles } from './submission-files.ts'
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
    .description('Grade submissions by replaying their simulated runs.')
    .argument(
      '<paths...>',
      `submissions (${handInEnding}) or folders to search for them; or one folder with run files named by step, and answers.json`,
    )
    .option('--lab <id>', 'the lab of a folder of run files (default: the name of the folder)')
    .option('--csv', 'print CSV with one row per student')
    .option('--json', 'print JSON')
    .addOption(languageOption())
    .action(async (paths: string[], _options: CheckFlags, command: Command) => {
      end(await checkPaths(paths, command.optsWithGlobals<CheckFlags>(), terminal, signal))
    })
}

async function checkPaths(
  paths: readonly string[],
  flags: CheckFlags,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<number> {
  const { files, skipped } = findSubmissions(paths)
  const isOnTop = (path: string): boolean => resolve(dirname(path)) === resolve(paths[0]!)
  const runFiles = skipped.filter((path) => isOnTop(path) && isGradedFile(basename(path)))
  const isRunFolder =
    paths.length === 1 && (files.length === 0 || (runFiles.length > 0 && !files.some(isOnTop)))
  const tell = (problem: Sentence): void => warn(terminal, problem, flags.language)
  if (isRunFolder) {
    for (const path of [...skipped, ...files].filter((one) => !runFiles.includes(one)))
      tell(phrase`${path}: skipped; only the run files and answers.json directly in this folder are graded`)
    if (flags.csv === true) tell(phrase`--csv: has no effect on a folder of run files`)
    return checkFolder(paths[0]!, flags, terminal)
  }
  for (const path of skipped) tell(phrase`${path}: skipped; this is not a submission`)
  if (files.length === 0)
    throw new Refusal(phrase`No submissions were found. Folders of run files are graded one at a time.`)
  if (flags.lab !== undefined) tell(phrase`--lab: has no effect on submissions, which name their lab`)
  return checkHandIns({ files, skipped }, flags, terminal, signal)
}

async function checkHandIns(
  { files, skipped }: SubmissionFiles,
  { csv, json, language }: CheckFlags,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<number> {
  const texts = files.map((file) => ({ file, read: () => readWrittenText(file, writtenBytesMax.submission) }))
  const labs = revisionsFor(terminal, language)
  const grading = await gradeClass(texts, labs, {
    signal,
    onProgress: (file, done) => {
      const line = visibleLine(speak(phrase`grading ${done + 1} of ${files.length}: ${file}`, language))
      terminal.tell(terminal.isInteractive ? `\r${line}` : `${line}\n`)
    },
  })
  if (terminal.isInteractive) terminal.tell('\n')
  for (const line of refusedLines(grading, language)) terminal.tell(`faultline: ${visibleLine(line)}\n`)
  if (json === true) printJson(terminal, { ...classJson(grading, language), skipped })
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
