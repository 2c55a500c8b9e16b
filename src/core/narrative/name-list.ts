import { textFor, type CatalogueText } from '../text/catalogue-text.ts'

/**
 * Formats names as `n1`, `n1 and n2` or `n1, n2 and n3`. With commas alone, a list would run into the clause before it.
 */
export function nameList(names: readonly (string | number)[]): CatalogueText | string {
  if (names.length < 2) return names.join('')
  return textFor('story.list.last', { first: commaList(names.slice(0, -1)), second: names.at(-1)! })
}

/** Formats names as `n1, n2, n3`, with the comma that the language uses in lists. */
export function commaList(names: readonly (CatalogueText | string | number)[]): CatalogueText | string {
  const [first = ''] = names
  if (names.length < 2) return typeof first === 'number' ? String(first) : first
  // Halving keeps the text shallow. The formatter recurses, and a user's list can have thousands of names.
  const half = Math.ceil(names.length / 2)
  return textFor('story.list', {
    first: commaList(names.slice(0, half)),
    second: commaList(names.slice(half)),
  })
}

/** Joins at least one text as `nameList` joins names. */
export function textList(texts: readonly CatalogueText[], conjunction: 'and' | 'or' = 'and'): CatalogueText {
  const lastKey = conjunction === 'or' ? 'comparison.or' : 'story.list.last'
  return texts.reduce((first, second, i) =>
    textFor(i === texts.length - 1 ? lastKey : 'story.list', { first, second }),
  )
}
