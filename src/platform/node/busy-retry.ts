/** Retries for file operations that fail transiently on Windows. */

const delaysMs = [10, 20, 40, 80, 160, 320]

/**
 * Retries a rename or deletion for 630 ms. On Windows both fail while another program has the file open, and virus
 * scanners and indexers briefly open every new file.
 */
export function retryWhileBusy(operation: () => void, platform: NodeJS.Platform = process.platform): void {
  const busyCodes = platform === 'win32' ? ['EBUSY', 'EPERM', 'EACCES', 'ENOTEMPTY'] : ['EBUSY']
  for (const delayMs of delaysMs) {
    try {
      return operation()
    } catch (error) {
      if (!busyCodes.includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs)
  }
  operation()
}
