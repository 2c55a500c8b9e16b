import { livenessOf, reportedVerdicts } from '../experiment/budget/liveness.ts'
import { isLivenessCheck } from '../model/check-table.ts'
import type { Language } from '../text/language.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { listedToneOf, type Verdict } from '../model/verdict.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { formatText, formatKey } from '../text/format.ts'
import { isNotRequired, outcomeName, verdictLabel, verdictStatement } from '../i18n/verdict-text.ts'
import type { ProtocolChoice } from '../protocol/contract.ts'
import { joinSentences } from './report-overview.ts'
import type { ReportDocument } from './document.ts'

type CheckedRun = Pick<ReportDocument, 'experiment' | 'measures' | 'verdicts'>

const tonesBySeverity: readonly ReturnType<typeof listedToneOf>[] = [
  'illegal',
  'unpromised',
  'unknown',
  'ok',
  'inapplicable',
]

/** Every verdict of a run, liveness included: violations in order of time, then the undecided, held and inapplicable checks. */
export function verdictsBySeverity(run: CheckedRun): Verdict[] {
  const rank = (verdict: Verdict): number => tonesBySeverity.indexOf(listedToneOf(verdict))
  const timeUs = ({ atUs }: Verdict): number => atUs ?? Number.MAX_SAFE_INTEGER
  return reportedVerdicts(run).sort((a, b) => rank(a) - rank(b) || timeUs(a) - timeUs(b))
}

/** The verdicts in one sentence: the violated checks by name, counts of the others, and liveness if required. */
export function verdictSummary(run: CheckedRun, language: Language): string {
  const info = protocolInfoOf(run.experiment)
  const liveness = livenessOf(run)
  const all = verdictsBySeverity(run)
  const countText = (tone: 'ok' | 'unknown' | 'inapplicable'): CatalogueText[] => {
    const count = all.filter((item) => listedToneOf(item) === tone && !isLivenessCheck(item.check)).length
    return count === 0 ? [] : [textFor(`result.count.${tone}`, { count })]
  }
  const parts = [
    ...all.filter(({ answer }) => answer === 'illegal').map((item) => verdictLabel(item, info)),
    ...countText('unknown'),
    ...countText('ok'),
    ...countText('inapplicable'),
    ...(liveness.answer === 'illegal' || isNotRequired(liveness) ? [] : [verdictLabel(liveness, info)]),
  ]
  const text = parts.map((part) => formatText(part, language)).join(formatKey('result.separator', language))
  return formatText(textFor('result.verdict', { text }), language)
}

/** `verdictSummary` if a guarantee was violated, which the three answers need not name. */
export function violationLine(run: CheckedRun, language: Language): string[] {
  return run.verdicts.some((item) => listedToneOf(item) === 'illegal') ? [verdictSummary(run, language)] : []
}

/** The verdicts that a report lists. Liveness that is not required was not checked. */
export function listedVerdicts(run: CheckedRun): Verdict[] {
  return verdictsBySeverity(run).filter((verdict) => !isNotRequired(verdict))
}

/** One row for each of `listedVerdicts`. */
export function verdictsTable(
  run: CheckedRun,
  language: Language,
): [check: string, answer: string, finding: string][] {
  return listedVerdicts(run).map((verdict) => {
    const texts = verdictTexts(verdict, run.experiment).map((item) =>
      formatText(item, language, { shortTimes: true }),
    )
    const answer = formatKey(`report.short.${outcomeName(verdict)}`, language)
    return [verdict.check, answer, joinSentences(texts, language)]
  })
}

/** A verdict's statement, followed by the checker's own finding unless that only repeats it. */
export function verdictTexts(verdict: Verdict, experiment: ProtocolChoice): CatalogueText[] {
  const statement = verdictStatement(verdict, protocolInfoOf(experiment))
  return verdict.kind === 'invariant-held' ? [statement] : [statement, verdict.sentence]
}
