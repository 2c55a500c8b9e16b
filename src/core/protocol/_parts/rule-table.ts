import { required } from '../../base/assert.ts'
import type { Mutant, StormHint } from '../contract.ts'

/** An injected bug: its description, and the rules that it overrides. */
export interface InjectedBug<Rules> extends Omit<Mutant, 'description'> {
  readonly changes: Partial<Rules>
}

/**
 * Builds a protocol's injected bugs (`mutants`) and its `rulesOf` lookup. A rule table holds the rules that the
 * protocol's guarantees depend on. The protocol consults the table, never the name of a bug. Each bug is the correct
 * table with some members changed. `sharedHint` holds the random fault schedule (storm) settings that all the bugs
 * share.
 */
export function ruleTable<Rules>(
  protocol: string,
  correctRules: Rules,
  bugs: readonly InjectedBug<Rules>[],
  sharedHint?: StormHint,
): { readonly mutants: readonly Mutant[]; readonly rulesOf: (mutant: string | null) => Rules } {
  return {
    mutants: bugs.map(({ changes: _changes, ...bug }) => ({
      ...bug,
      description: `${protocol}.mutant.${bug.name}`,
      ...(sharedHint === undefined ? {} : { storm: { ...sharedHint, ...bug.storm } }),
    })),
    rulesOf(mutant) {
      if (mutant === null) return correctRules
      // The board can switch off several rules at once, and joins their bugs with `+`.
      return mutant.split('+').reduce((rules, wanted) => {
        const bug = bugs.find(({ name }) => name === wanted)
        return { ...rules, ...required(bug, `There is no mutant ${wanted} of ${protocol}.`).changes }
      }, correctRules)
    },
  }
}
