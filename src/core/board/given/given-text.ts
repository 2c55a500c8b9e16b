/** Builds the texts of a play that starts from a given state: sentences, lists and the names of nodes. */
import type { GivenState } from '../../lab/board/given-state.ts'
import type { LocalizedText } from '../../lab/lab.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import { inAllLanguages } from '../../text/language.ts'

export function sentences(...texts: readonly CatalogueText[]): CatalogueText {
  return texts.reduce((first, second) => textFor('given.sentences', { first, second }))
}

export function localized(...texts: readonly CatalogueText[]): LocalizedText {
  return inAllLanguages((language) => formatText(sentences(...texts), language))
}

/** `n2 (a)`, if the text calls the node `a`. */
export function labelled(node: NodeId, labels: GivenState['labels'] = {}): string {
  return node in labels ? `${node} (${labels[node]})` : node
}

export function labelsOf(
  rows: readonly { readonly label: string | null }[],
  nodes: readonly NodeId[],
): GivenState['labels'] {
  return Object.fromEntries(
    rows.flatMap(({ label }, i) => (label === null || label === nodes[i] ? [] : [[nodes[i]!, label]])),
  )
}

/** `a, b or c`. */
export function listOf(
  items: readonly (string | CatalogueText)[],
  word: 'and' | 'or' = 'and',
): string | CatalogueText {
  if (items.length === 0) return ''
  return items.reduce((first, second, i) =>
    textFor(`given.list.${i === items.length - 1 ? word : 'comma'}`, { first, second }),
  )
}
