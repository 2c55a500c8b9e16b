/** A description of the browser. */

/** Informational only: the web edition runs in virtual time. */
export function machineText(): string {
  return navigator.userAgent
}
