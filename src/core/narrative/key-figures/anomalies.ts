/** Key figures for anomalies that clients observed, whether or not the system guarantees their absence. */
import { canonicalJson } from '../../base/canonical-json.ts'
import { lossUnits } from '../../measure/consistency/consistency.ts'
import type { TransactionStep } from '../../model/operation.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { countFigure, type KeyFigure } from '../../protocol/_parts/key-figure.ts'
import type { FigureSource, MeasuredRun } from './figure-source.ts'

export const anomalyFigures: FigureSource = {
  figures: (run) => [...disagreements(run), ...duplicates(run), ...measuredAnomalies(run)],
}

/** The loss of acknowledged writes as a clause. The history proves only a lower bound. */
export function describeLoss({ experiment }: MeasuredRun, count: number): CatalogueText {
  if (count === 0) return textFor('figure.loss.none')
  const unit = lossUnits[experiment.workload.kind]
  return textFor(unit === undefined ? 'figure.loss' : `figure.loss.${unit}`, { count })
}

/** The period in which the lost writes were acknowledged, or the stale reads returned. Null if there are none. */
export function describePeriod(run: MeasuredRun, anomaly: 'lostWrites' | 'staleReads'): CatalogueText | null {
  const { windowUs, [anomaly]: counts } = run.measures.series
  const windows = counts?.flatMap((count, window) => (count > 0 ? window : [])) ?? []
  if (windows.length === 0) return null
  const seconds = (window: number): string => ((window * windowUs) / 1_000_000).toFixed(1)
  return textFor('figure.when', { from: seconds(windows[0]!), until: seconds(windows.at(-1)! + 1) })
}

function measuredAnomalies(run: MeasuredRun): readonly KeyFigure[] {
  const { lostWrites, staleReads, divergentKeysAtEnd } = run.measures.consistency
  // Without a quiet period before the end, replicas may differ only because one has not caught up yet.
  const isDiverged = run.verdicts?.some(({ check, answer }) => check === 'converged' && answer === 'illegal')
  // A sum does not show which increments are missing, so their time is unknown.
  const lostWhen = run.experiment.workload.kind === 'counter' ? null : describePeriod(run, 'lostWrites')
  return [
    countFigure(
      'lostWrites',
      lostWrites ?? 0,
      lostWhen === null ? 'figure.lostWrites' : 'figure.lostWrites.when',
      { loss: describeLoss(run, lostWrites ?? 0), when: lostWhen ?? '' },
    ),
    countFigure('divergentKeysAtEnd', isDiverged ? (divergentKeysAtEnd ?? 0) : 0, 'figure.divergent'),
    // Reads that miss a lost write are stale too, which adds nothing.
    countFigure('staleReads', lostWrites ? 0 : (staleReads ?? 0), 'figure.staleReads.when', {
      when: describePeriod(run, 'staleReads') ?? '',
    }),
  ].filter(({ value }) => value > 0)
}

function disagreements(run: MeasuredRun): readonly KeyFigure[] {
  if (run.experiment.workload.kind !== 'decree' || !hasViolation(run)) return []
  const answers = new Map<string, Set<string>>()
  for (const { operation, outcome, value } of run.history())
    if (outcome === 'ok' && value !== null && 'key' in operation)
      answers.set(operation.key, (answers.get(operation.key) ?? new Set<string>()).add(canonicalJson(value)))
  const count = [...answers.values()].filter(({ size }) => size > 1).length
  return count === 0
    ? []
    : [countFigure('conflictingDecrees', count, 'figure.decrees', { all: answers.size })]
}

function duplicates(run: MeasuredRun): readonly KeyFigure[] {
  if (run.experiment.workload.kind !== 'list-append' || !hasViolation(run)) return []
  const repeated = new Set<string>()
  for (const { value } of run.history()) {
    const steps = Array.isArray(value)
      ? (value.filter(Array.isArray) as unknown as readonly TransactionStep[])
      : []
    for (const [f, key, list] of steps) {
      if (f !== 'r' || !Array.isArray(list)) continue
      for (const [i, element] of list.entries())
        if (list.indexOf(element) < i) repeated.add(`${key} ${element}`)
    }
  }
  return repeated.size === 0 ? [] : [countFigure('duplicateAppends', repeated.size, 'figure.duplicates')]
}

function hasViolation({ verdicts }: MeasuredRun): boolean {
  return verdicts?.some(({ answer }) => answer === 'illegal') ?? false
}
