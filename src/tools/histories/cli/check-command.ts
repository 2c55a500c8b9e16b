import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { padToWidth, widthOf } from '../../../core/text/display-width.ts'
import { formatKey, formatText } from '../../../core/text/format.ts'
import {
  terminatedVerdict,
  isMemoryError,
  openHistory,
  unmappedAssessment,
  type HistoryAssessment,
  type HistoryCheckSettings,
  type HistoryOpenOptions,
  type HistoryCheckProgress,
  type HistoryInputSource,
  type OpenedSummary,
} from '../host/history-check.ts'
import { checkLines, checkResult, overallHistoryAnswer, type Language } from '../host/history-result.ts'
import { isModelFile } from '../host/model-module.ts'
import { exitCodes } from '../../../cli/exit-code.ts'
import { MappingOutput, type MappedCommand } from './mapping-output.ts'
import { printJson, type Terminal } from '../../../cli/output/terminal.ts'
import { escapeLine } from '../../../cli/output/visible-text.ts'

export interface CheckCommand
  extends Omit<HistoryCheckSettings, 'modelFile' | 'acceptsGuess'>, MappedCommand {
  readonly opening: HistoryOpenOptions
  readonly json?: boolean | undefined
}

/** Checks a recorded history; the exit code is the verdict. */
export async function checkCommand(
  command: CheckCommand,
  terminal: Terminal,
  input: AsyncIterable<Uint8Array>,
  signal?: AbortSignal,
): Promise<number> {
  validateMemory(command.opening)
  const { files, opening, model, checks, level, initial, budgetSeconds } = command
  const line = new ProgressLine(terminal, command.language)
  const mapping = new MappingOutput(command, terminal)
  const progress = (update: HistoryCheckProgress): void => {
    line.show(update)
    mapping.onProgress(update)
  }
  const options = { signal, progress }
  const modelFile = isModelFile(model) ? model : null
  let summary: OpenedSummary | null = null
  let assessment: HistoryAssessment
  try {
    const history = await openHistory(
      sourceOf(files, input, command.language),
      { ...opening, hasOwnModel: modelFile !== null },
      options,
    )
    summary = history.summary
    mapping.onOpened(summary)
    try {
      assessment = await history.runChecks(
        { model, modelFile, checks, level, initial, budgetSeconds },
        options,
      )
    } finally {
      await history.close()
    }
  } catch (error) {
    if (opening.isStrict === true && mapping.unmapped.length > 0)
      assessment = unmappedAssessment(command, mapping.unmapped)
    else if (isMemoryError(error)) {
      // A history that exceeds the memory limit gets an unknown verdict, because the file itself may be valid.
      const verdicts = (checks ?? ['read']).map((check) => terminatedVerdict(check, 'memory'))
      assessment = { model, verdicts, cited: [] }
    } else {
      line.end()
      mapping.end()
      throw error
    }
  } finally {
    line.end()
  }
  if (signal?.aborted === true) throw UserError.stopped()
  const next = summary === null ? {} : mapping.nextStep(summary, assessment.verdicts)
  if (command.json === true)
    printJson(terminal, checkResult(files.join(' '), summary, assessment, command.language, next))
  else {
    const lines = checkLines(summary, assessment, command.language, next)
    terminal.out(`${lines.map(escapeLine).join('\n')}\n`)
  }
  mapping.onChecked(assessment.verdicts)
  mapping.end()
  return exitCodes[overallHistoryAnswer(assessment.verdicts)]
}

/** Converts file arguments (paths, or `-` for standard input) to a history source. */
export function sourceOf(
  files: readonly string[],
  input: AsyncIterable<Uint8Array>,
  language: Language,
): HistoryInputSource {
  if (!files.includes('-')) return { kind: 'paths', paths: files }
  if (files.length > 1) throw new UserError(textFor('logFormat.cannotMergeStandardInput'))
  return { kind: 'chunks', name: formatKey('cli.standardInput', language), chunks: input, bytesTotal: null }
}

function validateMemory({ memoryMb }: HistoryOpenOptions): void {
  if (!(memoryMb >= 64 && memoryMb <= 1_000_000))
    throw new UserError(problemAt('--memory', textFor('history.memoryBudgetOutOfRange', { memoryMb })))
}

/** Shows progress on one updating terminal line. Prints nothing to a log, because checks are usually short. */
export class ProgressLine {
  readonly #terminal: Terminal
  readonly #language: Language
  #width = 0

  constructor(terminal: Terminal, language: Language) {
    this.#terminal = terminal
    this.#language = language
  }

  show(progress: HistoryCheckProgress): void {
    if (!this.#terminal.isInteractive || progress.phase === 'checked' || progress.phase === 'refused') return
    const text =
      progress.phase === 'reading'
        ? readingText(progress.bytes, progress.bytesTotal)
        : textFor('cli.historyCheckProgress', {
            check: progress.check,
            number: progress.done + 1,
            total: progress.of,
            percent: Math.floor(progress.part * 100),
          })
    const line = formatText(text, this.#language)
    this.#terminal.err(`\r${padToWidth(line, this.#width)}`)
    this.#width = widthOf(line)
  }

  end(): void {
    // A carriage return is escaped unless it begins a write.
    if (this.#width > 0) for (const line of [' '.repeat(this.#width), '']) this.#terminal.err(`\r${line}`)
    this.#width = 0
  }
}

function readingText(bytes: number, bytesTotal: number | null): CatalogueText {
  const megabytes = (bytes / 1e6).toFixed(1)
  if (bytesTotal === null) return textFor('cli.readingProgress', { megabytes })
  return textFor('cli.readingProgressOf', { megabytes, total: (bytesTotal / 1e6).toFixed(1) })
}
