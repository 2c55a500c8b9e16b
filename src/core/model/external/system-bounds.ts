/** The limits of an adapter's declarations. */
export const systemWorkloads = ['register', 'set', 'list-append', 'rw-register', 'lock'] as const
export const systemNodesMax = 15

/** The stall of a lock's holder. It leaves the holder time to finish before its request times out. */
export function lockStallMs({ timeoutMs }: { readonly timeoutMs: number }): number {
  return Math.round((2 * timeoutMs) / 3)
}
