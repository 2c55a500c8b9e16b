import type { Settings } from '../contract/api.ts'
import type { ReportFormat } from '../contract/run.ts'
import { decidedIn, reportOf } from '../host/library/run-report.ts'
import { writeWhole } from '../ground/node/files.ts'
import { exitCodes } from './exit-code.ts'
import { checkReportOut } from './out-file.ts'
import { runPath } from './run-source.ts'
import type { Terminal } from './terminal.ts'

export interface ReportCommand {
  /** A run file, or the id of a run in the library. */
  readonly run: string
  readonly format: ReportFormat
  readonly out?: string | undefined
  /** Whether a file of that name may be replaced. */
  readonly force?: boolean | undefined
  /** Measures availability against this deadline, in milliseconds, instead of the recorded one. */
  readonly deadline?: number | undefined
  readonly language: Settings['language']
  readonly signal?: AbortSignal | undefined
}

/** Renders the report of a recorded run to a file, or to standard output. */
export async function reportCommand(command: ReportCommand, terminal: Terminal): Promise<number> {
  const { format, out, language, signal } = command
  const run = runPath(command.run)
  if (out !== undefined) checkReportOut(out, run, format, command.force === true)
  const decided = await decidedIn(run, format, {
    signal,
    onProgress: (part) => {
      if (terminal.isInteractive) terminal.tell(`\rtrying other luck: ${Math.round(100 * part)} %   `)
    },
  })
  if (terminal.isInteractive && decided !== undefined) terminal.tell('\n')
  const report = reportOf(run, format, language, decided, command.deadline)
  if (out === undefined) {
    for (const piece of report) terminal.out(piece)
    return exitCodes.ok
  }
  writeWhole(out, report)
  terminal.tell(`report: ${out}\n`)
  return exitCodes.ok
}
