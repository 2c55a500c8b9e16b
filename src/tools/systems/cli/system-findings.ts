/** The findings of each step of `system check`, derived from its run. */
import { isAnswer } from '../../../core/measure/availability/answer.ts'
import { isLateByStalls, type Waiting } from '../../../core/measure/disruption/excused-requests.ts'
import type { Measures } from '../../../core/measure/measures.ts'
import { isReadOnly, type Operation, type WorkloadId } from '../../../core/model/operation.ts'
import { mayBeStaleRead } from '../../../core/model/results/check-table.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { firstInvalidRead } from '../host/system-experiment.ts'
import type { TraceEvent } from '../../../cli/run/run-command.ts'
import { systemWarning } from './system-source.ts'

export interface Finding {
  readonly isOk: boolean
  readonly text: CatalogueText
  /** The fruitless waits on which a failure rests. */
  readonly waits: readonly Waiting[]
}

export interface Trial {
  readonly events: readonly TraceEvent[]
  readonly verdicts: readonly Verdict[]
  readonly measures: Pick<Measures, 'processorWaits' | 'deadlineMs'>
}

type Attempt = Extract<TraceEvent, { kind: 'completed' }> & Waiting & { readonly operation: Operation }

/** Whether this computer's stalls can account for a wait on which the failure rests. */
export function isExcused({ waits }: Finding, { measures }: Trial): boolean {
  const stalls = measures.processorWaits?.periods ?? []
  return waits.some((wait) => isLateByStalls(wait, stalls, measures.deadlineMs * 1000))
}

/** A register's stale read that violates only the check `unpromised` is reported, but is no failure. */
export function operationsFinding(
  workload: WorkloadId,
  { events, verdicts }: Trial,
  command: string,
  unpromised: string | null = null,
): Finding {
  const operations = operationsOf(events)
  const succeeded = operations.filter(({ outcome }) => outcome === 'ok')
  const never = operations.findLast(
    ({ operation }) => !succeeded.some((other) => other.operation.f === operation.f),
  )
  if (never !== undefined)
    return failed(
      'adapter.check.neverSucceeded',
      { workload, f: never.operation.f, reason: never.reason ?? '' },
      operations.filter(({ operation }) => operation.f === never.operation.f),
    )
  const violations = verdicts.filter((verdict) => verdict.answer === 'illegal')
  const excused = workload === 'register' ? unpromised : null
  // A verdict names only one violation, so a stale read can hide a value that nobody wrote.
  const violated =
    violations.find(({ check, kind }) => check !== excused || !mayBeStaleRead(check, kind)) ??
    (excused === null ? null : firstInvalidRead(events))
  if (violated !== null)
    return failed('adapter.check.violation', { workload, reason: violated.sentence, command })
  const undecided = verdicts.find(({ answer }) => answer === 'unknown')
  if (undecided !== undefined)
    return failed('adapter.check.undecided', { workload, reason: undecided.sentence, command }, [
      ...operations.filter(({ hasFailed }) => hasFailed),
      ...waitsToSettle(events),
    ])
  const counts = { workload, ok: succeeded.length, count: operations.length }
  const [allowed] = violations
  return allowed === undefined
    ? passed('adapter.check.operations', counts)
    : passed('adapter.check.unpromised', { ...counts, check: allowed.check, reason: allowed.sentence })
}

export function cutFinding({ events }: Trial): Finding {
  const bypass = noteOf<{ from: string; to: string; port: number }>(events, 'bypass')
  if (bypass !== undefined)
    return failed('adapter.check.bypass', { from: bypass.from, to: bypass.to, port: String(bypass.port) })
  return noteOf(events, 'acted') === undefined
    ? failed('adapter.check.noTraffic')
    : passed('adapter.check.cut')
}

export function pauseFinding({ events }: Trial): Finding {
  const signalled = noteOf<{ signal: string; processes: number }>(events, 'signalled')
  const resumed = events.findIndex(({ kind }) => kind === 'resumed')
  if (signalled?.signal !== 'pause' || signalled.processes === 0) return failed('adapter.check.notPaused')
  const later = operationsOf(events.slice(resumed))
  return later.some(({ outcome }) => outcome === 'ok')
    ? passed('adapter.check.pause')
    : failed('adapter.check.notResumed', { reason: later.at(-1)?.reason ?? '–' }, later)
}

export function restartFinding({ events }: Trial, workload: WorkloadId): Finding {
  const settled = events.findIndex((event) => event.kind === 'noted' && event.note.kind === 'settled')
  if (settled === -1) {
    const count = noteOf<{ leaders: number }>(events, 'unsettled')?.leaders ?? 0
    const problem =
      events.flatMap((event) => systemWarning(event) ?? []).at(-1) ??
      textFor('adapter.leaderCount', { count })
    return failed('adapter.check.notSettled', { problem }, waitsToSettle(events))
  }
  const attempts = operationsOf(events.slice(settled)).filter(({ operation }) => isReadOnly(operation))
  const reads = attempts.filter(({ outcome }) => outcome === 'ok')
  if (reads.length === 0)
    return failed('adapter.check.noRead', { reason: attempts.at(-1)?.reason ?? '–' }, attempts)
  // Faultline itself keeps the data that a lock protects.
  if (workload === 'lock') return passed('adapter.check.restartLock')
  // The only numbers that a read returns are written values.
  const hasData = reads.some(({ value }) => [value].flat(3).some((item) => typeof item === 'number'))
  return hasData ? passed('adapter.check.restart') : failed('adapter.check.noData')
}

/** The operations that began and ended within these events. */
function operationsOf(events: readonly TraceEvent[]): Attempt[] {
  const pending = new Map<string, Pick<Attempt, 'operation' | 'fromUs'>>()
  return events.flatMap((event) => {
    if (event.kind === 'invoked')
      pending.set(event.client, { operation: event.operation, fromUs: event.timeUs })
    if (event.kind !== 'completed') return []
    const call = pending.get(event.client)
    return call === undefined
      ? []
      : [{ ...event, ...call, untilUs: event.timeUs, hasFailed: !isAnswer(event) }]
  })
}

/** The time from the workload's last request until Faultline gave up on a cluster that did not settle, if it did. */
function waitsToSettle(events: readonly TraceEvent[]): Waiting[] {
  const end = events.findIndex((event) => event.kind === 'noted' && event.note.kind === 'unsettled')
  if (end === -1) return []
  const fromUs = events.slice(0, end).findLast(({ kind }) => kind === 'invoked')?.timeUs ?? 0
  return [{ fromUs, untilUs: events[end]!.timeUs, hasFailed: true }]
}

function noteOf<N>(events: readonly TraceEvent[], kind: string): N | undefined {
  return events.flatMap((event) =>
    event.kind === 'noted' && event.note.kind === kind ? [event.note as N] : [],
  )[0]
}

function passed(key: string, values: CatalogueText['values'] = {}): Finding {
  return { isOk: true, text: textFor(key, values), waits: [] }
}

function failed(key: string, values: CatalogueText['values'] = {}, waits: Finding['waits'] = []): Finding {
  return { isOk: false, text: textFor(key, values), waits }
}
