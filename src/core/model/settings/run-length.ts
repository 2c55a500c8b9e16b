/** The limit on the length of a run. */
export const durationSecondsMax = 3_600

/** The shortest run that can be planned. A run that is stopped can be shorter. */
export const durationSecondsMin = 0.1
