/** The damage to the data that each step of a run shows. */
import { countWhile } from '../../base/count-while.ts'
import type { Span } from '../../measure/availability/spans.ts'
import { exactTimesMax } from '../../measure/curves/read-curve.ts'
import { isReadOnly } from '../../model/operation.ts'
import type { Verdict } from '../../model/verdict.ts'
import { isSafetyCheck } from '../../narrative/result/data-answer.ts'
import type { DataAnswer } from '../../narrative/result/result.ts'
import type { RequestedRun } from './step-requests.ts'

export interface StepData {
  /** Wrong answers; a lower bound if `isSample`. */
  wrong: number
  readonly isSample: boolean
  readonly areStale: boolean
  /** The lost writes that it acknowledged. The last row has those whose step is unknown, and the keys. */
  lost: number
  lostKeys: number
  discarded: number
  /** The checks that were first violated in it. */
  readonly violated: string[]
  /** Early releases did not record a violation's time, so the last row has it. */
  isUndated?: true
  /** A check reports only its first violation, so no step after the first damage is known to be safe. */
  isSafe: boolean
}

export type CheckedRequests = RequestedRun & { readonly verdicts: readonly Verdict[] }

/** For each of the consecutive spans. The last one begins at the run's end. */
export function countDamage(run: CheckedRequests, answer: DataAnswer, spans: readonly Span[]): StepData[] {
  const { measures, history, verdicts, events } = run
  const { consistency, series, curves } = measures
  const { wrongUs = [], wrong = 0, staleCas = 0, wrongFinal = 0 } = curves?.reads ?? {}
  const isSample = wrongUs.length >= exactTimesMax
  const rows = spans.map((): StepData => ({
    wrong: 0,
    isSample,
    areStale: curves?.reads?.kind === 'stale',
    lost: 0,
    lostKeys: 0,
    discarded: 0,
    violated: [],
    isSafe: false,
  }))
  const last = rows.at(-1)!
  const rowAt = (us: number): StepData => rows[countWhile(spans, ({ fromUs }) => fromUs <= us) - 1]!
  let safeUntilUs = answer.state === 'unknown' || (!curves?.reads && consistency.staleReads) ? 0 : Infinity
  for (const us of wrongUs) rowAt(us).wrong++
  last.wrong = isSample ? wrongFinal : wrong + staleCas - wrongUs.length
  for (const { check, atUs } of verdicts
    .filter((one) => one.answer === 'illegal' && isSafetyCheck(one))
    .toSorted((a, b) => (a.atUs ?? 0) - (b.atUs ?? 0))) {
    rowAt(atUs ?? Infinity).violated.push(check)
    if (atUs === undefined) [safeUntilUs, last.isUndated] = [0, true]
  }
  // Losses are counted by the window of their acknowledgement, in which a step may end.
  const rowsByWindow = new Map<number, StepData>()
  for (const { outcome, operation, returnUs } of consistency.lostWrites ? history : []) {
    if (outcome !== 'ok' || isReadOnly(operation)) continue
    const [window, row] = [Math.floor(returnUs! / series.windowUs), rowAt(returnUs!)]
    rowsByWindow.set(window, (rowsByWindow.get(window) ?? row) === row ? row : last)
  }
  for (const [window, count] of (consistency.lostWrites ? (series.lostWrites ?? []) : []).entries()) {
    const row = consistency.lostAmount ? last : (rowsByWindow.get(window) ?? last)
    row.lost += count
    if (count > 0 && row === last)
      safeUntilUs = Math.min(safeUntilUs, consistency.lostAmount ? 0 : window * series.windowUs)
  }
  const discards = events.filter((event) => event.kind === 'noted' && event.note.kind === 'overwritten')
  if (discards.length === consistency.overwrittenWrites)
    for (const { timeUs } of discards) rowAt(timeUs).discarded++
  else last.discarded = consistency.overwrittenWrites ?? 0
  last.lostKeys = answer.lostKeys.length
  const first = rows.findIndex((row) => damageOf(row) > 0)
  // Damage that shows only after the end may stem from any step.
  if (answer.state !== 'safe' && (first === -1 || rows[first] === last)) safeUntilUs = 0
  for (const [i, row] of rows.entries())
    row.isSafe = (first === -1 || i < first) && spans[i]!.untilUs <= safeUntilUs
  return rows
}

export function damageOf({ wrong, lost, lostKeys, discarded, violated }: StepData): number {
  return wrong + lost + lostKeys + discarded + violated.length
}
