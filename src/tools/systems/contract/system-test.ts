import type { Answer } from '../../../core/model/verdict.ts'
import type { TestedCounts } from '../../../core/narrative/tested-text.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'

/** The result of all rounds of `test --system`. */
export interface SystemTestOutcome {
  readonly answer: Answer
  /** The violation, or the reason why the answer is unknown. */
  readonly reason: CatalogueText | null
  readonly counts: TestedCounts
  /** The counts as a sentence. */
  readonly tested: CatalogueText
  readonly untested: readonly CatalogueText[]
}
