import type { CatalogueText } from '../../core/text/catalogue-text.ts'
import { escapeCharacter } from '../../core/text/control-characters.ts'
import { formatText } from '../../core/text/format.ts'
import type { Language } from '../../core/text/language.ts'
import type { RawTerminal, Terminal } from './terminal.ts'

/** Escapes all control characters in a line, because names may come from untrusted files. */
export function escapeLine(text: string): string {
  return text.replace(/\p{Cc}/gu, escapeCharacter)
}

/** An error or a warning as stderr gets it. It is one line, unless it quotes a process's log. */
export function noticeText(sentence: CatalogueText, language: Language): string {
  return `faultline: ${formatText(sentence, language, { escape: escapeLine })}\n`
}

/**
 * Wraps a terminal so that all control characters are escaped, except line breaks, tabs and the carriage return that
 * begins a progress line. Uses JSON escapes, so that JSON output stays valid.
 */
export function escapingTerminal(terminal: RawTerminal): Terminal {
  const escapeText = (text: string): string => text.replace(/(?!^\r|\r\n|\n|\t)\p{Cc}/gu, escapeCharacter)
  return {
    out: (text) => terminal.out(escapeText(text)),
    err: (text) => terminal.tell(escapeText(text)),
    isInteractive: terminal.isInteractive,
  }
}
