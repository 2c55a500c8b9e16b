/**
 * Turns the moves of a run into a script. Its times are those of a run in which no move has to wait, so every recorded wait
 * is cut out: a repeat then waits for as long as it needs to, and keeps the time from each move to the next.
 */
import { waitUsMax } from '../driver/script.ts'
import { pauseGapUs, isFaultMove, type Meaning, type ScheduledMove } from '../model/meaning.ts'
import { durationSecondsMin } from '../model/settings/run-length.ts'
import type { MoveRow } from '../trace/move-row.ts'
import { endingAfterStart } from './run-schedule.ts'

/** An entry of the run's experiment. It has no row if it was left out, or is still to come. */
export interface MadeMove {
  readonly entry: ScheduledMove
  readonly row: MoveRow | undefined
}

export interface PlannedScript {
  /** Each move with its order, its planned times and its moment. */
  readonly moves: ReadonlyMap<MadeMove, ScheduledMove>
  readonly durationSeconds: number
}

interface Wait {
  readonly fromUs: number
  untilUs: number
  /** The moves of one pause have recorded the same time. */
  readonly recordedMs: number
}

export function plannedScript(made: readonly MadeMove[], durationSeconds: number): PlannedScript {
  const sorted = made.toSorted(
    (a, b) =>
      madeUsOf(a) - madeUsOf(b) || (a.row?.id ?? a.entry.order ?? 0) - (b.row?.id ?? b.entry.order ?? 0),
  )
  const healsUs = made.flatMap(({ entry, row }) =>
    row !== undefined && isFaultMove(entry) && entry.untilMs !== null ? usOf(entry.untilMs) : [],
  )
  const waits: Wait[] = []
  const moments = sorted.map((move, i): Meaning => {
    const { atMoment, momentNode, fromMs = move.entry.atMs } = move.row?.meaning ?? {}
    const previousUs = i === 0 ? -1 : madeUsOf(sorted[i - 1]!)
    const keepsWait = addWait(waits, { atUs: madeUsOf(move), previousUs, fromMs, atMoment }, healsUs)
    return keepsWait ? { ...(atMoment && { atMoment }), ...(momentNode && { momentNode }) } : {}
  })
  const plannedMs = (ms: number): number =>
    waits.reduce((us, wait) => us - Math.max(0, Math.min(usOf(ms), wait.untilUs) - wait.fromUs), usOf(ms)) /
    1000
  const moves = sorted.map((move, i): [MadeMove, ScheduledMove] => {
    const { missed: _, ...entry } = move.entry
    const planned = { ...entry, ...moments[i], atMs: plannedMs(entry.atMs), order: i + 1 } as ScheduledMove
    if (!isFaultMove(planned) || planned.untilMs === null) return [move, planned]
    // A fault that was left out has only its length.
    const untilMs =
      move.row === undefined
        ? (usOf(planned.atMs) + usOf(planned.untilMs) - usOf(entry.atMs)) / 1000
        : plannedMs(planned.untilMs)
    return [move, endingAfterStart({ ...planned, untilMs })]
  })
  const seconds = Math.max(durationSecondsMin, usOf(plannedMs(1000 * durationSeconds)) / 1_000_000)
  return { moves: new Map(moves), durationSeconds: waits.length === 0 ? durationSeconds : seconds }
}

/**
 * Notes the wait of a move that was made at `atUs`. It begins after the previous move and the heals. One heal may open the
 * move's pause, and waits with it. False if other heals in that pause leave the move no wait, so that it has only its time.
 */
function addWait(
  waits: Wait[],
  {
    atUs,
    previousUs,
    fromMs,
    atMoment,
  }: { atUs: number; previousUs: number; fromMs: number; atMoment: string | undefined },
  healsUs: readonly number[],
): boolean {
  if (usOf(fromMs) >= atUs) return true
  const last = waits.at(-1)
  const heals = healsUs.filter((us) => us > previousUs && us <= atUs).sort((a, b) => a - b)
  if (last?.recordedMs === fromMs) {
    if (heals.length > 0 || last.untilUs !== previousUs) return false
    last.untilUs = atUs
    return true
  }
  const isInPause = (us: number | undefined): boolean => us !== undefined && atUs - us <= pauseGapUs
  if (atMoment !== undefined && isInPause(heals.at(-1))) heals.pop()
  if (isInPause(heals.at(-1))) return false
  // A repeat must not give up before the time at which this run's moment came.
  const earliestUs = atMoment === undefined ? 0 : atUs - waitUsMax / 2
  const fromUs = Math.max(usOf(fromMs), earliestUs, (heals.at(-1) ?? previousUs) + 1)
  waits.push({ fromUs: Math.min(fromUs, atUs), untilUs: atUs, recordedMs: fromMs })
  return true
}

function madeUsOf({ entry }: MadeMove): number {
  return usOf(entry.atMs + (entry.missed?.waitedMs ?? 0))
}

function usOf(ms: number): number {
  return Math.round(1000 * ms)
}
