/** The limit on the length of a run. */
export const durationSecondsMax = 3_600
