/** `npm run test:soak` runs the long files that import this module, and what the long tier leaves out of the browser tests. */
export const isSoak = process.env.FAULTLINE_SOAK === '1'

/** Chooses the number of seeds or variants for a test: few in CI, many in the soak run. */
export function breadth<T>(inCi: T, inSoak: T): T {
  return isSoak ? inSoak : inCi
}

/** The details of a browser test that the long tier runs, and that the soak run repeats with more cases. */
export const widerInSoak = { tag: breadth([], ['@soak']) }
