/** What a thread of the lab may take, in MiB: half of what the browser says of the machine (in GiB, 8 at most), within bounds. */
export function memoryMbOf(): number {
  const { deviceMemory = 4 } = navigator as { readonly deviceMemory?: number }
  return Math.min(2048, Math.max(512, deviceMemory * 512))
}

/** Null: no browser tells a worker the size of its heap, so the caller must estimate it. */
export function heldBytes(): number | null {
  return null
}
