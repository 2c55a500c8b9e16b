import { UserError } from '../../../contract/user-error.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'

/** The error for an invalid lab. It lists all problems, each with its path in the file. */
export class LabError extends UserError {
  readonly problems: readonly CatalogueText[]

  constructor(problems: readonly CatalogueText[]) {
    const [first] = problems as readonly [CatalogueText]
    const more = problems.length - 1
    super(more === 0 ? first : textFor('validation.andMore', { first, count: more }))
    this.problems = problems
  }
}
