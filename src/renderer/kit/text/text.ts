/** The catalogue in the language of the screens. */
import { shallowRef } from 'vue'
import type { Language } from '../../../core/text/language.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { formatText, type TextStyle } from '../../../core/text/format.ts'

/** The settings store keeps it current. */
export const currentLanguage = shallowRef<Language>('en')

/** The text of a catalogue key. */
export function t(key: string, values: CatalogueText['values'] = {}): string {
  return localize(textFor(key, values))
}

export function localize(text: CatalogueText, style?: TextStyle): string {
  return formatText(text, currentLanguage.value, style)
}

/** A main text and its details on one line. */
export function localizeAll(texts: readonly CatalogueText[]): string {
  return texts.map((text) => localize(text)).join(' · ')
}

export function formatNumber(value: number): string {
  return value.toLocaleString(currentLanguage.value)
}
