/** Names, labels and statements for checks and their verdicts. */
import { checkInfoOf, isLivenessCheck } from '../model/results/check-table.ts'
import { propertyKeys } from '../model/results/property-keys.ts'
import { textFor, verbatim, type CatalogueText } from '../text/catalogue-text.ts'
import { toneOf, type Verdict } from '../model/verdict.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import { hasMessage } from '../text/catalogue.ts'

/** The protocol whose invariants a check id may refer to; null for an imported history. */
type CheckProtocol = Pick<ProtocolInfo, 'id' | 'names'> | null

interface Property {
  readonly name: CatalogueText
  readonly holds: CatalogueText
  readonly fails: CatalogueText
}

/**
 * "Election Safety". Its id, R1, would be taken for rule 1 of the protocol. Only a check without wording, such as one of a
 * user's model, is named by its id.
 */
export function checkName(check: string, protocolInfo: CheckProtocol): CatalogueText {
  return propertyOf(check, protocolInfo)?.name ?? verbatim(check)
}

/** "at most one leader per term" */
export function checkMeaning(check: string, protocolInfo: CheckProtocol): CatalogueText | null {
  return propertyOf(check, protocolInfo)?.holds ?? null
}

/** "two leaders were elected in one term" */
export function checkFailure(check: string, protocolInfo: CheckProtocol): CatalogueText | null {
  return propertyOf(check, protocolInfo)?.fails ?? null
}

/** "Acknowledged writes lost", for a violation whose check's name would tell a beginner nothing; otherwise null. */
export function plainViolation({ check, kind }: Verdict): CatalogueText | null {
  if (check === 'exception') return textFor('result.plain.exception')
  return check === 'set' && kind === 'lost-write' ? textFor('result.plain.lostWrites') : null
}

/** The verdicts that a cluster's label may name. A violated invariant says what the harm is, and the write-ahead rule does not. */
export function labelledVerdicts(verdicts: readonly Verdict[]): readonly Verdict[] {
  const others = verdicts.filter(({ check }) => checkInfoOf(check).kind !== 'durability')
  const hasHarm = others.some(
    (one) => toneOf(one) === 'illegal' && checkInfoOf(one.check).kind === 'invariant',
  )
  return hasHarm ? others : verdicts
}

/** "Definition: at most one leader per term." */
export function checkDefinition(check: string, protocolInfo: CheckProtocol): CatalogueText | null {
  const clause = checkMeaning(check, protocolInfo)
  return clause && textFor('result.definition', { clause })
}

/** "Election Safety violated", for chips and headings. */
export function verdictLabel(verdict: Verdict, protocolInfo: CheckProtocol): CatalogueText {
  const text = outcomeOf(verdict, protocolInfo)
  if (verdict.answer !== 'illegal' || verdict.promised !== false) return text
  const remark = textFor(isLivenessCheck(verdict.check) ? 'result.advisoryShort' : 'result.allowedShort')
  return textFor('result.remarked', { text, remark })
}

/** "Election Safety held: at most one leader per term." Derived from id and answer, so it fits stored verdicts too. */
export function verdictStatement(verdict: Verdict, protocolInfo: CheckProtocol): CatalogueText {
  const label = outcomeOf(verdict, protocolInfo)
  const clause = clauseOf(verdict, protocolInfo)
  const text = clause === null ? label : textFor('result.explained', { label, clause })
  const remark = remarkOf(verdict)
  return textFor('result.sentence', {
    text: remark === null ? text : textFor('result.remarked', { text, remark }),
  })
}

/** Whether this is the liveness verdict of an experiment in which outages of any length are allowed. */
export function isNotRequired(verdict: Verdict): boolean {
  return verdict.kind === 'not-required'
}

/** The last part of the catalogue keys that word a verdict's outcome. */
function outcomeName(verdict: Verdict): Verdict['answer'] | 'notRequired' | 'inapplicable' {
  if (verdict.applies === false) return 'inapplicable'
  return isNotRequired(verdict) ? 'notRequired' : verdict.answer
}

function outcomeOf(verdict: Verdict, protocolInfo: CheckProtocol): CatalogueText {
  return textFor(`result.${outcomeName(verdict)}`, { name: checkName(verdict.check, protocolInfo) })
}

function clauseOf(verdict: Verdict, protocolInfo: CheckProtocol): CatalogueText | null {
  const property = propertyOf(verdict.check, protocolInfo)
  if (property === null || verdict.answer === 'unknown' || verdict.applies === false) return null
  return verdict.answer === 'ok' ? property.holds : (lossOf(verdict) ?? property.fails)
}

function remarkOf({ check, answer, promised }: Verdict): CatalogueText | null {
  if (promised !== false) return null
  if (isLivenessCheck(check)) return answer === 'illegal' ? textFor('result.advisory') : null
  return textFor(answer === 'illegal' ? 'result.allowed' : 'result.notGuaranteed')
}

/** Lost writes, with their amount where the checker determined it. */
function lossOf(verdict: Verdict): CatalogueText | null {
  if (verdict.kind !== 'lost-write') return null
  const { check } = verdict
  const { data } = verdict.witness
  const { loss } = checkInfoOf(check)
  if (loss === 'amount') return textFor('result.lost.counter', verdict.sentence.values)
  if (loss === 'some') return textFor('result.lost.some')
  if (loss === undefined) return null
  const lost = typeof data === 'object' && data !== null && 'lost' in data ? data['lost'] : null
  const count = Array.isArray(lost) ? lost.length : lost
  return typeof count === 'number' ? textFor(`result.lost.${check}`, { count }) : textFor('result.lost.some')
}

function propertyOf(check: string, protocolInfo: CheckProtocol): Property | null {
  for (const protocol of protocolInfo?.names.invariant.includes(check) === true
    ? [protocolInfo.id, null]
    : [null]) {
    const [name, holds, fails] = propertyKeys(protocol, check)
    if (hasMessage(name)) return { name: textFor(name), holds: textFor(holds), fails: textFor(fails) }
  }
  return null
}
