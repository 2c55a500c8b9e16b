/** `npm run test:soak`: the long tests with thousands of seeds, and the end-to-end tests in more shells. */
export const isSoak = process.env.FAULTLINE_SOAK === '1'

/** Chooses the number of seeds or variants for a test: few in CI, many in the soak run. */
export function breadth<T>(inCi: T, inSoak: T): T {
  return isSoak ? inSoak : inCi
}
