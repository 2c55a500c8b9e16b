/** The state of a test of a user's protocol, from the click to the result. */
import type { KeptPlay } from '../../../contract/code-board.ts'
import type { CodeProgress } from '../../../contract/code.ts'
import type { ProgramResult } from '../../../contract/lab.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'

export type CodeOutcome =
  | { readonly kind: 'reading' }
  | { readonly kind: 'waiting' }
  | CodeProgress
  | { readonly kind: 'stopped' }
  | ProgramResult

/** The error or violation, with its source line if known. */
export function problemOf(
  outcome: CodeOutcome | null,
): { readonly sentence: CatalogueText; readonly line: number | null } | null {
  if (outcome?.kind === 'refused') return outcome
  if (outcome?.kind === 'unfinished') return { sentence: outcome.sentence, line: null }
  return outcome !== null && 'first' in outcome ? outcome.first : null
}

/** Whether the board shows this result, so that the editor beside it need not. */
export function isOnBoard(outcome: CodeOutcome | null, shown: KeptPlay | null): boolean {
  return outcome?.kind === 'tested' && outcome.run !== null && outcome.run.id === shown?.found?.run
}
