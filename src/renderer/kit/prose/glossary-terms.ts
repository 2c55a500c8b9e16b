/** The glossary's terms that are explained where they occur in a text. */
import { computed } from 'vue'
import { t } from '../text/text.ts'
import { termParts, type TermPart } from './term-parts.ts'

const terms = [
  'availability',
  'ballot',
  'consensus',
  'failover',
  'incarnation',
  'linearizability',
  'livelock',
  'liveness',
  'preVote',
  'quorum',
  'safety',
  'serializability',
  'term',
]
const labels = computed(() => new Map(terms.map((name) => [name, t(`terms.${name}`).toLowerCase()])))

export function glossaryParts(text: string): readonly TermPart[] {
  return termParts(text, labels.value)
}

/** One line for each term in the text, for a tooltip. */
export function definitionsIn(text: string): string[] {
  return glossaryParts(text).flatMap(({ term }) =>
    term === null
      ? []
      : [t('topology.group.named', { name: t(`terms.${term}`), text: t(`glossary.${term}`) })],
  )
}
