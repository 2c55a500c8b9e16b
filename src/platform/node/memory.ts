import { totalmem } from 'node:os'
import { getHeapStatistics, setFlagsFromString } from 'node:v8'

/**
 * What a thread of the lab may take of this machine's memory, in MiB: half of it, within bounds. Electron's engine has
 * 4 GiB for all threads together, and the whole program ends when they are used up.
 */
export function memoryMbOf(totalBytes = totalmem(), { electron } = process.versions): number {
  const memoryMbMax = electron === undefined ? 8192 : 2048
  return Math.min(memoryMbMax, Math.max(512, Math.floor(totalBytes / 2 / 1_048_576)))
}

/** What this thread holds, in bytes. Null only in the web edition. */
export function heldBytes(): number | null {
  const { used_heap_size: heap, external_memory: outside } = getHeapStatistics()
  return heap + outside
}

/** Between these sizes of the whole process, in bytes, it stays as it is. */
const large = 500 * 2 ** 20
const small = 400 * 2 ** 20

/**
 * V8 lets the heap of each thread grow to several times what it holds, and a live run has a dozen. Kept small they are collected
 * more often, which takes a quarter of a busy cluster's speed: so that begins when the lab has become large.
 */
export function keepHeapsSmall(): void {
  setInterval(heapWatch(), 1_000).unref()
}

/** What is to be called now and then for it. */
export function heapWatch(): () => void {
  let isSaving = false
  return () => {
    const bytes = process.memoryUsage.rss()
    if (isSaving ? bytes > small : bytes < large) return
    isSaving = !isSaving
    setFlagsFromString(isSaving ? '--memory-saver-mode' : '--no-memory-saver-mode')
  }
}
