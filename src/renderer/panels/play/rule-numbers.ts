import type { Rule } from '../../../core/model/display/guide.ts'

/** A rule's number on the screen, from 1; null for an extension. */
export function ruleNumber(rules: readonly Rule[], id: string): number | null {
  return rules.filter(({ isExtension }) => !isExtension).findIndex((rule) => rule.id === id) + 1 || null
}
