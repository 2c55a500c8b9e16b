/** `faultline system check`: short runs that show whether an adapter does what real tests rely on. */
import type { Fault } from '../../../core/model/fault.ts'
import type { WorkloadId } from '../../../core/model/operation.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { formatText } from '../../../core/text/format.ts'
import type { Language } from '../../../core/text/language.ts'
import { unpromisedCheck } from '../host/system-experiment.ts'
import { runExperiment } from '../../../host/run/run-experiment.ts'
import { exitCodes } from '../../../cli/exit-code.ts'
import { withOverrides, type Experiment } from '../../../cli/run/experiment-source.ts'
import { warn } from '../../../cli/output/notice.ts'
import { shellCommand } from '../../../cli/output/shell-command.ts'
import type { TraceEvent } from '../../../cli/run/run-command.ts'
import {
  cutFinding,
  isExcused,
  operationsFinding,
  pauseFinding,
  restartFinding,
  type Finding,
  type Trial,
} from './system-findings.ts'
import { systemRun } from './system-source.ts'
import type { Terminal } from '../../../cli/output/terminal.ts'

export interface SystemCheck {
  readonly path: string
  readonly set: readonly string[]
  readonly language: Language
}

/** Stops at the first run that is aborted, since the later ones would be too. */
export async function systemCheckCommand(
  { path, set, language }: SystemCheck,
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const { experiment: base, launch } = await systemRun(path, { set }, signal)
  const { workloads, hasRoles, network, promises } = base.system!
  let code: number = exitCodes.ok
  let hasExcuse = false
  const print = (trial: Trial, examine: (trial: Trial) => Finding): void => {
    const finding = examine(trial)
    const { isOk, text } = finding
    hasExcuse ||= isExcused(finding, trial)
    if (!isOk) code = exitCodes.illegal
    terminal.out(
      `${formatText(textFor(isOk ? 'adapter.check.ok' : 'adapter.check.failed', { text }), language)}\n`,
    )
  }
  const run = async (kind: WorkloadId, fields: Partial<Experiment>): Promise<Trial | null> => {
    const experiment = await withOverrides(
      '',
      { ...base, ...fields, workload: { ...base.workload, kind } },
      {},
    )
    const events: TraceEvent[] = []
    const reasons: CatalogueText[] = []
    const { record } = await runExperiment(experiment, {
      launch,
      signal,
      onEvent: (event) => events.push(event),
      onAborted: (reason) => reasons.push(reason),
    })
    for (const reason of reasons) terminal.err(`faultline: ${formatText(reason, language)}\n`)
    return reasons.length === 0 ? { events, verdicts: record.verdicts, measures: record.measures } : null
  }
  for (const workload of workloads) {
    const trial = await run(workload, { durationSeconds: 2 })
    if (trial === null) return exitCodes.badInput
    const settings = set.flatMap((setting) => ['--set', setting])
    const command = shellCommand(['run', '--system', path, '--workload', workload, ...settings])
    const unpromised = base.checks ? null : unpromisedCheck(workload, promises)
    print(trial, () => operationsFinding(workload, trial, command, unpromised))
  }
  const target = hasRoles && base.nodes > 1 ? 'follower' : 'n1'
  const canCut = base.nodes > 1 && network !== 'none'
  const canPause = process.platform !== 'win32'
  const faults: Fault[] = [
    ...(canCut ? [{ kind: 'partition', shape: 'isolate', target, atMs: 500, untilMs: 2_500 } as const] : []),
    ...(canPause ? [{ kind: 'pause', target, atMs: 3_000, untilMs: 3_500 } as const] : []),
    // Nothing is written after it, so the final reads show what the nodes kept.
    { kind: 'crash', target: 'all', atMs: 5_000, untilMs: null },
  ]
  const trial = await run(workloads[0]!, { durationSeconds: 5.2, faults })
  if (trial === null) return exitCodes.badInput
  if (canCut) print(trial, cutFinding)
  if (canPause) print(trial, pauseFinding)
  print(trial, () => restartFinding(trial, workloads[0]!))
  if (hasExcuse) warn(terminal, textFor('adapter.check.overloaded'), language)
  return code
}
