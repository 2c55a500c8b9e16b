/** What our Node is started with. */
export const engineFlags: string[]
export const computingFlags: string[]
