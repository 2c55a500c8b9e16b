/** `checkHistory`: the reader and the checkers of `faultline check`, in the calling thread. */
import { Readable } from 'node:stream'
import type { HistoryMapping, HistoryOptions, HistoryResult } from 'faultline'
import * as v from 'valibot'
import { flag, list, numberWithin, record, text } from '../../../contract/guard/field.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { mappingGuard } from '../contract/history-guard.ts'
import { UserError } from '../../../contract/user-error.ts'
import { mappingJson, offeredReadings, withMapping } from '../core/history/mapping/mapping.ts'
import { withOpenQuestion } from '../core/history/open-question.ts'
import { isProvisional } from '../core/history/provisional.ts'
import type { ReadingReport } from '../core/history/reading-report.ts'
import { formatText } from '../../../core/text/format.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import {
  checkDefaults,
  openDefaults,
  unmappedAssessment,
  type HistoryAssessment,
} from '../host/history-check.ts'
import { overallHistoryAnswer } from '../host/history-result.ts'
import { HistorySession } from '../host/history-session.ts'
import { readMapping } from '../host/user-mapping.ts'

const optionsGuard = record({
  model: v.optional(text(100, 1), 'auto'),
  checks: v.optional(list(text(100, 1), 100)),
  level: v.optional(text(100, 1)),
  mapping: v.optional(
    v.lazy((value) => (typeof value === 'string' ? text(4096, 1) : mappingGuard)),
    {},
  ),
  initial: v.optional(v.unknown()),
  strict: v.optional(flag(), false),
  clockSkewMs: v.optional(numberWithin(0, 86_400_000), 0),
})

export async function historyResult(
  history: string | readonly object[],
  options: HistoryOptions,
): Promise<HistoryResult> {
  const {
    model,
    checks = null,
    level = null,
    mapping,
    initial,
    clockSkewMs,
    strict,
  } = validateWith(optionsGuard, options, 'options')
  if (typeof history !== 'string' && !Array.isArray(history))
    throw new UserError(problemAt('history', textFor('source.expectedHistory')))
  const lines =
    typeof history === 'string' ? history : history.map((event) => `${JSON.stringify(event)}\n`).join('')
  let report: ReadingReport | undefined
  let unmapped: readonly CatalogueText[] = []
  const session = new HistorySession(
    { cancelled: new Int32Array(1), memoryMb: openDefaults.memoryMb },
    (progress) => {
      if (progress.phase === 'refused') ({ report, unmapped } = progress)
    },
  )
  const openOptions = withMapping(
    { ...openDefaults, clockSkewMs, isStrict: strict },
    typeof mapping === 'string' ? readMapping(mapping) : mapping,
  )
  const wholeMapping = (verdicts: HistoryAssessment['verdicts']): HistoryMapping =>
    JSON.parse(mappingJson(withOpenQuestion(report?.mapping ?? {}, verdicts))) as HistoryMapping
  let assessment: HistoryAssessment
  try {
    report = (await session.open('history', Readable.from([Buffer.from(lines)]), null, openOptions)).reading
    const initialText = initial === undefined ? null : JSON.stringify(initial)
    assessment = await session.runChecks({ ...checkDefaults, model, checks, level, initial: initialText })
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    if (!strict || unmapped.length === 0) throw Object.assign(error, { mapping: wholeMapping([]) })
    const { verdicts, ...rest } = unmappedAssessment({ model, checks }, unmapped)
    // A verdict of the library has no reasons, so its sentence names the first.
    const second = unmapped[0]!
    assessment = {
      ...rest,
      verdicts: verdicts.map((it) => ({
        ...it,
        sentence: textFor('text.spaced', { first: it.sentence, second }),
      })),
    }
  }
  const readings = assessment.verdicts.map(offeredReadings).find(({ length }) => length > 0)
  return {
    answer: overallHistoryAnswer(assessment.verdicts),
    provisional: isProvisional(report, assessment.verdicts),
    mapping: wholeMapping(assessment.verdicts),
    model: assessment.model,
    verdicts: assessment.verdicts.map(({ check, answer, sentence }) => ({
      check,
      answer,
      sentence: formatText(sentence, 'en'),
    })),
    ...(readings !== undefined && { readings: [...readings] }),
  }
}
