/** Describes the target of a fault. */
import type { Language } from '../text/language.ts'
import { hasMessage } from '../text/catalogue.ts'
import { formatKey } from '../text/format.ts'

/** Node and link names stay as they are; selectors, partition shapes and Byzantine behaviours are translated. */
export function formatTarget(text: string, language: Language): string {
  const translate = (part: string): string => {
    if (!/^[a-z-]+$/.test(part)) return part
    const key = ['target', 'shape', 'betrayal'].map((kind) => `fault.${kind}.${part}`).find(hasMessage)
    return key === undefined ? part : formatKey(key, language)
  }
  return translateWords(text, translate)
}

/** Translates each word up to the first site, whose name is the user's text and may contain spaces. Quoted text is one word. */
export function translateWords(text: string, translate: (word: string) => string): string {
  const end = text.includes('site:') ? text.indexOf('site:') : text.length
  return text.slice(0, end).replace(/“[^”]*”|\S+/g, (word) => translate(word)) + text.slice(end)
}
