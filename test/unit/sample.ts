import { breadth } from '../soak.ts'

/**
 * The quick tier runs a sample of the random cases and of the history corpora. The long tier runs more of both:
 * its files call `enableFullSample` and then import the quick tests.
 */
let isFullSample = false
let corpusBytesMax = 20_000

export function enableFullSample(bytesMax = Infinity): void {
  isFullSample = true
  corpusBytesMax = bytesMax
}

/** Returns how many of `count` random cases to run. The soak run tries all. */
export function sampled(count: number): number {
  return Math.ceil(count * (isFullSample ? breadth(0.3, 1) : 0.1))
}

/** Returns the size limit for corpus files. */
export function bytesMax(): number {
  return corpusBytesMax
}
