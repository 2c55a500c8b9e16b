import type { Language } from '../../core/text/language.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { formatText } from '../../core/text/format.ts'
import type { Terminal } from './terminal.ts'
import { escapeLine, noticeText } from './visible-text.ts'

/** Prints a warning or an error on stderr. */
export function warn(terminal: Terminal, sentence: CatalogueText, language: Language): void {
  terminal.err(noticeText(sentence, language))
}

/** Prints the path of a file that the command has written on stderr. */
export function reportSaved(terminal: Terminal, path: string, language: Language): void {
  terminal.err(`${escapeLine(formatText(textFor('cli.saved', { path }), language))}\n`)
}

/** A callback for presets and labs that cannot be loaded; the others are still used. */
export function warnOfSkipped(terminal: Terminal, language: Language): (problem: string) => void {
  return (problem) => warn(terminal, textFor('cli.skipped', { problem }), language)
}
