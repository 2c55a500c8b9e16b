/** Keeps values where others can write too, and believes only what it wrote itself. */
export interface SignedCache {
  /** A value with everything in it that threads can send each other, as bytes. `of`: what it belongs to. */
  seal(of: string, value: unknown): Uint8Array
  /** Null: somebody else wrote it, or it belongs to something else. */
  unseal(of: string, bytes: Uint8Array): unknown
}
