import type { Language } from '../model/sentence.ts'
import { wordsOf } from './catalogue.ts'

/** Whom a fault hits, in words: nodes and links as they are named, selectors, shapes and betrayals as people say them. */
export function targetWords(text: string, language: Language): string {
  const words = wordsOf(language)
  const said = (part: string): string =>
    words[`fault.target.${part}`] ?? words[`fault.shape.${part}`] ?? words[`fault.betrayal.${part}`] ?? part
  return text.split(' ').map(said).join(' ')
}
