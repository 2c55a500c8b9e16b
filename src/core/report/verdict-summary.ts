import { reportedVerdicts } from '../experiment/budget/liveness.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import { listedToneOf, type Verdict } from '../model/verdict.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { isNotRequired, verdictStatement } from '../narrative/verdict-text.ts'
import type { ProtocolChoice } from '../protocol/contract.ts'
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

/** The verdicts that a report lists. Liveness that is not required was not checked. */
export function listedVerdicts(run: CheckedRun): Verdict[] {
  return verdictsBySeverity(run).filter((verdict) => !isNotRequired(verdict))
}

/** A verdict's statement, followed by the checker's own finding unless that only repeats it. */
export function verdictTexts(verdict: Verdict, experiment: ProtocolChoice): CatalogueText[] {
  const statement = verdictStatement(verdict, protocolInfoOf(experiment))
  return verdict.kind === 'invariant-held' ? [statement] : [statement, verdict.sentence]
}
