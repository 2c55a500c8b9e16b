/** The size limit of compressed text, shared by both platforms. */

/**
 * The maximum decompressed size: four times the characters that Faultline compresses into one block, unless a single
 * event is larger. A forged block could otherwise parse into millions of objects and exhaust the process's memory.
 */
export const textBytesMax = 1 << 25
