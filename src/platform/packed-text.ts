/**
 * The most bytes that a packed text may have: four times the characters that a lab packs into one, unless one event alone has
 * more. A forged text, parsed into millions of empty objects, would take all memory, and that ends the whole program.
 */
export const textBytesMax = 1 << 25
