import { UserError } from '../../contract/user-error.ts'
import type { Language } from '../../core/text/language.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import type { CheckedRun } from '../../host/recording/recorded-run.ts'
import { isUnfinishedSimulation } from '../../host/recording/recovered-run.ts'
import type { OpenOutput } from '../../host/recording/run-output.ts'
import { reportSaved, warn } from '../output/notice.ts'
import { findAbandonedRuns, PartialRun, recoverPartialRun, removePartialRun } from '../run/partial-run.ts'
import { shellCommand } from '../output/shell-command.ts'
import type { Terminal } from '../output/terminal.ts'

interface SaveOptions {
  /** The path of the run file. If omitted, the run is not saved. */
  readonly out?: string | undefined
  readonly language: Language
}

/**
 * Runs `work` with the output of `--out`. Returns null if it was interrupted; the partial run is then saved beside that
 * file.
 */
export async function runAndSave(
  { out, language }: SaveOptions,
  terminal: Terminal,
  signal: AbortSignal | undefined,
  work: (output: OpenOutput | undefined) => Promise<CheckedRun>,
): Promise<CheckedRun | null> {
  const run = (output?: OpenOutput): Promise<CheckedRun> =>
    work(output).finally(() => terminal.isInteractive && terminal.err('\n'))
  if (out === undefined) return run()
  for (const path of findAbandonedRuns(out)) cleanUp(path, terminal, language)
  const opened: PartialRun[] = []
  try {
    const saved = await run((experiment, parent) => (opened[0] = new PartialRun(out, experiment, parent)))
    reportSaved(terminal, out, language)
    return saved
  } catch (error) {
    const [partial] = opened
    if (partial?.isRecoverable === true)
      warn(
        terminal,
        textFor('cli.recoverHint', { command: shellCommand(['recover', partial.path]) }),
        language,
      )
    else if (partial !== undefined && signal?.aborted === true) {
      const recoveredPath = recoverPartialRun(partial.path, 'user')
      if (recoveredPath === null) throw error
      warn(terminal, textFor('cli.interruptedRunSaved', { path: recoveredPath }), language)
      return null
    } else partial?.discard()
    throw error
  }
}

/** Removes an unfinished simulated run, which can be repeated. Recovers an unfinished live run, which cannot. */
function cleanUp(path: string, terminal: Terminal, language: Language): void {
  try {
    if (isUnfinishedSimulation(path)) {
      removePartialRun(path)
      return warn(terminal, textFor('cli.removedPartialFile', { path }), language)
    }
    const recoveredPath = recoverPartialRun(path)
    if (recoveredPath !== null)
      warn(terminal, textFor('cli.unfinishedRunRecovered', { path: recoveredPath }), language)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    warn(terminal, error.sentence, language)
  }
}
