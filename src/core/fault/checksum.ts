export const checksums = ['none', 'parity', 'sum', 'crc32'] as const

/** What guards a message on the wire: nothing, one bit, the sum of its bytes in eight bits, or the CRC of Ethernet. */
export type Checksum = (typeof checksums)[number]

/** Over a byte for each letter: only digits are ever damaged. */
export function checksumOf(checksum: Checksum, text: string): number {
  return sums[checksum](Array.from(text, (letter) => letter.charCodeAt(0) & 0xff))
}

const sums: { readonly [checksum in Checksum]: (bytes: readonly number[]) => number } = {
  none: () => 0,
  // Parity is the CRC of one bit.
  parity: (bytes) => remainder(bytes, 1, 0),
  sum: (bytes) => bytes.reduce((sum, byte) => (sum + byte) & 0xff, 0),
  crc32: (bytes) => ~remainder(bytes, 0xedb88320, ~0) >>> 0,
}

function remainder(bytes: readonly number[], polynomial: number, first: number): number {
  let rest = first
  for (const byte of bytes) {
    rest ^= byte
    for (let bit = 0; bit < 8; bit++) rest = (rest >>> 1) ^ ((rest & 1) === 1 ? polynomial : 0)
  }
  return rest
}
