/**
 * The catalogue: the messages in resources/locales/. The core reads no files, so each thread's entry provides them.
 * They come in parts, and a part is parsed when the first of its messages is needed. In Node a part is a file
 * (catalogue-files.ts); in a page's bundle it is an area.
 */
import type { Language } from './language.ts'

type Messages = ReadonlyMap<string, string>

/** Returns the part that would hold a key; undefined if the language has no such part. */
export type CatalogueSource = (language: Language, key: string) => Messages | undefined

/**
 * The JSON text of each area, by `<language>/<area>`. Its keys lack the area's `keyPrefixOf`, which would be a tenth of
 * the text. build/locales-plugin.ts writes it.
 */
export interface MessageBundle {
  readonly [path: string]: string
}

const found = new Map<Language, Map<string, string>>()
let source: CatalogueSource = () => undefined
const extensions: CatalogueSource[] = []

export function provideCatalogue(provided: CatalogueSource): void {
  if (provided !== source) found.clear()
  source = provided
}

/** Adds the areas that a page loads later than the rest. */
export function extendCatalogue(bundle: MessageBundle): void {
  extensions.push(bundledCatalogue(bundle))
}

export function bundledCatalogue(bundle: MessageBundle): CatalogueSource {
  return lazyCatalogue(areaOf, (language, area) => bundle[`${language}/${area}`], keyPrefixOf)
}

/** A source that calls `read` for the JSON text of a part when the part is first needed. `prefixOf` completes its keys. */
export function lazyCatalogue(
  partOf: (key: string) => string,
  read: (language: Language, part: string) => string | undefined,
  prefixOf: (part: string) => string = () => '',
): CatalogueSource {
  const parsed = new Map<string, Messages>()
  return (language, key) => {
    const part = partOf(key)
    const path = `${language}/${part}`
    const text = parsed.has(path) ? undefined : read(language, part)
    if (text !== undefined) {
      const prefix = prefixOf(part)
      const entries = Object.entries(JSON.parse(text) as { [key: string]: string })
      parsed.set(path, new Map(entries.map(([name, message]) => [prefix + name, message])))
    }
    return parsed.get(path)
  }
}

/** The message in ICU syntax, in English if it has no translation; undefined for an unknown key. */
export function messageOf(key: string, language: Language): string | undefined {
  const known = found.get(language)?.get(key)
  if (known !== undefined) return known
  const message = partWith(key, language)?.get(key) ?? partWith(key, 'en')?.get(key)
  if (message !== undefined)
    found.set(language, (found.get(language) ?? new Map<string, string>()).set(key, message))
  return message
}

export function hasMessage(key: string): boolean {
  // Every language gives the same answer, and asking one that is in use avoids loading another.
  const [language = 'en'] = found.keys()
  return messageOf(key, language) !== undefined
}

/** The messages of an area by key, without a fallback. It is only for an area whose keys are all in one file. */
export function messagesIn(area: string, language: Language): Messages {
  const part = partWith(`${area}.any`, language) ?? []
  return new Map([...part].filter(([key]) => areaOf(key) === area))
}

/** A key starts with its area. Earlier releases also stored texts whose key is their English text. */
export function areaOf(key: string): string {
  return /^([a-z][\w-]*)\.\w/.exec(key)?.[1] ?? 'released'
}

/** The text with which every key of an area starts. */
export function keyPrefixOf(area: string): string {
  return area === 'released' ? '' : `${area}.`
}

function partWith(key: string, language: Language): Messages | undefined {
  return extensions.reduce((part, extension) => part ?? extension(language, key), source(language, key))
}
