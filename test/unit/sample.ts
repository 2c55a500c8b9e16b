/**
 * The quick tier takes a sample of the random cases and of the collections of histories. The long tier takes them whole:
 * its files call `takeWhole` and then load the quick ones.
 */
let part = 0.1

export function takeWhole(): void {
  part = 1
}

/** How many of so many random cases are tried. */
export function sampled(count: number): number {
  return Math.ceil(count * part)
}

/** The largest file that is read of a collection. */
export function bytesMax(): number {
  return part === 1 ? Infinity : 20_000
}
