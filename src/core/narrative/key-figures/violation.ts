/** The violation sentence and key figure of a run's summary. */
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import {
  clientVisibleViolation,
  endUs,
  type Contradiction,
  type ViolatedCheck,
} from '../summary-violations.ts'
import { checkName } from '../verdict-text.ts'
import type { KeyFigure } from '../../protocol/_parts/key-figure.ts'

/** Further violated checks are named up to this number, and counted beyond it. */
const namedMax = 3

/**
 * Describes the violation that decides the run. A guaranteed property takes precedence over an optional property, and a
 * client-visible violation over an invariant. The violation's time becomes a key figure, except in old run files, which
 * do not record it.
 */
export function violationOf(
  info: ProtocolInfo,
  violations: readonly ViolatedCheck[],
  contradiction: Contradiction | null,
): { readonly lines: readonly CatalogueText[]; readonly figures: readonly KeyFigure[] } {
  const guaranteed = violations.filter(({ verdict }) => verdict.promised !== false)
  const decisive = guaranteed.length > 0 ? guaranteed : violations
  const verdict = clientVisibleViolation(decisive) ?? decisive[0]?.verdict
  if (verdict === undefined) return { lines: [], figures: [] }
  const { check, atUs } = verdict
  const name = checkName(check, info)
  // An invariant is checked at every event, but a history has other counterexamples, which may be earlier.
  const key = verdict.kind === 'invariant' ? 'story.violated.at' : 'story.violated.seen'
  // The key events say when a client saw it, and a second time would contradict them.
  const seen = contradiction?.check === check ? contradiction.seen : null
  const text =
    atUs === undefined || (seen !== null && endUs(seen) !== atUs)
      ? textFor('story.violated', { name })
      : textFor(key, { name, seconds: (atUs / 1_000_000).toFixed(3) })
  const others = guaranteed
    .filter((violation) => violation.verdict !== verdict)
    .map((violation) => checkName(violation.verdict.check, info))
  const line =
    guaranteed.length === 0 ? textFor('story.violated.allowed', { text }) : withOthers(text, others)
  return {
    lines: [line],
    figures: atUs === undefined ? [] : [{ name: 'violationMs', value: atUs / 1000, sentence: line }],
  }
}

function withOthers(text: CatalogueText, others: readonly CatalogueText[]): CatalogueText {
  if (others.length === 0) return text
  if (others.length > namedMax) return textFor('story.violated.more', { text, count: others.length })
  const names = others.reduce((first, second) => textFor('story.list', { first, second }))
  return textFor('story.violated.also', { text, names })
}
