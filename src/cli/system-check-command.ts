/** `faultline system check`: short runs that show whether an adapter does what real tests rely on. */
import type { Fault } from '../core/model/fault.ts'
import { isReadOnly, type Operation, type WorkloadId } from '../core/model/operation.ts'
import type { Verdict } from '../core/model/verdict.ts'
import { textFor, type CatalogueText } from '../core/text/catalogue-text.ts'
import { formatText } from '../core/text/format.ts'
import type { Language } from '../core/text/language.ts'
import { runExperiment } from '../host/run/run-experiment.ts'
import { exitCodes } from './exit-code.ts'
import { withOverrides, type Experiment } from './experiment-source.ts'
import { warn } from './notice.ts'
import { shellCommand } from './shell-command.ts'
import type { TraceEvent } from './run-command.ts'
import { systemRun, systemWarning } from './system-source.ts'
import type { Terminal } from './terminal.ts'

export interface SystemCheck {
  readonly path: string
  readonly set: readonly string[]
  readonly language: Language
}

interface Finding {
  readonly isOk: boolean
  readonly text: CatalogueText
}

interface Trial {
  readonly events: readonly TraceEvent[]
  readonly verdicts: readonly Verdict[]
}

/** Stops at the first run that is aborted, since the later ones would be too. */
export async function systemCheckCommand(
  { path, set, language }: SystemCheck,
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const { experiment: base, launch } = await systemRun(path, { set }, signal)
  const { workloads, hasRoles, network } = base.system!
  let code: number = exitCodes.ok
  let wasOverloaded = false
  const print = ({ isOk, text }: Finding): void => {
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
    wasOverloaded ||= record.measures.processorWaitMs !== undefined
    for (const reason of reasons) terminal.err(`faultline: ${formatText(reason, language)}\n`)
    return reasons.length === 0 ? { events, verdicts: record.verdicts } : null
  }
  for (const workload of workloads) {
    const trial = await run(workload, { durationSeconds: 2 })
    if (trial === null) return exitCodes.badInput
    const settings = set.flatMap((setting) => ['--set', setting])
    const command = shellCommand(['run', '--system', path, '--workload', workload, ...settings])
    print(operationsFinding(workload, trial, command))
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
  if (canCut) print(cutFinding(trial))
  if (canPause) print(pauseFinding(trial))
  print(restartFinding(trial))
  if (wasOverloaded && code !== exitCodes.ok) warn(terminal, textFor('adapter.check.overloaded'), language)
  return code
}

function operationsFinding(workload: WorkloadId, { events, verdicts }: Trial, command: string): Finding {
  const operations = operationsOf(events)
  const succeeded = operations.filter(({ outcome }) => outcome === 'ok')
  const never = operations.findLast(
    ({ operation }) => !succeeded.some((other) => other.operation.f === operation.f),
  )
  if (never !== undefined)
    return failed('adapter.check.neverSucceeded', {
      workload,
      f: never.operation.f,
      reason: never.reason ?? '',
    })
  const violated = verdicts.find(({ answer }) => answer === 'illegal')
  if (violated !== undefined)
    return failed('adapter.check.violation', { workload, reason: violated.sentence, command })
  const undecided = verdicts.find(({ answer }) => answer === 'unknown')
  if (undecided !== undefined)
    return failed('adapter.check.undecided', { workload, reason: undecided.sentence, command })
  return passed('adapter.check.operations', { workload, ok: succeeded.length, count: operations.length })
}

function cutFinding({ events }: Trial): Finding {
  const bypass = noteOf<{ from: string; to: string; port: number }>(events, 'bypass')
  if (bypass !== undefined)
    return failed('adapter.check.bypass', { from: bypass.from, to: bypass.to, port: String(bypass.port) })
  return noteOf(events, 'acted') === undefined
    ? failed('adapter.check.noTraffic')
    : passed('adapter.check.cut')
}

function pauseFinding({ events }: Trial): Finding {
  const signalled = noteOf<{ signal: string; processes: number }>(events, 'signalled')
  const resumed = events.findIndex(({ kind }) => kind === 'resumed')
  if (signalled?.signal !== 'pause' || signalled.processes === 0) return failed('adapter.check.notPaused')
  const later = operationsOf(events.slice(resumed))
  return later.some(({ outcome }) => outcome === 'ok')
    ? passed('adapter.check.pause')
    : failed('adapter.check.notResumed', { reason: later.at(-1)?.reason ?? '–' })
}

function restartFinding({ events }: Trial): Finding {
  const settled = events.findIndex((event) => event.kind === 'noted' && event.note.kind === 'settled')
  if (settled === -1) {
    const count = noteOf<{ leaders: number }>(events, 'unsettled')?.leaders ?? 0
    const problem =
      events.flatMap((event) => systemWarning(event) ?? []).at(-1) ??
      textFor('adapter.leaderCount', { count })
    return failed('adapter.check.notSettled', { problem })
  }
  const attempts = operationsOf(events.slice(settled)).filter(({ operation }) => isReadOnly(operation))
  const reads = attempts.filter(({ outcome }) => outcome === 'ok')
  if (reads.length === 0) return failed('adapter.check.noRead', { reason: attempts.at(-1)?.reason ?? '–' })
  // The only numbers that a read returns are written values.
  const hasData = reads.some(({ value }) => [value].flat(3).some((item) => typeof item === 'number'))
  return hasData ? passed('adapter.check.restart') : failed('adapter.check.noData')
}

/** The operations that began and ended within these events. */
function operationsOf(
  events: readonly TraceEvent[],
): (Extract<TraceEvent, { kind: 'completed' }> & { readonly operation: Operation })[] {
  const pending = new Map<string, Operation>()
  return events.flatMap((event) => {
    if (event.kind === 'invoked') pending.set(event.client, event.operation)
    if (event.kind !== 'completed') return []
    const operation = pending.get(event.client)
    return operation === undefined ? [] : [{ ...event, operation }]
  })
}

function noteOf<N>(events: readonly TraceEvent[], kind: string): N | undefined {
  return events.flatMap((event) =>
    event.kind === 'noted' && event.note.kind === kind ? [event.note as N] : [],
  )[0]
}

function passed(key: string, values: CatalogueText['values'] = {}): Finding {
  return { isOk: true, text: textFor(key, values) }
}

function failed(key: string, values: CatalogueText['values'] = {}): Finding {
  return { isOk: false, text: textFor(key, values) }
}
