/** `faultline run` with an adapter, or against the user's etcd cluster. */
import { exitCodes } from '../../../cli/exit-code.ts'
import { warnOfIneffectiveSettings } from '../../../cli/output/experiment-warning.ts'
import { reportSaved } from '../../../cli/output/notice.ts'
import type { Terminal } from '../../../cli/output/terminal.ts'
import { runAndPrint, runCommand, type RunCommand, type TraceEvent } from '../../../cli/run/run-command.ts'
import { UserError } from '../../../contract/user-error.ts'
import { runAnswer } from '../../../core/narrative/result/run-answer.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { formatText } from '../../../core/text/format.ts'
import { parseAxis } from '../../../host/experiments/setting-text.ts'
import type { CheckedRun } from '../../../host/recording/recorded-run.ts'
import { adaptToEndpoints, type EndpointOptions } from './etcd-endpoints.ts'
import { TemporaryRun } from './kept-run.ts'
import { systemRun, systemWarning, type SystemOptions } from './system-source.ts'

export type SystemRunCommand = RunCommand & EndpointOptions & SystemOptions

export async function systemRunCommand(
  command: SystemRunCommand,
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  if (command.system !== undefined) return runAdapter(command.system, command, terminal, signal)
  if (command.nemesis !== undefined || command.workload !== undefined)
    throw new UserError(textFor('adapter.optionNeedsSystem'))
  return runCommand(command, terminal, signal, (experiment) =>
    adaptToEndpoints(experiment, command, terminal),
  )
}

async function runAdapter(
  system: string,
  command: SystemRunCommand,
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  if (command.endpoints !== undefined || command.user !== undefined)
    throw new UserError(textFor('adapter.notWithEndpoints'))
  const { experiment, launch } = await systemRun(system, command, signal)
  warnOfIneffectiveSettings(experiment, (command.set ?? []).map(parseAxis), command.language, terminal)
  const onEvent = (event: TraceEvent): void => {
    const warning = systemWarning(event)
    if (warning !== null) terminal.err(`faultline: ${formatText(warning, command.language)}\n`)
  }
  if (command.out !== undefined)
    return runAndPrint(experiment, { ...command, launch, onEvent }, terminal, signal)
  const temporary = new TemporaryRun()
  // A run that is aborted may still have a violation.
  const answers: string[] = []
  const onChecked = ({ record }: CheckedRun): void => void answers.push(runAnswer(record))
  try {
    const options = { ...command, launch, onEvent, onChecked, output: temporary.output }
    const code = await runAndPrint(experiment, options, terminal, signal)
    if (answers[0] === 'illegal' || code === exitCodes.unknown)
      reportSaved(terminal, temporary.keep(), command.language)
    return code
  } finally {
    temporary.remove()
  }
}
