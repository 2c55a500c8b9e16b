import type { Facts } from './facts.ts'

/** Begins the name of a fact as the run's own release computed it. No fact of a lab has such a name. */
export const earlierMark = 'earlier:'

/** A run's facts and, if its release had other figures, also the facts that the student saw then. */
export function readingsOf(facts: Facts): Facts[] {
  const earlier = Object.entries(facts)
    .filter(([name]) => name.startsWith(earlierMark))
    .map(([name, fact]) => [name.slice(earlierMark.length), fact] as const)
  return earlier.length === 0 ? [facts] : [facts, Object.fromEntries(earlier)]
}
