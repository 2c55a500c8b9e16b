/** Memory limits for web workers. */

/** The memory limit of a worker, in MiB: half of `navigator.deviceMemory` (at most 8 GiB), within bounds. */
export function threadMemoryLimitMb(): number {
  const { deviceMemory = 4 } = navigator as { readonly deviceMemory?: number }
  return Math.min(2048, Math.max(512, deviceMemory * 512))
}

/** A page cannot measure its workers, so it has no budget for them. */
export const memoryBudgetMb = Infinity

/** Browsers do not expose the heap size to workers, so the caller must estimate it. */
export function memoryGuard(limitMb: number): (estimatedBytes?: number) => boolean {
  return (estimatedBytes = 0) => estimatedBytes > limitMb * 2 ** 20
}
