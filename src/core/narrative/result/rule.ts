/**
 * Each answer is chosen by an ordered table of rules: the first rule that applies makes the statement. To change what a
 * result says, change a rule and its example. test/unit/narrative/rules.long.test.ts runs every example.
 */

export interface Rule<Subject, Statement> {
  readonly id: string
  readonly example: Example
  /** The statement, or null if the rule does not apply. */
  apply(subject: Subject): Statement | null
}

/** A run for which the rule is the first that applies. It starts from three healthy Raft nodes that serve for 3 s. */
export interface Example {
  /** The fields of the experiment that differ. A fault lasts from 1 to 2 s unless it gives other times. */
  readonly experiment?: object
  /** The facts about the finished run that differ, where no short simulation has them. */
  readonly given?: object
  /** How the answer begins in English. `…` stands for any text. */
  readonly says: string
}

/** A statement, with the id of the rule that made it; null if no rule applies. */
export type Chosen<Statement> = { readonly rule: string; readonly statement: Statement } | null

export function firstStatement<Subject, Statement extends object>(
  rules: readonly Omit<Rule<Subject, Statement>, 'example'>[],
  subject: Subject,
): Chosen<Statement> {
  for (const rule of rules) {
    const statement = rule.apply(subject)
    if (statement !== null) return { rule: rule.id, statement }
  }
  return null
}

/** Crashes for an example. */
export function crashesOf(...targets: readonly string[]): object[] {
  return targets.map((target) => ({ kind: 'crash', target }))
}
