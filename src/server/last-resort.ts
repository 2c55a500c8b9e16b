/** Errors of connections and pipes whose other end is gone. */
const brokenOff: readonly (string | undefined)[] = ['ECONNRESET', 'ECONNABORTED', 'EPIPE', 'ETIMEDOUT']

/**
 * What is left to say about an error that nobody caught, before the lab ends; null: it goes on. A connection that broke
 * says nothing about the lab. Anything else is a mistake in it, after which no verdict could be trusted.
 */
export function lastWords(error: NodeJS.ErrnoException): string | null {
  if (brokenOff.includes(error.code)) return null
  return `${error.stack ?? String(error)}\nfaultline: Stopped because of an internal error. A run that was in progress is recovered at the next start.\n`
}
