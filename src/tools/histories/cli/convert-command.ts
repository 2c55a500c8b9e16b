import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { offeredChoices, provisionalText } from '../host/user-mapping.ts'
import { formatText } from '../../../core/text/format.ts'
import {
  openHistory,
  type HistoryCheckProgress,
  type HistoryOpenOptions,
  type OpenHistory,
} from '../host/history-check.ts'
import { noteLines, readingNotes, understandingLines } from '../host/history-result.ts'
import { exportFormats, type ExportFormat } from '../host/history-export.ts'
import { ProgressLine, sourceOf } from './check-command.ts'
import { exitCodes } from '../../../cli/exit-code.ts'
import { MappingOutput, type MappedCommand } from './mapping-output.ts'
import { warn } from '../../../cli/output/notice.ts'
import type { Terminal } from '../../../cli/output/terminal.ts'
import { escapeLine } from '../../../cli/output/visible-text.ts'

export interface ConvertCommand extends MappedCommand {
  readonly opening: HistoryOpenOptions
  readonly out: string
  readonly to?: ExportFormat | undefined
  /** Whether an existing output file may be overwritten. */
  readonly force?: boolean | undefined
  readonly perKey?: boolean | undefined
}

/** Writes a recorded history in another format. */
export async function convertCommand(
  command: ConvertCommand,
  terminal: Terminal,
  input: AsyncIterable<Uint8Array>,
  signal?: AbortSignal,
): Promise<number> {
  const { files, opening, out, to, force, perKey, language } = command
  const outputFormat = to ?? exportFormats.find((candidate) => out.toLowerCase().endsWith(`.${candidate}`))
  if (outputFormat === undefined)
    throw new UserError(
      problemAt(out, textFor('file.unknownExportExtension', { formats: exportFormats.join(', .') })),
    )
  const line = new ProgressLine(terminal, language)
  const mapping = new MappingOutput(command, terminal)
  const progress = (update: HistoryCheckProgress): void => {
    line.show(update)
    mapping.onProgress(update)
  }
  let history: OpenHistory | undefined
  try {
    history = await openHistory(sourceOf(files, input, language), opening, { signal, progress }).finally(() =>
      line.end(),
    )
    mapping.onOpened(history.summary)
    await refuseAmbiguous(history, mapping, signal)
    const { name, reading } = history.summary
    // The converted file would state the guess as a fact.
    if (reading.guessed !== undefined) {
      const refusal = textFor('logFormat.confirmBeforeConverting', {
        guess: provisionalText(reading.guessed),
      })
      const lines = understandingLines(reading, [], language, mapping.nextStep(history.summary, []))
      terminal.err(
        `${[formatText(problemAt(name, refusal), language), ...lines].map(escapeLine).join('\n')}\n`,
      )
      return exitCodes.unknown
    }
    const { paths, notes } = await history.exportTo({
      path: out,
      format: outputFormat,
      overwrite: force === true,
      isPerKey: perKey === true,
    })
    const pathList =
      paths.length > 3 ? `${paths.slice(0, 2).join(', ')} … ${paths.at(-1)!}` : paths.join(', ')
    const lines = [
      ...noteLines([...readingNotes(history.summary), ...notes], language),
      formatText(
        textFor('history.wroteOperations', { operations: history.summary.operations, paths: pathList }),
        language,
      ),
    ]
    terminal.err(`${lines.map(escapeLine).join('\n')}\n`)
  } catch (error) {
    if (opening.isStrict !== true || mapping.unmapped.length === 0) throw error
    for (const text of mapping.unmapped.slice(0, 20)) warn(terminal, text, language)
    return exitCodes.unknown
  } finally {
    await history?.close()
    mapping.end()
  }
  return exitCodes.ok
}

/**
 * Rejects a history that can be parsed in several ways with different verdicts. The converted file would fix one
 * interpretation and hide the ambiguity.
 */
async function refuseAmbiguous(
  history: OpenHistory,
  mapping: MappingOutput,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { name, hasOtherReadings, chosen, models } = history.summary
  const model = chosen ?? models[0]
  const verdicts =
    model === undefined || !hasOtherReadings ? [] : (await history.runChecks({ model }, { signal })).verdicts
  mapping.onChecked(verdicts)
  const ambiguousVerdict = verdicts.find((candidate) => offeredChoices(candidate).length > 0)
  if (ambiguousVerdict === undefined) return
  const choices = ambiguousVerdict.witness.reasons.reduce((a, b) =>
    textFor('text.both', { first: a, second: b }),
  )
  throw new UserError(
    problemAt(name, textFor('text.spaced', { first: ambiguousVerdict.sentence, second: choices })),
  )
}
