/** Turns faults into bands on the time axis. */
import { findFaultKind } from '../../../core/fault/kinds/index.ts'
import type { FaultReport } from '../../../core/measure/measures.ts'
import type { Fault } from '../../../core/model/fault.ts'
import { targetText } from '../../../core/fault/target-text.ts'
import { isInert } from '../../../core/trace/fault-effect.ts'
import { faultEnds } from '../../../core/trace/fault-end.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { injectionLabel } from '../../../core/trace/injection.ts'

/** A fault on the time axis. */
export interface FaultBand {
  readonly id: string
  readonly kind: string
  /** The fault's target: `n5`, `n1 n2 | n3`, or an unresolved selector. */
  readonly text: string
  readonly fromUs: number
  /** The end time; null while the fault is active. */
  readonly toUs: number | null
  readonly isPlanned: boolean
  /** Whether the fault had no effect; null until it has ended. */
  readonly isInert: boolean | null
}

/** The injected faults, by start time. Only `reports` show whether an admin command was refused. */
export function faultBands(events: readonly TraceEvent[], reports: readonly FaultReport[] = []): FaultBand[] {
  const bands = new Map<string, FaultBand>()
  const endOf = faultEnds(events)
  for (const event of events) {
    if (event.kind === 'injected') {
      const { fault: id, faultKind: kind, targets, timeUs: fromUs } = event
      // An admin command is instantaneous and cannot be healed.
      const isAdminCommand = findFaultKind(kind)?.command !== undefined
      bands.set(id, {
        id,
        kind,
        text: injectionLabel(kind, event),
        fromUs,
        toUs: isAdminCommand ? fromUs : endOf({ kind, targets, fromUs, untilUs: null }),
        isPlanned: false,
        isInert: null,
      })
    } else if (event.kind === 'healed') {
      const band = bands.get(event.fault)
      if (band !== undefined)
        bands.set(event.fault, {
          ...band,
          toUs: Math.min(band.toUs ?? Infinity, event.timeUs),
          isInert: isInert(event.effect),
        })
    }
  }
  const inert = new Set(reports.flatMap((report) => (report.inert === true ? [report.fault] : [])))
  return [...bands.values()].map((band) => (inert.has(band.id) ? { ...band, isInert: true } : band))
}

/** A live run injects the faults of one instant one after another, within about this time. */
const injectionSpreadUs = 100_000

/** Merges faults of one kind that start and end together, because a schedule lists links one by one. */
export function mergeSimultaneous(bands: readonly FaultBand[]): FaultBand[] {
  const merged: FaultBand[] = []
  const latestIndex = new Map<string, number>()
  const exactIndex = new Map<string, number>()
  for (const band of bands) {
    const { kind, fromUs, toUs, isPlanned, isInert } = band
    const group = [kind, isPlanned, isInert].join(' ')
    const key = [group, fromUs, toUs].join(' ')
    const latest = latestIndex.get(group)
    const index =
      exactIndex.get(key) ??
      (latest !== undefined && areLinksOfOneInstant(merged[latest]!, band) ? latest : merged.length)
    const existing = merged[index]
    merged[index] = existing === undefined ? band : { ...existing, text: `${existing.text} ${band.text}` }
    exactIndex.set(key, index)
    latestIndex.set(group, index)
  }
  return merged
}

function areLinksOfOneInstant(a: FaultBand, b: FaultBand): boolean {
  const isNear = (x: number | null, y: number | null): boolean =>
    x === null || y === null ? x === y : Math.abs(x - y) <= injectionSpreadUs
  return (
    !a.isPlanned &&
    findFaultKind(a.kind)?.targetType === 'links' &&
    isNear(a.fromUs, b.fromUs) &&
    isNear(a.toUs, b.toUs)
  )
}

/** The scheduled faults that have not started yet. */
export function plannedBands(schedule: readonly Fault[], nowUs: number, endUs: number): FaultBand[] {
  return (
    schedule
      // Faults after the end of the run are not drawn; the editor warns about them.
      .filter((fault) => fault.atMs * 1000 < endUs && (fault.atMs * 1000 > nowUs || nowUs === 0))
      .map((fault, i) => ({
        id: `planned ${i}`,
        kind: fault.kind,
        text: targetText(fault),
        fromUs: fault.atMs * 1000,
        toUs: fault.untilMs === null ? endUs : fault.untilMs * 1000,
        isPlanned: true,
        isInert: null,
      }))
      .sort((a, b) => a.fromUs - b.fromUs)
  )
}
