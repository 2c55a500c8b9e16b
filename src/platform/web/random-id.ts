/** A polyfill for `crypto.randomUUID`. */

/** Browsers provide `randomUUID` only in secure contexts, and a classroom server often has no HTTPS. */
function randomId(): ReturnType<Crypto['randomUUID']> {
  const bytes = crypto.getRandomValues(new Uint8Array(16))
  // Version 4 of RFC 9562.
  bytes[6] = (bytes[6]! & 0x0f) | 0x40
  bytes[8] = (bytes[8]! & 0x3f) | 0x80
  return bytes.toHex().replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') as ReturnType<Crypto['randomUUID']>
}

if (!('randomUUID' in crypto)) Object.assign(crypto, { randomUUID: randomId })

export {}
