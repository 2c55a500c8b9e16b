/** `npm run test:soak`: the long tests with thousands of seeds, and every end-to-end test in every shell. */
export const isSoak = process.env.FAULTLINE_SOAK === '1'
