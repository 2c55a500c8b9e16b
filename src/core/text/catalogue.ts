/**
 * The catalogue: the messages in resources/locales/<language>/<area>.json. The core reads no files, so each thread's
 * entry provides them. A file is parsed when the first of its messages is needed.
 */
import type { Language } from './language.ts'

/** The JSON text of one file; undefined if the language has no such area. */
export type CatalogueSource = (language: Language, area: string) => string | undefined

type Area = ReadonlyMap<string, string>

const noMessages: Area = new Map()
const loaded = new Map<Language, Map<string, Area>>()
let source: CatalogueSource = () => undefined
const extensions: CatalogueSource[] = []

export function provideCatalogue(provided: CatalogueSource): void {
  if (provided !== source) loaded.clear()
  source = provided
}

/** Adds files that a bundle loads later than the rest. */
export function extendCatalogue(extension: CatalogueSource): void {
  extensions.push(extension)
}

/** The source for a bundle that contains the files' texts by path. */
export function bundledCatalogue(files: { readonly [path: string]: string }): CatalogueSource {
  const texts = new Map(
    Object.entries(files).map(([path, text]) => [path.replace(/^.*\/locales\//, ''), text]),
  )
  return (language, area) => texts.get(`${language}/${area}.json`)
}

/** The message in ICU syntax, in English if it has no translation; undefined for an unknown key. */
export function messageOf(key: string, language: Language): string | undefined {
  const area = areaOf(key)
  return messagesIn(area, language).get(key) ?? messagesIn(area, 'en').get(key)
}

export function hasMessage(key: string): boolean {
  // Every language gives the same answer, and asking one that is in use avoids loading another.
  const [language = 'en'] = loaded.keys()
  return messageOf(key, language) !== undefined
}

/** The messages of one file by key, without a fallback. */
export function messagesIn(area: string, language: Language): Area {
  const areas = loaded.get(language) ?? new Map<string, Area>()
  const known = areas.get(area)
  if (known !== undefined) return known
  const text = extensions.reduce((found, read) => found ?? read(language, area), source(language, area))
  if (text === undefined) return noMessages
  const messages = new Map(Object.entries(JSON.parse(text) as { [key: string]: string }))
  loaded.set(language, areas.set(area, messages))
  return messages
}

/** A key starts with its area. Earlier releases also stored texts whose key is their English text. */
export function areaOf(key: string): string {
  return /^([a-z][\w-]*)\.\w/.exec(key)?.[1] ?? 'released'
}
