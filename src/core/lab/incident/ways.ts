/** Applies the author's ways to an attempt. */
import { canonicalJson } from '../../base/canonical-json.ts'
import { formatText } from '../../text/format.ts'
import { inAllLanguages } from '../../text/language.ts'
import { fillPlaceholders, placeholdersIn } from '../run/facts.ts'
import type { LocalizedText } from '../lab.ts'
import type { AttemptFacts, AttemptState } from './attempt.ts'
import type { IncidentWay, LabIncident } from './incident.ts'

export const attemptFactNames: readonly string[] = [
  'lost',
  'percent',
  'medianMs',
  'servedAfterMs',
  'leader',
] satisfies (keyof AttemptFacts)[]

/** The way with the attempt's outcome and actions. Refused actions count only if there are no others. */
export function wayOf({ ways }: LabIncident, { actions, outcome }: AttemptState): IncidentWay | null {
  const repairs = actions.filter(({ action }) => action.kind !== 'drill')
  const effective = repairs.filter(({ status }) => status !== 'refused')
  const key = canonicalJson((effective.length > 0 ? effective : repairs).map(({ action }) => action))
  return ways.find((way) => way.outcome === outcome?.kind && canonicalJson(way.actions) === key) ?? null
}

/** The way's text with the facts filled in; null if one is missing. */
export function wayText({ text }: IncidentWay, facts: AttemptFacts): LocalizedText | null {
  const names = Object.values(text).flatMap(placeholdersIn) as (keyof AttemptFacts)[]
  if (names.some((name) => facts[name] === null)) return null
  return inAllLanguages((language) =>
    fillPlaceholders(text[language], language, { facts: { ...facts }, others: {}, format: formatText }),
  )
}
