/** The violation sentence and key figure of a run's summary. */
import { sentence, type Sentence } from '../../model/sentence.ts'
import type { Card } from '../../protocol/contract.ts'
import { noticedOf, type BrokenPromise } from '../story-proof.ts'
import { checkName } from '../../i18n/verdict-text.ts'
import type { KeyFigure } from './key-figure.ts'

/** Further violated checks are named up to this number, and counted beyond it. */
const namedMax = 3

/**
 * States the violation that decides the run: a guaranteed property before an optional one, a client's before an invariant.
 * Its time is a key figure, except in old run files, which do not have it.
 */
export function violationOf(
  card: Card,
  broken: readonly BrokenPromise[],
): { readonly lines: readonly Sentence[]; readonly figures: readonly KeyFigure[] } {
  const guaranteed = broken.filter(({ verdict }) => verdict.promised !== false)
  const decisive = guaranteed.length > 0 ? guaranteed : broken
  const verdict = noticedOf(decisive) ?? decisive[0]?.verdict
  if (verdict === undefined) return { lines: [], figures: [] }
  const { check, atUs } = verdict
  const name = checkName(check, card)
  const text =
    atUs === undefined
      ? sentence('story.violated', { name })
      : sentence('story.violated.at', { name, seconds: (atUs / 1_000_000).toFixed(3) })
  const others = guaranteed
    .filter((one) => one.verdict !== verdict)
    .map((one) => checkName(one.verdict.check, card))
  const line =
    guaranteed.length === 0 ? sentence('story.violated.allowed', { text }) : withOthers(text, others)
  return {
    lines: [line],
    figures: atUs === undefined ? [] : [{ name: 'violationMs', value: atUs / 1000, sentence: line }],
  }
}

function withOthers(text: Sentence, others: readonly Sentence[]): Sentence {
  if (others.length === 0) return text
  if (others.length > namedMax) return sentence('story.violated.more', { text, count: others.length })
  const names = others.reduce((first, second) => sentence('story.list', { first, second }))
  return sentence('story.violated.also', { text, names })
}
