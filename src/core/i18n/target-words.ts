/** Describes the target of a fault. */
import type { Language } from '../model/sentence.ts'
import { wordsOf } from './catalogue.ts'

/** Node and link names stay as they are; selectors, partition shapes and Byzantine behaviours are translated. */
export function targetWords(text: string, language: Language): string {
  const words = wordsOf(language)
  const said = (part: string): string =>
    words[`fault.target.${part}`] ?? words[`fault.shape.${part}`] ?? words[`fault.betrayal.${part}`] ?? part
  return text.split(' ').map(said).join(' ')
}
