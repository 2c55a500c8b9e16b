/** Reads the metrics that are stored in a run file. */
import { earlierMeasures, recentMeasures } from './earlier-measures.ts'
import { isObject, record, wholeNumber } from '../../contract/guard/field.ts'
import { validateWith } from '../../contract/guard/validate.ts'
import { measuresGuard, storedBlameGuard } from '../../contract/guard/run-guard.ts'
import { UserError } from '../../contract/user-error.ts'
import { withLostWrite } from '../../core/check/run/lost-write-verdict.ts'
import { areMeasuresCurrent } from '../../core/measure/definitions.ts'
import type { Measures } from '../../core/measure/measures.ts'
import { createMeter } from '../../core/measure/meter.ts'
import { historyOf } from '../../core/trace/history.ts'
import type { Database } from '../../platform/database.ts'
import { withDeletionsUntried } from '../../core/experiment/blame/deletion.ts'
import {
  withoutEarlierOutages,
  withOutageShares,
  withStoredBlame,
  type StoredBlame,
} from '../../core/experiment/blame/stored-blame.ts'
import { earlierDeadlineMs } from '../../core/experiment/deadline.ts'
import { runMeterOptions, type RunAssessment } from '../../core/experiment/run-checker.ts'
import { withoutUnconfirmedLostWrites } from '../../core/experiment/overloaded-measures.ts'
import { withoutFinalReads, withReadBack } from '../../core/experiment/read-back.ts'
import { interruptedFingerprint } from '../../core/report/document.ts'
import { hasNoElections } from '../../core/experiment/system-model-of.ts'
import { findProtocolInfo } from '../../core/protocol/protocol-info-of.ts'
import { withoutFalseZeros } from '../../core/experiment/uncounted-damage.ts'
import { measureRun, withStoredDamage } from './remeasure.ts'
import { metaOf, type Meta, type RunContent } from './run-content.ts'
import { withApplicability } from '../../core/experiment/applicability.ts'

const cachedMax = 200
/** The first version of the measures that has the blame of re-runs. */
const blameVersion = 4
/** Releases 0.5.0 to 0.10.0 stored these versions, which differ from the current one only in the measures of service. */
const sameShapeVersions = [5, 9, 10]
/** Those of 0.11.0 and 0.12.0. Their re-runs measured outages almost as the current one does. */
const recentVersions = [11, 12]
const count = wholeNumber(0, Number.MAX_SAFE_INTEGER)
const countsGuard = record({ ok: count, fail: count, info: count })

const recomputed = new Map<string, RunAssessment>()
/**
 * The latest measures that were read, with their text. One screen opens a run and its parent several times, and validating
 * a long run's series is most of each opening.
 */
let parsed: readonly { readonly text: string; readonly measures: Measures }[] = []
const parsedMax = 3

interface OpenFile {
  readonly path: string
  readonly version: number
  readonly database: Database
  readonly content: RunContent
}

/**
 * Returns the measures and verdicts of a run file. If the file has other definitions, the measures are recomputed from
 * the trace and cached, and the verdicts' anomalies are renamed to match. The file is not changed.
 */
export function storedMeasures({ path, version, database, content }: OpenFile): RunAssessment {
  const meta = metaOf(database)
  const storedVersion = measuresVersionOf(version, meta)
  if (areMeasuresCurrent(storedVersion)) return asStored(parsedMeasures(meta('measures')), content)
  const key = `${meta('contentHash')} ${path}`
  const assessment =
    recomputed.get(key) ?? ofEarlierVersion({ path, version, database, content }, storedVersion)
  if (recomputed.size >= cachedMax) recomputed.clear()
  recomputed.set(key, assessment)
  return assessment
}

function parsedMeasures(text: string): Measures {
  const found = parsed.find((one) => one.text === text)
  if (found !== undefined) return found.measures
  const measures = validateWith(measuresGuard, JSON.parse(text), 'measures')
  parsed = [{ text, measures }, ...parsed].slice(0, parsedMax)
  return measures
}

function asStored(measures: Measures, content: RunContent): RunAssessment {
  const { experiment, verdicts } = content.record
  const info = findProtocolInfo(experiment)
  // Releases up to 0.5.0 counted the proposers of Paxos, and the restarts of a fixed coordinator.
  const corrected = info &&
    hasNoElections(experiment, info) && { leaderChanges: 0, hasNoElections: true as const }
  return { verdicts, measures: withStoredReadBack({ ...measures, ...corrected }, content) }
}

function ofEarlierVersion({ version, database, content }: OpenFile, storedVersion: number): RunAssessment {
  const meta = metaOf(database)
  if (recentVersions.includes(storedVersion)) {
    const stored = recentMeasures(JSON.parse(meta('measures')))
    const { verdicts, measures } = withServiceRemeasured(asStored(stored, content), content)
    return { verdicts, measures: storedVersion === 11 ? withOutageShares(measures) : measures }
  }
  if (sameShapeVersions.includes(storedVersion)) {
    const stored = earlierMeasures(JSON.parse(meta('measures')), content.record.experiment.durationSeconds)
    const { verdicts, measures } = withServiceRemeasured(asStored(stored, content), content)
    return { verdicts, measures: withoutEarlierOutages(measures) }
  }
  const blame =
    storedVersion < blameVersion
      ? null
      : validateWith(storedBlameGuard, JSON.parse(meta('measures')), 'measures')
  const assessment = remeasured(
    content,
    version === 1 ? recordedCounts(database) : {},
    blame && { ...blame, worst: blame.worst ?? blame.impact ?? null },
  )
  return blame?.impact ? { ...assessment, measures: withoutEarlierOutages(assessment.measures) } : assessment
}

/**
 * The run keeps its deadline, its verdicts and the damage to its data. If its trace is partly damaged, it still opens, with
 * the stored measures and with the curves of 0.7.0 or none.
 */
function withServiceRemeasured(
  { verdicts, measures: stored }: RunAssessment,
  content: RunContent,
): RunAssessment {
  const { experiment } = content.record
  try {
    const measured = measureRun({ ...experiment, deadlineMs: stored.deadlineMs }, content.store().trace)
    const measures = withStoredDamage(withoutFalseZeros(measured, verdicts), stored)
    return { verdicts, measures: withStoredBlame(measures, stored) }
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    return { verdicts, measures: stored }
  }
}

/** The stored measures do not say that a run was interrupted, nor up to 0.7.0 that its final reads fell short. */
function withStoredReadBack(measures: Measures, content: RunContent): Measures {
  const { experiment, fingerprint } = content.record
  try {
    return withReadBack(measures, {
      experiment,
      historyFrom: (timeUs) => content.store().historyFrom(timeUs),
      isInterrupted: fingerprint === interruptedFingerprint,
    })
  } catch {
    // The events are damaged, which the file's verification reports with their place.
    return withoutFinalReads(measures)
  }
}

/** Releases up to 0.3.0 stored no version. Versions 2 and 3 share run format 3, and only version 3 has disruptions. */
function measuresVersionOf(runFormat: number, meta: Meta): number {
  if (runFormat < 3) return 1
  const stored = meta('measuresVersion', '')
  if (stored !== '') return Number(stored)
  const measures: unknown = JSON.parse(meta('measures'))
  return isObject(measures) && 'disruptions' in measures ? 3 : 2
}

/**
 * Format 1 counted every operation of the history, including those after the workload's end. Its stored counts are used
 * unchanged.
 */
function recordedCounts(database: Database): Partial<Measures> {
  const [row] = database.rows("SELECT value FROM measures WHERE name = 'operations'")
  return { operations: validateWith(countsGuard, JSON.parse(String(row?.[0])), 'measures.operations') }
}

function remeasured(
  content: RunContent,
  recorded: Partial<Measures>,
  blame: StoredBlame | null,
): RunAssessment {
  const { experiment, verdicts } = content.record
  const meter = createMeter(runMeterOptions({ ...experiment, deadlineMs: earlierDeadlineMs(experiment) }))
  const { trace } = content.store()
  for (const event of trace) meter.observe(event)
  const counted = withoutUnconfirmedLostWrites({ ...meter.snapshot(), ...recorded }, verdicts)
  const measures = withStoredReadBack(withoutFalseZeros(counted, verdicts), content)
  const evidence = {
    history: () => historyOf(trace),
    lostWrites: () => meter.lostWrites(),
    faults: measures.faults,
  }
  return {
    verdicts: withApplicability(
      verdicts.map((verdict) => withLostWrite(verdict, evidence)),
      experiment,
    ),
    measures: blame === null ? measures : withDeletionsUntried(withStoredBlame(measures, blame), experiment),
  }
}
