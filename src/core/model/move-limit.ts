/** The longest play of a puzzle. */
export const movesMax = 200
