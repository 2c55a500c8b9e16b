import type { Answer } from '../core/model/verdict.ts'
import { padToWidth } from '../core/text/display-width.ts'
import { formatKey } from '../core/text/format.ts'
import type { Language } from '../core/text/language.ts'

/** The word that begins a check's line in the terminal, padded so that the lines' texts align. */
export function statusColumn(
  status: Answer | 'inapplicable' | 'warning' | 'note',
  language: Language,
): string {
  return padToWidth(formatKey(`terminal.status.${status}`, language), 8)
}
