import type { PlayView } from '../../../core/lab/board/saved-play.ts'
import type { Rule } from '../../../core/model/display/guide.ts'
import type { RuleSwitch } from '../../../core/narrative/rule-switches.ts'

/** A rule's number on the screen, from 1; null for an extension. */
export function ruleNumber(rules: readonly Rule[], id: string): number | null {
  return rules.filter(({ isExtension }) => !isExtension).findIndex((rule) => rule.id === id) + 1 || null
}

/** A play's rules, numbered. A board has no time, so a switch holds for the whole play. */
export function playSwitches({ rules, state }: PlayView, canFlip: boolean): RuleSwitch[] {
  return rules.map((rule) => ({
    ...rule,
    kind: rule.isExtension ? 'extension' : 'rule',
    number: ruleNumber(rules, rule.id),
    isSwitched: state.switched.includes(rule.id),
    sinceMs: null,
    isLatest: false,
    isDisplaced: false,
    flip: canFlip && rule.change ? { kind: 'configure', ...rule.change } : null,
  }))
}
