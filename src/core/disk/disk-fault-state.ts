/** What is wrong with a node's disk for as long as some faults last: plain data for either driver. */
export interface DiskFaultState {
  /** Every sync takes that much longer, in whole microseconds. */
  readonly syncDelayUs: number
  /** It takes no more writes: a node that needs one stops. */
  readonly isFull: boolean
  /** Every sync ends with an error, after which nobody knows what is on the disk: the node stops. */
  readonly failsWrites: boolean
  /** Nothing can be read: the node cannot start. */
  readonly failsReads: boolean
  /** It only says that writes are safe; at a power cut they are gone. */
  readonly isLying: boolean
  /** A backup is made when this begins, and takes the disk's place at the first power cut after it. */
  readonly isBackedUp: boolean
}

export const soundDisk: DiskFaultState = {
  syncDelayUs: 0,
  isFull: false,
  failsWrites: false,
  failsReads: false,
  isLying: false,
  isBackedUp: false,
}

/** Why a node stops for the sake of its disk (`crashed.reason`), as keys of words. */
export const diskStops = { full: 'disk.full', failed: 'disk.failed', scrubbed: 'disk.scrubbed' } as const
