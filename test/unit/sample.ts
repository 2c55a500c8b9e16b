import { breadth } from '../soak.ts'

/**
 * The quick tier takes a sample of the random cases and of the collections of histories. The long tier takes every history
 * and more cases: its files call `takeWhole` and then load the quick ones.
 */
let isWhole = false

export function takeWhole(): void {
  isWhole = true
}

/** How many of so many random cases are tried. The soak run tries all. */
export function sampled(count: number): number {
  return Math.ceil(count * (isWhole ? breadth(0.3, 1) : 0.1))
}

/** The largest file that is read of a collection. */
export function bytesMax(): number {
  return isWhole ? Infinity : 20_000
}
