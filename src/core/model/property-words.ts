import type { Language, Words } from './sentence.ts'

/** `holds` is also the definition. Both clauses follow a colon, so they have no capital and no full stop. */
type PropertyText = readonly [name: string, holds: string, fails: string]

/** The wording of checked properties, by the id of the check or invariant. */
export type PropertyTable = Readonly<Record<string, Readonly<Record<Language, PropertyText>>>>

/** Catalogue keys of a protocol's invariant, or of a general check if `protocol` is null. */
export function propertyKeys(protocol: string | null, id: string): PropertyText {
  return protocol === null
    ? [`check.name.${id}`, `check.meaning.${id}`, `check.failure.${id}`]
    : [`${protocol}.invariantName.${id}`, `${protocol}.invariant.${id}`, `${protocol}.invariantFailure.${id}`]
}

/** Adds a table's texts to a word list. */
export function withProperties(protocol: string | null, table: PropertyTable, words: Words): Words {
  const merged = (language: Language): Words[Language] => ({
    ...words[language],
    ...Object.fromEntries(
      Object.entries(table).flatMap(([id, texts]) =>
        propertyKeys(protocol, id).map((key, i) => [key, texts[language][i]!]),
      ),
    ),
  })
  return { en: merged('en'), 'zh-CN': merged('zh-CN') }
}
