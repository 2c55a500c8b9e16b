/** What a run would depend on, if it were not in virtual time. */
export function machineText(): string {
  return navigator.userAgent
}
